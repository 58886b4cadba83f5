// Package stored opens an input on disk: it finds and builds the target that the input belongs to,
// and knows what was recorded of its failure. [Open] is the one way to do so, for a scenario, a file
// of a campaign or of testdata, and a cluster without faults.
//
// The methods of [Input] choose the runs that a command needs, leave judging and shrinking to packages
// judge and repro, and return records for the command to print. Those packages are below campaign, which
// shrinks what it finds; this one is above.
package stored
