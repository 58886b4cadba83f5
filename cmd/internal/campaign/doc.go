// Package campaign runs a search in many processes, and keeps what they find in a directory. It
// calls such a search a campaign, and the instrumented test binary the target.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// # Processes
//
// Code under test may panic on any goroutine, call os.Exit, overflow its stack,
// run out of memory, or hang. So it never runs in the process of the campaign.
// Each worker is a process of the target with a whole search engine in it: it
// chooses, changes, runs and compares inputs on its own. The campaign reads its
// messages (package [github.com/ijongo/ijongo/runtime/tool/wire]), and watches a few
// words of shared memory that say which input is running and how many have run.
//
// If a worker dies, that memory still has the input, and the annotations for which
// its ancestors were kept. If a run takes longer than the timeout, the worker hangs:
// it gets a SIGQUIT, prints its goroutines, and is killed. A worker that cannot even
// start is restarted a few times. Then the campaign ends with what it printed.
//
// # Suspects and failures
//
// An input that a worker reports, or died of, is a suspect. It is saved at once, as
// failures/unconfirmed-NAME; if the campaign ends before it is confirmed, the next one does that.
// It runs up to 20 times alone in a fresh process ([Runner]), or three times if those are the same
// run of a simulated cluster:
//
//   - If it fails each time, it is a failure.
//   - If it fails sometimes or never, it is a failure with a rate, "12 of 20". It may
//     depend on earlier runs.
//   - A hang must exceed twice the timeout again. On Linux the time in which the
//     process waited for a core does not count. A death by SIGKILL, by SIGTERM or for
//     lack of memory must happen again. If it does not, it is logged and is not a
//     failure: a busy machine, the out-of-memory killer or earlier runs were the cause.
//
// On Linux a target limits its own memory (RLIMIT_DATA). Beyond the limit the Go
// runtime ends the process and prints the stack that asked for more. A process that
// holds more than half of the limit between runs ends, and a new one goes on.
//
// Failures are grouped by key. That is the violated check, or the message of the runtime and the
// first function of the user on the stack. Each failure is recorded as it was found, and again when
// it has been minimized. A smaller input counts only if it fails with the same key and a similar
// message ([Failure.Same]); if the message still changes, the failure keeps the original message
// too. For a flaky failure each candidate runs several times, so many that an equally flaky
// candidate is missed once in twenty times. Minimizing stops with the context, or after
// [Config.Shrink]. The time until five seconds after [Config.Time] is divided equally among the
// failures that wait, but each gets a second of work, or five if it is a cluster's. Each better
// result is recorded, that of a byte target once a second.
//
// Failures are minimized one after the other, in processes that no confirmation waits for. While
// workers search on, those processes run for at most half as long as the workers' together, which is a
// third of all. The time in which they are held back does not count against Config.Shrink.
//
// The input of a cluster is a schedule of bytes, or the text of a scenario. Text is shrunk by
// its steps, and is never mutated as bytes.
//
// # Keys of crashes
//
// The key of a crash is its kind and the user's topmost function on the stack. If a machine exits, the key is its
// last log message above the level INFO, without numbers, addresses and machine names. If a library panics or calls
// log.Fatal, the key is the innermost call outside the standard library, loggers, and helpers such as must. A
// library's other exits are known only by their status.
//
// # The timeout
//
// A long run is no hang. For nodes the timeout begins again after each step, and for other libraries after each
// event. For a cluster it begins again at a step or during an outage, if the run has made another 10,000 scheduling
// decisions.
//
// # Causes
//
// One key of a cluster may have several causes ([Cause]; package cmd/internal/failure/cause has the
// rules and their limits). With [Config.KeepGoing] or [Config.Known], workers report every failing
// run. These runs wait in a queue, behind the first failures of other keys. The queue holds up to
// 64 runs of each key. In a search that is bounded by runs, it takes the first 128, and 64 more
// each time that the number of failing runs doubles.
//
// The shortest run is examined first. It is ascribed to an earlier failure if it has the faults and
// operations of that failure's cause, and passes without them. Otherwise it is minimized and
// compared again. It is then either a new failure, or another way to reach the earlier failure,
// whose scenario it replaces if it is clearly better. As long as this finds nothing new, up to 31
// runs are skipped between two that are examined.
//
// A search that has no failure yet cannot pass unless it examines every run that may have a known cause. Its workers wait
// while more such runs are queued than there are workers, but only as long as examining has not used up its share of the
// CPU time (share.go). The runs that are left at the end are set aside as not examined.
//
// Failures of different checks are never one. Runs that end their process are told apart by their keys alone. With
// [Config.Unminimized], or if the first failure is left to another campaign ([Config.MayShrink]), runs are told apart by
// their keys and messages.
//
// A failure of a cluster never replaces a stored failure or a scenario in testdata. If an earlier
// failure with the same key still fails, the campaign reports it, and compares the new run with it.
// Otherwise the new failure gets a different name.
//
// # Verdicts
//
// A failing run that is not reported as a failure, nor ascribed to one, is set aside:
// [Progress.Aside] counts these by class and key, and the first of each is kept. [Progress.Verdict]
// follows from the counts by the rule of package runtime/tool/verdict. At its end a search runs
// the failures of earlier searches that it has not found again: each is marked as fixed, or is
// reported again.
//
// # The account
//
// [Progress.Account] says where the CPU time has gone. The campaign measures each of its processes, with their
// children, and books the time under the task that the process has (meter.go). The workers state how their own
// time divides into kinds and phases of runs. The time of the calling process counts as the remainder, also if
// other goroutines have used it.
//
// # The directory
//
//	w0/queue/              what worker 0 found, see package corpus; and so on
//	corpus/                inputs of the user, which enter a queue when a campaign starts
//	failures/NAME/         input, original, input.go-fuzz, text, timeline, failure.json
//	passed/NAME            a hash of a scenario in testdata and of the build with which it has passed
//	kept/NAME/             a failing run that was set aside, with the files of a failure; failure.json says why
//	kept/near/             copies of the scenarios that the latest search has edited, and the list of its edits
//	kept/dearest/          the scenarios of the runs that have cost the latest search most
//	suspects/              inputs that ended a process, until they are confirmed; for good if they do not fail alone
//	build/                 links to the instrumented copy and the binary, in the user's cache
//	coverage.json          what all campaigns here covered, see package cover
//	coverage/code.json     a hash of the source that the latest campaign ran
//	coverage/inputs/       the first input of each bin
//	coverage/inputs.json   the bins of each input in the queues and in coverage/inputs/
//	stats.jsonl            progress and failures, one JSON object a line
//	afl0/                  the folder of an instance of AFL++
//	.afl/                  seeds of the instances, and the counters of their targets
//	campaign.json          what a replay needs to build the target again
//	lock                   held while a process works in the folder
//
// campaign.json has the version of this layout, [Format]. failure.json has the size and
// hash of each file beside it.
//
// Several campaigns of one target can share a directory, on one machine or over a shared
// file system, if each has a name. The campaign NAME has the queues NAME-w0/queue and
// so on, and keeps build, coverage, stats.jsonl and lock in NAME/. The campaigns share
// corpus/, failures/ and suspects/. They write there only by renaming files, whose
// names depend on their content, so a killed campaign damages nothing. campaign.json
// belongs to the campaign that started last.
//
// A campaign reads every queue in the directory: those of other campaigns, and those of
// instances of AFL++ that have the directory as their -o. An input that such an instance
// saved as a crash is a suspect. It is confirmed once, when there is nothing else to
// confirm, and then listed in the file judged.
//
// Inputs are kept in their flat form (package
// [github.com/ijongo/ijongo/runtime/tool/args]), which every engine of a target can run.
//
// # JSON
//
// "ijongo fuzz -json" prints objects with these values of Type and Data:
//
//	start     the target, seed, workers and feedback
//	progress  a Progress, every second
//	found     a Failure with Text, File and GoFile, once it is confirmed
//	failure   the same, once it is shrunk or the search ends; Diagnosis has the causes
//	update    the same, when it gains a symptom or a better scenario
//	why       a Why, at the end
//	end       a Progress with Interrupted; what was tested is in Account, Workloads, Sweep, Tested
//	          and Advice, the verdict in Verdict, and its reasons in Doubts
//	summary   after several fuzz functions: Interrupted, and Targets, each with Package, Target,
//	          Runs, Elapsed, Failures and Error
//
// The file stats.jsonl keeps lines of the form {"Type": "progress", "Progress": {…}}.
//
// # Versions of formats
//
// ijongo writes these versions of its files, inside and outside a campaign directory:
//
//	campaign.json, objects of a store      2
//	failure.json, goal.json, stats.jsonl   1
//	ijongo-bundle.json                     1
//	verdicts on mutants                    1
//	timeline.json                          1; for nodes 2
//	scenario                               ijongo scenario 1; for nodes 2
//	masks                                  ijongo masks 3
//	harmless mutants                       ijongo harmless 1
//	coverage.json                          ijongo profile 1; with automatic crosses 2; with records or values 3
//	coverage/inputs.json                   ijongo inputs 1
//	coverage/code.json                     ijongo code 1; of a cluster 2
//	raw coverage of a process              ijongo coverage 1
//	manifest.json of an instrumented copy  ijongo 1
//	the comment on a saved input           ijongo 1
//	_ijongo.tar.gz                         2, in a comment in its .gitignore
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
// # Coverage
//
// The workers count in memory that they share with the campaign: the hits of each bin,
// and for each edge the runs that took it. A worker that hits a bin first sends the
// input, even if that does not enter the corpus. The campaign writes the sums every few
// seconds and at the end, and the next campaign in the directory adds to them. Runs that
// end their process are not counted, and a kill loses the coverage of the last seconds.
//
// What is known about an input, such as its edges and bins, belongs to one build of the
// target, whose manifest the files name. When the target has changed, all inputs run
// again before the search goes on. Coverage is kept for items and bins whose keys and
// names are the same.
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
