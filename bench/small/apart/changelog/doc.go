// Package changelog is a replicated broker of keyed records, whose logs can be trimmed, compacted and
// compared by checksums. Each machine is a process.
//
// The bug: checksum hashes a log without the lock, and takes the lock again to add the records that
// have arrived since. It relies on the log's epoch to notice that records were removed, but compact
// does not change the epoch. A compaction in the gap that shortens the log makes the server panic.
//
// The shape: a rival in a gap.
package changelog
