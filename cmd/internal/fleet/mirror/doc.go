// Package mirror converts between campaign directories and the files in a store.
//
// A shard sends a report and its failures. A reader writes those of all shards into one
// directory, where each shard is a campaign named shard-I, so that every command that
// reads a directory can read a store.
//
// A report has the files campaign.json, with paths relative to the package, coverage.json,
// coverage/inputs.json, and the first inputs of bins as far as they fit.
package mirror
