// Package shard lets the shards of a campaign work together through an object store,
// and reads their result. There is no coordinator.
//
// # What a user sees
//
// A job that has no ID is named by a hash of the code.
//
// A shard that finds a failure exits with 1, and keeps the failure locally even if the store is down or full. At
// SIGTERM it writes its state to the store, and exits with 2 if -time is not used up.
//
// When a new job begins, a shard reruns earlier failures with its own environment variables, ignoring their lines
// "env". With the same build and settings, it continues its coverage and its sweep. A cluster also does after an
// edit.
//
// # Layout
//
// A store has these objects, where I is the index of a shard in four digits:
//
//	shards/I/state/ORDER-SUM.json.gz    a [State]; it holds until another replaces it
//	shards/I/corpus/ORDER-SUM.json.gz   a pack: corpus entries that the shard has found
//	shards/I/files/ORDER-SUM.json.gz    the [Files] of a failure or a report; a state names them
//	claims/JOB-FAILURE.K                the index of the shard that shrinks a failure; K is 1 or 2
//	probes/WRITER                       exists while a process checks its permissions
//
// SUM is a hash of the object, so an object never changes, and damage shows. A shard
// writes and deletes only below its own prefix, except for its claims and probes. It writes an
// object before the state that names it, and deletes one only after its replacement is stored.
// So it can be killed at any time.
//
// Each object names the process that wrote it. A state replaces the earlier ones of its process,
// and those that the process found when it started. So two processes that are the same shard at
// once leave two states. Readers take the findings of both, and so does the next start.
//
// # Rounds
//
// A shard synchronizes in rounds, beside its search. A round that fails is repeated
// in the next period, and nothing is dropped meanwhile.
//
// New packs spread by gossip. A state lists the newest packs that its shard has heard
// of, and in round r shard i reads the state of shard i + 2^(r mod ⌈log₂ n⌉). So news
// reaches all n shards in ⌈log₂ n⌉ rounds, and the cost of a round does not depend on n.
// It also reads the state of one shard at random, which bridges those that are missing.
//
// A worker has to run what is imported, so imports are limited to a share of the shard's
// own runs: a quarter for news, newest first, and a sixteenth for older packs, which
// it finds by listing one shard at a time. A fleet that finds more than that shares a sample.
//
// # Jobs
//
// A job is one use of the store, such as one night: a name, a number of shards and a build.
// A shard that starts again in the same job continues its counts and keeps its failures. In
// another job it still restores its corpus, and its failures become earlier ones. If the build is
// the same, it also restores its coverage.
//
// A state also records when the shard's last [maxPastJobs] jobs began, and which failures they
// stored. So a requeued shard neither makes its job the latest nor hides the failure of another.
//
// Of n shards, shard i runs the earlier failures of shards i, i+n, i+2n and so on again, and
// records in its state which have passed. [Result.Account] checks these records against the
// findings of all shards, so it does not rely on that division.
//
// # Limits
//
// A shard keeps at most [Config.Limit] bytes in the store, and beyond that deletes its
// oldest packs. Half of the limit may be failures, of which it keeps [maxFindings]; only notes
// and settled failures make room for others. Small packs are merged when they are no longer
// news. What a killed process had not yet named stays for a day.
//
// Whatever is read is checked: its size before and after decompression, its hash, its
// format and target, and every name in it. A shard skips a bad object with a warning,
// unless that is its own state.
package shard
