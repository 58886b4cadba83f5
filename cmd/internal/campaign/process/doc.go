// Package process starts the processes of a [Target], and talks to them.
//
// Code under test may panic on any goroutine, call os.Exit, overflow its stack, run out of memory, or hang. So it never
// runs in the process of the campaign. A process of the target does one of three things:
//
//   - [Describe] asks it for its seeds, its annotations and the layout of its inputs.
//   - [Target.Search] makes it a worker, which chooses, changes, runs and compares inputs on its own.
//   - A [Runner] gives it one input at a time, and gets the outcome.
//
// This package reads the messages of a process (package runtime/tool/wire), and watches a few words of shared memory
// that say which input is running and how many have run. If a worker dies, that memory still has the input, and the
// annotations for which its ancestors were kept. If a run takes longer than the timeout, the process gets a SIGQUIT,
// prints its goroutines, and is killed. Package death turns either into an outcome.
//
// On Linux a target limits its own memory (RLIMIT_DATA). Beyond the limit the Go
// runtime ends the process and prints the stack that asked for more. A process that
// holds more than half of the limit between runs ends, and a new one goes on.
//
// # The timeout
//
// A long run is no hang. For nodes the timeout begins again after each step, and for bytes after each
// event. For a cluster it begins again at a step or during an outage, if the run has made another 10,000 scheduling
// decisions.
package process
