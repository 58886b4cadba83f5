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
//	failure.json                 1                  no digests: [CheckUndigested]; symptoms: [Failure];
//	                                                a kept run without its reason: [KeptClass]
//	timeline.json                2                  1: [Records]; only text: [Timeline]
//	coverage.json                ijongo profile 3   1, 2, text and its export: [Profile], [CoveragePath]
//	coverage/inputs.json         ijongo inputs 1    text: [Inputs], [CoveragePath]
//	coverage/code.json           ijongo code 2      1: [Code]
//	raw coverage of a process    ijongo coverage 1  transitions without axes: [AddAxes]
//	objects of a store           2                  1: [StoreObject]
//	masks                        ijongo masks 4     1 to 3: [Masks]
//	_ijongo.tar.gz               2                  1 is unpacked as it is, since it brings its own layout
//	scenario                     ijongo scenario 3  1 is for a cluster and 2 for nodes, as its parser knows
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
// Some old data needs a build or a run, and cannot be converted on opening:
//
//   - A failure with a former key gets today's when a search meets it again (cmd/internal/campaign/triage/rekey.go).
//   - A scenario of nodes without the line "work" gets its rules when its run begins (runtime/internal/nodes/migrate).
//   - Steps that wait for numbered places are converted by package rewrite.
//   - Inputs of a cluster that are bytes are decoded by runtime/internal/clusters/schedule.
//
// # To change a format
//
// Raise its version, add the conversion here, and add a sample of the old version to testdata/stored. Update the table
// above, and that in docs/reference/formats.md.
package migrate
