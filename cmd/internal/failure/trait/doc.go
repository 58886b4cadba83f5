// Package trait compares runs of a cluster by what they have done. [Of] reduces a census to its
// traits, and [Contrast] finds those that tell failing runs from passing ones.
//
// A trait that goes with a failure need not be its cause. Three sorts that are not are left out:
//
//   - What first happens during a final check, which reads what has gone wrong before. Only its errors count.
//   - What happens late in the recovery. A failing run repeats its check until its time is over, and so
//     reaches timers that no passing run does. Only the passing runs count that last as long.
//   - What any fault or restart brings about. A trait that follows one is counted only in the
//     passing runs that have one too. If there are none, plain statements and disk calls are left out.
//
// Only first visits count, so a statement that all runs reach differs neither by how often they do
// nor by its data. Code without sites shows only in stacks, and a machine has the stacks of its crash
// only if it is a process of its own.
package trait
