// Package migrate converts what earlier releases have stored to the current formats, so that the other packages know
// only those.
//
// The package that owns a format calls one function here, right after it has read the file:
//
//	text, err := os.ReadFile(path)
//	...
//	text, err = migrate.Profile(path, text)
//	...
//	// Parse text, which has the current format.
//
// Most functions take the bytes of a file, and return bytes in the current format. They return anything else
// unchanged, so the caller reports damaged files and newer versions. Where an old file lacks something, a function
// returns the missing records.
//
// The conversion is in memory: nothing here writes a file. This package imports none of its callers, only
// internal/base and the runtime.
//
// # Formats
//
//	file                         current version    older data, and what converts it
//
//	campaign.json                2                  1 has the same fields; see [OldestCampaign]
//	stats.jsonl                  1                  lines without a version, goals without labels: [StatsLine]
//	failure.json                 1                  no digests: [CheckUndigested];
//	                                                a kept run without its reason: [KeptClass]
//	timeline.json                2                  1: [Records]; only text: [Timeline]
//	coverage.json                ijongo profile 3   1, 2, text and its export: [Profile], [CoveragePath]
//	coverage/inputs.json         ijongo inputs 1    text: [Inputs], [CoveragePath]
//	coverage/code.json           ijongo code 2      1: [Code]
//	raw coverage of a process    ijongo coverage 1  transitions without axes: [AddAxes]
//	objects of a store           2                  1: [StoreObject]
//	masks                        ijongo masks 4     1 to 3: [Masks]
//	_ijongo.tar.gz               2                  1 is unpacked as it is, since it brings its own layout
//	scenario of a cluster        ijongo scenario 1
//	scenario of nodes            ijongo scenario 2
//	sidecar                      ijon 1
//	harmless mutants             ijongo harmless 1
//	accepted changed blocks      ijongo unreached 1
//	baseline of flaky tests      ijongo baseline 1
//	manifest.json of a copy      ijongo 1
//	comment on a saved input     ijongo 1
//	goal.json                    1
//	ijongo-bundle.json           1
//	verdicts on mutants          1
//	list of written files        1
//
// The runtime reads masks, but cannot import this package. So the command converts them, and hands the text to each
// process that it starts in [wire.Config].
//
// Three kinds of old data need a build or a run, and cannot be converted on opening: the former keys of failures
// ([wire.Outcome]), steps that wait for numbered places (package rewrite), and inputs of a cluster that are bytes
// (runtime/internal/clusters/schedule).
//
// # To change a format
//
// Raise its version, add the conversion here, and add a sample of the old version to testdata/stored. Update the table
// above, and that in docs/reference/formats.md.
//
// # Upgrading from an old release
//
// These steps are left to the user. They continue CHANGELOG.md, so take those of your release and of all later ones.
//
// After bcbc45f7:
//
//   - Give plain "go test" the -tags of a scenario of nodes, and time for up to 5,000 runs.
//   - Call env.MayStall in place of a sleep in a callback, and use env.Dir() in place of a real directory.
//   - Pass env.Decide and env.Agree each value as one type, and not as both Term(1) and 1.
//   - Give a lock to a store that several goroutines call, because others run during a Sync.
//   - Set c.LongestFault if the protocol need not survive faults of ten minutes.
//   - Move a loop in c.Start to a goroutine.
//   - Limit an operation that only members may get with nodes.On.
//   - In scenarios of the Raft examples, replace "do stall" by a step "stall" or "slowdisk".
//   - To wait for a guessed state in a module that the harness does not import, name that module with -instrument.
//
// After c14fc5ba:
//
//   - Run "ijongo clean" once. Commit testdata/masks if the first search updates it.
//   - Remove a fully committed _ijongo before "ijongo init -runtime", and commit the result.
//   - For inputs in testdata/fuzz, run "ijongo test" in CI, with the search's -tags and -annotations. Keep the
//     sidecar's "replace" lines. Replay the inputs of examples/etcd-raft in bench/raftsim.
//   - Pass "instrument -o" to keep the copy, because the default is a link into the cache.
//   - In -known, name the caller of a logger, or the pattern hides every panic through that logger.
//   - Lower a -timeout that you raised for long inputs, because it applies to each event.
//   - -skip newly counted packages that fail a coverage gate.
//   - Raise the -time of "explain" for a large system.
//   - Run "ijongo status -account" to read what was tested before a failure.
//   - Let scripts accept "gave up on the rest" in the row "sweep", and "unproven", "unused" and "unreached" as
//     Advice.
//
// After bc3f1db8:
//
//   - Remove "c.Faults = 0", and write "=" where "|=" was to replace the default.
//   - For package "calls", name the methods that add or remove servers in Membership. Delete the masks, let a search
//     learn them again, and restore your own lines.
//   - If -known accepts a difference between views, add each further difference with the same cause.
//   - For "test -leaks", stop timers that outlive their test.
//   - Add "check-latest: true" to actions/setup-go.
//   - For "mutants -fail-under", choose an -n that fits in -time.
//   - In JSON, read a cluster's Account in place of Steering.Operations, Mutators and Length.
//
// After 3756d54:
//
//   - Remove -guided for a cluster, and "observe" from a "cover" at which you want crashes.
//   - Mount /dev/shm with "exec", or set IJONGO_SHM=/dev/shm.
//   - Let -known match the message or key of a panic or Fatal, and not its stack or log. A recovered panic's key ends
//     with its function. If you repeat -known or -seek, all patterns apply.
//   - With "-known testdata/scenarios", copy a new scenario there from the campaign directory to accept it.
//   - Name nested harness modules that ./... should skip in an "ignore" line of go.mod.
//   - Before you change the first value of a setting or argument, run "ijongo minimize" on old scenarios with the
//     failing code, to record their values.
//   - Add "-seeds 1" if "replay -n" is to try no other seed.
//   - Commit a cluster's testdata/scenarios beside its testdata/fuzz.
//   - Copy coverage.json if you need the violations of older code.
//   - Read the directory "kept" in place of "suspects".
//   - Expect exit code 1 from "test" for a failure, even if another scenario has no verdict. With -json, read replays
//     on standard output: as events, or with seeds as the type "replay".
//   - In the JSON of coverage, test whether Wanted is 0, because percentages are then 0. Accept "fixed" in a diff.
//
// After 1b1ab79:
//
//   - For "status URL", wait for all shards, and -forget failures that cannot run.
//   - Add "for" to a scenario's last fault if 2 s is too long, and move its GOEXPERIMENT to your shell.
//   - If c.Faults is a complement, add the faults that it lacks: Stop, Join, Wipe, Corrupt or Downgrade.
//   - Tell failures apart by Name, and not by key.
//   - Set IJONGO_C=real or CGO_ENABLED=0 if C code starts processes.
//   - Set GOFLAGS=-trimpath=false if a server finds its files by runtime.Caller.
//   - Pass a test's own flag -time after -args.
//   - Strip the prefix "# " from standard error under -test2json.
//
// After b4a9dbf:
//
//   - Raise -wall if a slow test is UNSURE.
//   - Check that child processes work when confined; see docs/reference/simulator.md.
//   - Name a sidecar with -annotations unless it is beside its package.
//   - Expect coverage to name the files of other workspace modules like ../lib/x.go.
//
// After d1d8748:
//
//   - If go.mod requires ijongo, run "go get github.com/ijongo/ijongo@latest github.com/ijongo/ijongo/runtime".
//   - Read coverage.json in place of coverage.txt, and use "ijongo replay" in place of schedule.json.
//   - In the JSON of progress, read Values in place of Cells.
//   - If you call package "ijon" yourself, follow its Go documentation where your code does not compile.
package migrate
