// Package small has the small servers by which a change to the search of clusters is judged.
// They are applications of one small Raft library, package kit, which also supplies what hides a bug in a real
// system: dozens of correct methods, elections, snapshots and catch-ups.
//
// Each server has one bug, in the shape of a real one, and is a directory with these files:
//
//	doc.go                  the bug
//	server.go               the server, on package kit; the fix is a branch on Node.Fixed
//	fuzz_test.go            the harness FuzzServer; -set variant=fixed selects the fix
//	states.ijon             at most five annotations that guide
//	testdata/bug.scenario   steps that show the bug; the line "expect" tells its failure from others
//	testdata/stages.ijon    the states that lead to it, which a campaign counts and cannot use
//
// A model that saw only the fixed source wrote the files states.ijon. Do not improve them with
// knowledge of the bug, and do not read the servers in the directory apart.
//
// In a server this small, five annotations often come close to the bug, so they help more than in a real system.
//
// "bench search small" has three sets. The set tuning is for work on the search. Another model wrote the servers of
// the set apart, which are held out from tuning, so the command prints only their totals unless it gets -reveal. The
// set fixed is the control, and any failure there is an error.
//
// The five servers of the set apart were written without sight of the search and of the other small servers, from
// this list alone. Each has one bug, of one shape:
//
//   - One option of one call: an optional argument, in a particular state, corrupts or stalls something.
//   - A sequence of four to six calls, and then a restart.
//   - Particular calls while a replica is away, which it handles wrongly when it returns.
//   - A rival in a gap: a handler releases a lock and takes it again, and a particular other call in between does
//     harm.
//   - A leader change between two messages, or a chain of three rare states of which each opens the next.
package small
