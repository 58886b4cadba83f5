// Package campaign runs a search in many processes, and keeps what they find in a directory. It calls such a search a
// campaign, and the instrumented test binary the target. [Run] prepares the campaign (prepare.go), and then one
// goroutine receives the events of all others until the search is over (search.go, events.go).
//
// # The way of a failure
//
//  1. A worker reports a failing run, or its process dies and package death reads why (worker.go).
//  2. The run is a suspect. It is saved as unconfirmed, and queued unless its key has been seen (suspects.go).
//  3. Package triage runs it again, names the failure, and has package folder store it. [Config.Failed] is called.
//  4. The failure waits for package refine (jobs.go), which shrinks it and finds its cause. A further run with the
//     same key waits there too, to be compared with it. [Config.Minimized] is called.
//  5. The counts go into a record of package progress, which decides the verdict (report.go). The caller gets the
//     failures in [Result.Found], and package cmd/internal/report prints them.
//
// A failing run that is neither reported as a failure nor ascribed to one is set aside: it is counted by class and key,
// and the first of each is kept (aside.go). A search also runs the scenarios in testdata before its first run
// (committed.go), and at its end the failures of earlier searches that it has not found again (recheck.go). Each of
// those is marked as fixed, or is reported again.
//
// # The packages below
//
// Each imports only those after it in this list:
//
//	refine    shrinks failures, and tells bugs apart
//	triage    confirms a suspect, and names and stores its failure
//	known     the known bugs, which a search goes past
//	coverage  what the campaigns in a directory have covered
//	folder    the campaign directory, and the failures in it
//	progress  the record of a search so far, and its verdict
//	advice    what each annotation has found, for -why
//	answer    what has become of each goal, and why
//	tested    the code and the bins that no run has reached
//	process   starts the target, and talks to it
//	meter     where the CPU time has gone
//	death     reads why a process has died
//	afl       starts afl-fuzz, and reads its statistics
//
// # Runs that wait to be examined
//
// With [Config.KeepGoing] or [Config.Known], workers report every failing run. These runs wait in a queue, behind the
// first failures of other keys. The queue holds up to 64 runs of each key. In a search that is bounded by runs, it
// takes the first 128, and 64 more each time that the number of failing runs doubles. The shortest run is examined
// first.
//
// A search that has no failure yet cannot pass unless it examines every run that may have a known cause. Its workers
// wait while more such runs are queued than there are workers, but only as long as examining has not used up its share
// of the CPU time (package refine). The runs that are left at the end are set aside as not examined.
//
// # AFL++
//
// With [Config.AFL] the workers are instances of afl-fuzz, and the directory is their
// sync directory. Package afl starts them and reads their statistics. Their crashes and
// hangs are confirmed like those of other instances, the last ones after the instances
// have ended. Before an instance starts again, the campaign renames its directories of
// crashes and hangs, because afl-fuzz would delete or rename their files. An observer
// runs the inputs that the instances keep once more, to count what they cover.
//
// A campaign reads every queue in the directory: those of other campaigns, and those of
// instances of AFL++ that have the directory as their -o. An input that such an instance
// saved as a crash is a suspect. It is confirmed once, when there is nothing else to
// confirm, and then listed in the file judged.
//
// # Memory
//
// A worker holds up to 256 MB of inputs; the others stay on disk. An input has at most
// 1 MB, and there is a limit to the edges, values, bins and cells that a worker
// remembers. The campaign holds the counters of edges and bins, and the bins of each
// input. TestLongSoak in bench checks a long campaign.
//
// # Crashes
//
// All state is in the directory, and files appear there by a rename. failure.json is the
// last file of a failure. An input that ended its process is in suspects/ before
// anything else happens, and the next campaign confirms what it finds there. Only
// stats.jsonl is appended to; a line that was cut off is skipped. The kernel releases
// the lock when the process ends. So after a kill at any moment the next campaign loads
// all inputs and goes on. Targets end with their campaign: their pipe closes, and on
// Linux the kernel kills them.
//
// When the disk is full, the first write that fails stops the campaign. The input of a
// failure that could not be recorded goes to the temporary directory of the system. A file
// in the corpus that does not match its name is reported, and the search goes on
// without it. The corpus is not synced to the disk, so a power failure may lose inputs.
//
// # Repeating a campaign
//
// With one worker, a seed and a number of runs, the corpus and the failures are the same
// each time, byte for byte, if the target is deterministic and no minimizing reaches its limit. A worker whose
// process died waits until the suspect is confirmed. If the campaign goes on after failures, it does
// not wait, and the result does not influence the search.
package campaign
