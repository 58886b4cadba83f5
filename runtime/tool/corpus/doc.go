//go:build go1.27

// Package corpus stores inputs in directories, one file per entry.
//
// A file holds the bytes of the input and nothing else. An entry's name is the first
// 16 hex digits of their SHA-256 ([Name]), which detects corruption and deduplicates
// entries across writers.
//
// Files appear atomically, by a rename. A writer that is killed leaves at most a
// temporary file, whose name begins with a dot; it is never loaded, and [Sweep]
// removes it. Nothing is fsynced: a file torn by a power failure is reported as a
// [BadEntry], and only that entry is lost.
//
// # Sets
//
// In an unordered directory ([Add], [Load]) each file has the name of its entry. Files
// with other names belong to the user and are never written.
//
// # Queues
//
// A search writes its finds to queues in the layout of AFL++, so that the two can
// exchange inputs. In a shared directory each writer has its own WRITER/queue, with
// files id:000000,sig:NAME, id:000001,sig:NAME and so on. No writer adds to another's
// queue, so processes need no coordination, even across machines. The rules follow
// from how afl-fuzz reads queues (sync_fuzzers, as of 4.22a; tested with 4.04c and
// 5.02c, -M and -S).
//
// It reads the queue of every subdirectory whose name does not begin with a dot, and
// skips those without one.
//
// It resumes at the first name with the id that it expects next, and then counts
// files. So ids are consecutive, each has one file, none is ever removed, and the
// queue holds no other files. Names that begin with a dot sort first and are harmless.
//
// It skips empty files. So an entry that must not run again, because it kills the
// process, is replaced by an empty file id:000002,dead:NAME. Such a tombstone refers
// to content, so it can also mask an entry of another queue.
//
// A secondary instance (-S) reads only from directories with a file is_main_node. Ours
// have none: AFL's main instance, or the secondary that takes its role, reads all
// queues and passes on what is new. If one of ours took that role, AFL's instances
// would stop reading each other.
//
// In the other direction, a [Reader] takes every file of any queue whose name begins
// with an id. AFL++ writes in place and without a content hash, so such a file is
// taken only after two seconds without a write, and must be run before it counts.
package corpus
