// Package antithesis says what the functions of the Antithesis Go SDK mean as annotations.
//
//	assert.Always, AlwaysSome, AlwaysGreaterThan, …         always MESSAGE
//	assert.AlwaysOrUnreachable                              always MESSAGE, which need not be reached
//	assert.Sometimes, SometimesAll, SometimesLessThan, …    sometimes MESSAGE
//	assert.Reachable, Unreachable                           reachable, unreachable MESSAGE
//	lifecycle.SetupComplete, SendEvent                      the states setupComplete and NAME
//	random.GetRandom, RandomChoice, Source                  draw from the run
//
// The numeric and boolean assertions have near misses. Calls count in the instrumented packages
// and in the test files of a harness. The Raw functions and a function that is not called
// directly are left out, which ijongo list reports.
//
// A failed assertion is excused, and the program goes on, if a value of its details is or
// mentions EIO or ENOSPC and that fault has been injected on its machine.
//
// A call stays, so it does what it did with any version and build tag of the SDK. Its arguments
// pass through a function that tells the runtime of them:
//
//	assert.Always(n > 0, "positive", nil)
//	assert.Always(ijongo_sdkAlways(7, n > 0, "positive", nil))
//
// The result of a function of package random passes through one that replaces it when the input
// of a library harness has to decide. In a cluster the SDK's own source is deterministic.
package antithesis
