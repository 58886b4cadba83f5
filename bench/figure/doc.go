// Package figure has what the search is measured on, and makes tables of the records.
//
// A [Figure] is some subjects, arms and a limit. The subjects are real servers, which [Subjects] lists; the
// libraries of package deep; and etcd/raft, as it is or with a fault. A report has a [Column] of records for each
// arm, and compares them with the first.
//
// The annotations in ../steer/frozen, the bugs of real servers and their division into sets were fixed
// before the search was written. Changing them for a better figure would make the figure worthless.
// bench/README.md has the common method.
//
// # Figures of servers
//
// The file subjects.go has the settings of each harness, and the patterns that identify each bug by its message and,
// where that is ambiguous, by its timeline.
//
// The figure field seeks bugs that ijongo has found. A model wrote the harnesses from each system's documentation
// and, in most cases, its source. It suspected many of the bugs from that source, and chose checks and sizes with
// them in mind.
//
// The figure recent seeks recently fixed bugs of nats-server and etcd. A model wrote the harnesses FuzzEverything
// from the documentation, and they were frozen before the fixes were read, except for the removal of false alarms.
// Each bug has a scenario that fails on the affected release and passes on the fixed one. Several bugs fail the same
// check, so a find has to pass the last of its bug's frozen stages, which only observe.
//
// The arm suspicion seeks one bug at a time, with a blind suspicion as in the figure suspicions of package deep. The
// wordings are in ../deep/suspicions. A model wrote each report from the bug's scenario, without its cause. The search
// before a refinement had 20 CPU seconds. The author of two suspicions saw three names of frozen stages in an error,
// after it had written both stories.
//
// The figure closure has two goals on which the search was tuned, and in the set untuned two others. The search for a
// goal plays episodes in new clusters. Beginning half of its runs with the way to a bin next to a hole, as the search for
// a suspicion does, gave a fifth fewer bins of both untuned goals, with one seed.
//
// # Figures of etcd/raft
//
// The figures raft-harnesses and raft-crosses give examples/etcd-raft and the specialized simulator the same CPU
// time. The latter figure compares each -goal of the example with random searches of both, on the example's crosses.
// The two harnesses differ, so a bin may be impossible in one of them. Half of the seeds of the arm random decide
// which bins are rare, and the other half is compared. Otherwise its bad luck would count as another arm's merit.
//
// The planted bugs are in ../mutants.rules. A failure is no find if unmodified raft fails the same check with the
// same input. This command checks that the simulator can detect each bug:
//
//	go test ./bench -run WitnessesKill_Slow -witnesses .
package figure
