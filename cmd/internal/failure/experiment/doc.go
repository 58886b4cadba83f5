// Package experiment explains a failure to the user, by changing one thing in the failing run.
//
// Code that failing runs share is only a suspect. A deterministic simulator can do better: it repeats the run
// with one change, and sees whether the failure goes away (Fariha et al., "Causality-guided adaptive
// interventional debugging", SIGMOD 2020). An engine first leaves out each step, and then examines the steps
// that are needed. It makes its own experiments in an [Inquiry], which [Conduct] sets up.
//
// A cause stays a suspect while the failure may need a fault that was not examined (gaps.go). Once another cause is
// confirmed, a request and a crash at a fixed time count as examined when they were left out: they only set the scene.
//
// # Luck
//
// Any change makes the rest of a run different, so a failure that needs luck may go away for no reason. The
// search for a cause therefore ends with two twins, which differ in that one thing. Each twin runs several
// times, and each time all that is random from the step on has another seed ([Luck]). The cause is confirmed if the one
// twin never fails, and the other does so often that Fisher's exact test finds the difference significant.
//
// What only the failing twins do is a suspect, and so is a cause that has not been confirmed.
//
// A cause says where the fault does its harm. The mistake may be in the code that recovers from it.
package experiment
