//go:build go1.27

// Package strike is the search of a harness of nodes. It draws the steps of a run while the run goes on, so it can
// act at the moment at which a node visits a state. Such an action is a strike. The run's course records each strike
// as a trigger, and replays without the search.
//
// Start reading at [Search.Run]. Each run has a mixture of random steps (mixture.go), which is all that the search
// has without annotations. Other runs strike (strike.go), with the actions of action.go. The chance of a strike
// is inversely proportional to how often earlier runs have visited the state. So a heartbeat is left alone, while an
// election is interrupted again and again.
//
// Locks, channels and callbacks are places to strike too (places.go), and a few runs have a long outage (times.go).
//
// Calls go where they are likely to be accepted (calls.go), and some runs have only a few brief faults (mild.go).
//
// In a run with faulty nodes, the search also draws lies (lies.go) about the fields that it has seen
// (liebook.go), and keeps twins apart (twins.go).
//
// The search keeps the way to each rare state (ways.go). Some runs replay such a way, strike at its end, and go on.
//
// Random runs, striking runs and runs from a way share the time by their cost and their yield of rare states (budget.go).
//
// Suspicions have a search of their own, which gets most runs if there are any; see below.
//
// Costs are counted in tasks. A task is one call of a node: a start, a message, a timer or a request.
// No choice depends on time, so a seed and a number of runs repeat a search.
//
// # Suspicions
//
// A bug that needs several rare steps in a row is reached one step at a time, as in multilevel splitting. Each suspicion
// has a climb, which keeps several ways to each of its stages (climb.go). A run of a climb replays a way, strikes at its
// end with a few parts (parts.go), and goes on briefly (ascent.go). It may also repeat the steps that have led on from
// that stage in another run (repeat.go). With a goal, most runs that do not pass the last stage are abandoned before their
// recovery. The search learns which settings and parts lead on from each stage (leads.go). Some runs put a message aside
// before a stage, and deliver it right after (straggler.go).
//
// The climbs take turns by their cost. Some runs always ignore the stages, because a suspicion may be wrong. Those runs
// and the entries of the corpus leave ways too, which is how workers and shards share theirs.
//
// # Long faults and rejected calls
//
// About 8% of the search goes to runs with one long fault, and some waits follow the timers that the nodes set. A check
// of silent peers gets further faults that outlast it, and one of healthy nodes gets runs that end with a calm time.
//
// If a node rejects a call, the search learns in which states and after which messages it does so, and then calls
// another node or waits. One call in ten ignores that knowledge, since a bug may lie in the rejection itself.
//
// # Lies
//
// Each run tells a few lies again and again. Some runs tell one lie about a field in all kinds of message, so that
// the liar votes for the value that it has proposed. Other runs give an old message the current round, because
// receivers mostly reject an old message for its round alone. Lies are drawn at random, because preferring those
// that receivers accept, or that take them to rare code, finds bugs no sooner. Only a lie whose runs have often failed
// is drawn less often, so that a known panic does not crowd out the others.
//
// # Reasons
//
// These choices rest on measurements with few seeds, so measure again before you build on one.
//
//   - A run strikes at all states by their rarity, because a few fixed rules seldom name all the states that a bug needs.
//   - A new partition usually replaces the previous one, and crashes are few, so that the cluster keeps making progress.
//     Leaving a fault in place, and aiming the next calls at its node, may gain a fifth, which was not significant.
//   - Many runs repeat a few favorite actions, because real bugs often need the same operation or fault twice.
//   - Runs are short, because a bug is no more likely late in a run than early. Still shorter runs gain nothing.
//   - Some bugs need no exact moment, and strikes hardly find them. So random runs keep a large share. Adding a few
//     strikes to such runs finds fewer bugs in a CPU second than either kind does alone.
//   - Outside a climb, a strike at a state stalls a callback only once the node has returned, so it misses work that the
//     same call has queued. Stalling at the visit reaches such bugs more often, but has not been shown to find them sooner.
//   - A run from a short way, or with the settings and mixture of a way, fails twice as often in a CPU second as a random
//     run. A run from a long way fails half as often.
//   - In a climb, restarts, edits and repetitions gain most on planted bugs of etcd/raft. Learning and margins
//     gain nothing there. They are for a stage that needs several settings, and for a quantity that builds up.
//   - Favoring the settings with which a suspicion has seldom held finds bugs no sooner, nor do longer runs after the
//     last stage. A further stage that names the harm does.
//   - The search does not count pairs of states, prefer the leader's visits, act when nothing is visited, or end a run
//     that finds nothing new, because none of that finds bugs sooner. Nor does it return to new combinations of the
//     states of all nodes or to rare edges, reuse the settings of runs with rare states, or try a state's actions in turn.
package strike
