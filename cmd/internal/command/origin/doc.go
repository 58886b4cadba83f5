// Package origin says whether a failure came with a change, or was in its base already.
//
// [Base.Judge] builds the code of the base in a temporary copy, with today's tests and sidecars if they fit it, and else
// with its own. A new check that finds an old bug is thus told from a new bug.
//
// One failing run proves that the base has the failure. A run that passes proves little, because any edit changes what
// the same steps do. So a failure is called new only after the runs of a regression test have passed, and after a
// search of the base, aimed at the same functions, has not found its key either.
//
// The base also counts as passing those runs if it lacks the code that they wait for. A failure is not known to be
// new if the base does not build or lacks the check, if there is no time, or if the base fails with the same check
// in other runs.
package origin
