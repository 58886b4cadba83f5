//go:build go1.27

// Package search is the search of bytes: a [worker.Driver] that makes inputs, and keeps those that bring new
// feedback. It knows only what package probe records about each run.
//
// Start reading at the methods Choose and Ran in search.go. An input comes from the corpus or from
// an arm, which is a strategy for generating inputs. If its run yields new feedback it is run
// again, and kept if the feedback repeats. A failure is reported immediately; the campaign confirms
// it in a fresh process.
//
// Channels (channel.go) decide what is new: edges, set, max, bins and archive, each in
// its own file.
//
// To add a channel, implement part and list it in tool/probe/maps.go, and then implement channel and list it in
// channel.go. To add an arm, list it in arms.go with its minimum share. Keep an arm only if "go run ./bench search"
// shows a gain.
//
// # Arms
//
// Package mutate generates inputs: schedules if the harness declares a layout
// (ijon.Schedule), and bytes otherwise. The arms decide what to start from.
//
// The random arm generates a fresh input. Lengths 100, 200, 400 … compete for time as
// the arms do, and in a guided search a long input waits until it is a small part of
// the cost so far. Swarm testing at its best length is hard to beat, so this arm
// always gets a third of the time, or a quarter if bins are declared.
//
// The archive arm returns to a rare state and explores from there (Ecoffet, Huizinga,
// Lehman, Stanley, Clune, "First return, then explore", Nature 2021). Its cells are
// the bins of crosses, transitions and sequences, and the values of set annotations;
// without such bins, also pairs of set values at one event. It replays a prefix that
// leads to a cell and adds a burst of 8 random continuations. If the harness supports
// snapshots (ijon.Snapshots), it restores one instead of replaying.
//
// The edges and set arms mutate inputs that were new in edges, or in sets and bins
// (Zalewski's AFL).
//
// The max arm mutates or extends the run with the best value of a slot (Aschermann,
// Schumilo, Abbasi, Holz, "IJON", S&P 2020). With snapshots it takes many short steps,
// each from where the last one ended; without, a few long ones. For schedules, three
// quarters of its cost go to repeating the events that raise a value (repeat.go).
//
// A search of schedules without an aim starts with the random arm only; see
// opening.go.
//
// # Holes
//
// A declared bin that is not yet covered is a hole. Half of the bursts draw one by
// weight, as constrained random tests do (OSVVM's intelligent coverage), and start
// from a nearby cell: for a cross, a tuple that differs in few coordinates; for a
// transition, one that ends where the hole begins; for a sequence, a long prefix. They
// trade off nearness, rarity and the cost of reaching the cell; the other bursts
// consider only rarity and cost. A bin with atleast N is a hole until its Nth hit.
//
// # Goals
//
// A search with a goal is guided by nothing else, except the edges that lead
// unstructured inputs to a change. It generates most random inputs from the recipes of
// runs that came close (aim.go). If the goal has holes and the harness supports
// snapshots, its bursts are short probes (probe.go) that prefer events which have led
// towards such a hole before (moves.go).
//
// # How arms share the time
//
// Each arm has a minimum share of 5%. If bins are declared it is 3%, and 55% for the
// archive (tuned on etcd/raft). The rest goes to the arms that recently found the most
// for their cost. Cost is counted in events or bytes plus a constant per run, never in
// time, so that the search is deterministic. A find is worth less the more its channel
// finds, so a noisy channel cannot drown the others.
//
// # Reasons
//
// These choices rest on measurements with few seeds, so measure again before you build on one.
//
//   - A search begins at random, because a guided event costs more, and shallow bugs come sooner without guidance.
//   - A goal keeps several paths to each state, because runs from one start are too alike.
//   - Not every find gets a second run at once, because that would cost more than it saves.
//   - Edge counters are bytes because AFL++ reads bytes, although wider counters are faster in tight loops.
//
// # Attribution
//
// Each corpus entry records its parent and the annotations for which it was kept. A
// find is credited to the parent's annotations, a failure to those of all its
// ancestors, and the cost of a run to those of the input it was derived from. Reports
// can therefore show what each annotation admitted, led to and cost.
//
// # Guarantees and limitations
//
// An input enters the corpus only if a second run gives the same feedback in every
// channel; reports name what differed. For schedules, second runs are limited to a
// tenth of the cost. A young search finds more than that allows, so it keeps the path
// to a cell unverified until the first run that returns there. Later, new edges and
// properties are verified immediately, and other new feedback must recur.
//
// With one worker, a seed and a number of runs, the search of a deterministic target
// is exactly reproducible. Time decides only when to report and when to import the
// finds of other workers.
//
// A prefix of an input leads to its cell if the harness calls probe.Step after each
// event and later events do not affect earlier ones. If it never calls Step, whole
// inputs are kept.
//
// A run from a snapshot has the feedback of the whole run only if the snapshot is
// complete. Second runs and failures are replayed from the start; if they differ too
// often, the search stops using snapshots.
//
// Set values and pairs are hashed into 65536 elements and may collide. Bins are exact.
// The hits of a run that kills its process are not counted, nor are items declared
// after the campaign asked for the list.
//
// An annotation is muted if it has more than 256 values or marks a quarter of the runs
// as new. It then stops guiding; one with bins resumes after 2048 runs. Reports name
// muted annotations.
//
// The feedback of a failing run is discarded. So is that of a run with ten times the
// usual work, if the harness reports its work.
//
// The runs of a process share memory, so a target that keeps state makes them depend
// on each other. Second runs detect this unless the state changes rarely.
package search
