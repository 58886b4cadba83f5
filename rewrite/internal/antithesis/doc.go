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
// A failed assertion is tolerated, and the program goes on, if a value of its details is or
// mentions EIO or ENOSPC and that fault has been injected on its machine.
//
// The call of the SDK is kept, so it behaves as before with any version and build tag of the SDK.
// Its arguments pass through a function that reports them to the runtime:
//
//	assert.Always(n > 0, "positive", nil)
//	assert.Always(ijongo_sdkAlways(7, n > 0, "positive", nil))
//
// Outside a cluster, a wrapper replaces the results of package random, so that the input decides
// them. In a cluster the SDK's own source is deterministic.
package antithesis
