// Package format writes the results of a search over seeds as text, JSON lines, the events
// of go test -json, JUnit XML and annotations for GitHub.
//
// # JSON
//
// With seeds, "ijongo test -json" prints objects with these values of Type and these fields of Data:
//
//	flake   Kind, Package, Dir, Test, Seed, Recipe, Date, Run (the pattern), Failure, FirstError, Note,
//	        With (other tests), Conditions, Choice, ChosenAt, Race, World (simulator settings),
//	        Needed (the delays), Split and Parts (where a passing run diverges), Log
//	test    Package, Test, Skipped, Runs, Failed, Simulated, CPU, Wall
//	slack   Package, Test, Times, Failure
//	replay  Package, Test, File, Code (the exit code of the replay), Output, Wall
//	end     Tests, Runs, Flakes, Notes, Undecided, Together, Replays, ReplaysFailed, Simulated, CPU, Elapsed
//
// A flake comes again if another seed has a simpler cause.
package format
