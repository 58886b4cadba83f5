// Package bucket is the small part of an object store that shards need, and its
// implementation in a directory. Package cloud has the others, so that only the
// command is built with their SDKs.
//
// Keys are slash-separated paths. An object appears whole or not at all, and a
// listing shows every write that has returned.
package bucket
