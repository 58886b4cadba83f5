// Package fuzzing is the policy of ijongo fuzz: which settings go together, what they mean for each
// engine, and how several fuzz functions share the time.
//
// A [Search] holds the settings, and [New] returns their defaults. [Search.Open] builds one target and
// returns its [Campaign], which the caller observes and runs with package campaign. [Search.InTurns]
// derives a Search for each of several functions. The package prints nothing; its errors name the
// flags of the command.
//
// # Several fuzz functions
//
// Without -time or -execs, fuzz functions take turns of 30 seconds until a round has a failure. With -dir DIR, each
// function's campaign directory is DIR/IMPORTPATH/FuzzXxx.
//
// # A change
//
// [Search.Review] is the search of -changed. It skips the functions that link none of the change, and gives most of the
// time to those that reach it. It goes on after a failure that the base has too, and adds up the answers of all turns.
//
// If several functions link the change, they share the first fifth of the time, and those that have reached a block
// share the rest. So does a function that alone links some block.
//
// The search leaves a tenth of -time plus five seconds for the base, but at most a quarter: with -time 10m it stops
// after 8m55s. With -keep-going it always leaves a quarter. The search of the base makes twice as many runs if the
// time allows.
//
// # Known failures of ordinary fuzz functions
//
// For a panic or a Fatal, the pattern of -known sees the last message and the failure's key. Go does not tell
// t.Error from t.Log, so a run that only calls t.Error is known if any line of its log matches.
//
// # Triggers in changed code
//
// With -changed and -aim, a trigger names a condition or a statement. Later builds find that place by its name, or
// else take the most similar place in its function. The times of a cluster's replay then differ slightly.
//
// # Experiments
//
// The flag -x serves to measure a part of the search.
//
// For a cluster, "-x without" takes the names of mutators and rules; docs/internals/search.md says where they are
// listed. For nodes it takes rare, chains, favorites and accepted.
//
// In "-x feedback", archive means returning to known states, and pairs means pairs of the values of a set. With
// that flag, nodes are searched as bytes. For a cluster, only feedback=none has an effect. With -engine afl it
// chooses among edges, set, bins and max, or the two parts of max, levels and slots.
package fuzzing
