// Package folder is the directory of a campaign, and the failures that are stored in it. A [Folder] is a directory that
// a campaign has locked. [LoadFailures] and [ReadStatus] read a directory without a lock, and change no file. Package
// internal/migrate converts what earlier releases have written.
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
// Inputs are kept in their flat form (package
// [github.com/ijongo/ijongo/runtime/tool/args]), which every engine of a target can run.
package folder
