// Package fuzzing is the policy of ijongo fuzz: which settings go together, what they mean for each
// engine, and how several fuzz functions share the time.
//
// A [Search] holds the settings, and [New] returns their defaults. [Search.Open] builds one target and
// returns its [Campaign], which the caller observes and runs with package campaign. [Search.InTurns]
// derives a Search for each of several functions. The package prints nothing; its errors name the
// flags of the command.
package fuzzing
