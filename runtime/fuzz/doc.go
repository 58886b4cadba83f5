// Package fuzz is the engine in an instrumented copy: each process of the target
// is a whole search. It knows nothing of the system under test but what package
// ijon records in a run.
//
// # The search
//
// The life of an input can be read in search.go, in next and done. An arm makes
// it, or it comes from the corpus. If its run brings something new it runs a
// second time, and is kept if it is the same again. A failure is reported at
// once; the campaign runs the input again, alone, to confirm it.
//
// What is new is the business of channels, see channel.go: edges, set, max, bins
// and archive. Each has a file, and so would another one.
//
// # Where runs happen
//
// [Hook] stands in for f.Fuzz. The test binary runs in its ordinary mode, so
// that testing reads the seeds, makes the *testing.T and calls a TestMain. The
// call for the first seed hosts all runs, and a run is a plain call of the user's
// function. Runs share a *testing.T until one of them leaves something in it;
// that T is then finished, with its cleanups, before the run counts as over.
// t.Fatal, t.Skip, t.Cleanup, t.TempDir, t.Setenv, t.Run and t.Context mean what
// they mean under go test -fuzz, and a run that uses none of them costs no
// goroutine.
//
// # Arms
//
// Package mutate makes inputs: schedules for a harness that declares a layout
// (ijon.Schedule), and otherwise bytes. The arms decide from what:
//
//   - random: a fresh input. Its length is tuned: lengths 100, 200, 400 … share
//     the time as the arms do. In a guided search a long one has to wait until it
//     is a small part of the cost so far. Random with swarm weights at its best
//     length is hard to beat, so this arm always gets a third of the time, and a
//     quarter where bins are declared.
//   - archive: go back to a rare situation and explore from there (Ecoffet,
//     Huizinga, Lehman, Stanley, Clune, "First return, then explore", Nature
//     2021). Cells are the bins of declared crosses, transitions and sequences,
//     and the values of set annotations. Where no such bins are declared, pairs
//     of values that set annotations hold in one event are cells too. The search
//     replays the start of an input that leads to a cell, with a burst of 8
//     random continuations. Where the harness saves and loads (ijon.Snapshots),
//     it loads a state instead and plays only the continuations.
//   - edges and set: change inputs that were new in edges, or in set and bins
//     (Zalewski's AFL).
//   - max: change, or play on from, the run with the best value of a slot
//     (Aschermann, Schumilo, Abbasi, Holz, "IJON", S&P 2020). With saved states
//     it goes on in many short steps, each from where the last one got to;
//     without them in few long ones.
//
// A search of schedules without an aim has no arm but random at first, see opening.go.
//
// # Holes
//
// A declared bin that is not covered yet is a hole. Half of the bursts draw one,
// each as often as its weight says, as constrained random tests do (OSVVM's
// intelligent coverage). They begin at a cell near to it: for a cross a tuple
// that differs in few coordinates, for transitions one that ends where the hole
// begins, for a sequence a long prefix. The search weighs near, rare and cheap to
// get to against each other; the other bursts go where it is rare and cheap. A bin
// that must be hit N times is a hole until then.
//
// # Goals
//
// A search with a goal is guided by nothing else, but for the edges that lead plain bytes
// to a change. It makes most random inputs by the recipes of runs that came near (aim.go).
// If the goal has holes and the harness saves and loads, its bursts are short probes
// (probe.go) that prefer events which have led towards such a hole before (moves.go).
//
// # How arms share the time
//
// Each arm has a floor: 5 %, or 3 % where bins are declared, but 55 % for archive
// then, because bins are what such a search is for (measured on etcd/raft). The
// rest goes to the arms that recently found most for their cost. Cost is counted
// in events, or bytes, and a constant for each run: never in time, so that a
// search depends on nothing but its seed. A find is worth less the more its
// channel finds, so a channel that calls everything new does not drown the others.
//
// # Who gets the credit
//
// Every input that is kept knows the annotations that it was kept for, and its
// parent. A find is credited to the reasons of its parent, a failure to those of
// all its ancestors, and the cost of a run to those of what it was made from. So
// reports can say of each annotation what it let in, what that led to, and what it
// cost.
//
// # Minimisation
//
// [Minimize] removes whole events, then simplifies the rest (Zeller,
// Hildebrandt, "Simplifying and isolating failure-inducing input", TSE 2002).
//
// # What is sound, and what is not
//
//   - An input enters the corpus only if its second run has the same feedback, in
//     every channel. Reports name what differed. Second runs of schedules may take
//     a tenth of the cost. A young search finds more than that: it keeps the way to
//     a cell unverified, and the first run that goes back there is its second run.
//     Later, new edges and properties are checked at once; other news has to come
//     again.
//   - With one worker, a seed and a number of runs, the search of a deterministic
//     target is the same every time, to the byte. Time decides only when to
//     report and when to read what other workers found.
//   - The start of an input leads to its cell if the harness calls ijon.Step after
//     each event, and later events do not influence earlier ones. If the harness
//     never calls Step, whole inputs are kept.
//   - A run that goes on from a saved state has the feedback of the whole run
//     only if the harness saves and loads all that matters. Second runs and
//     failures are played from the beginning. When they differ too often, the
//     search stops loading states.
//   - Values of set annotations and pairs are hashed into 65536 elements: two
//     situations may be one. Bins are exact.
//   - The hits of a run that ends its process are not counted, nor is what was
//     declared after the campaign asked for it.
//   - Annotations with more than 256 values, or that a quarter of the runs is new
//     for, are muted: they count as news no more, and what has bins does again
//     after 2048 runs. Reports name them.
//   - A process that holds over half of its memory limit between runs ends, and
//     a new one goes on from the corpus. The collector decides when that happens,
//     so the search of a target that keeps memory is not repeatable.
//   - A failing run teaches the search nothing but its failure. A run that does ten
//     times the usual work teaches nothing either, if the harness says how much it does.
//   - The runs of a process share its memory: a target that keeps state
//     between runs makes them depend on each other. Second runs show that, unless
//     the state changes rarely.
//
// The package is compiled into the target: it imports std only and keeps to
// the syntax of Go 1.17.
package fuzz
