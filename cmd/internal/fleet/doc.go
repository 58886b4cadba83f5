// Package fleet runs a search as one of many shards that share a store, and reads their result.
//
// A [Config] says which shard this process is. It joins the store with a fuzzing [Campaign], or
// with [Tests] that run with seeds. Either one runs the failures of earlier jobs again, searches,
// runs those that the store has delivered since, and stores what is left. Readers get a [Job].
//
// Package shard is the protocol between the shards, bucket the object store below it, and mirror
// converts between stored files and campaign directories.
package fleet
