//go:build go1.27

// Package worker runs inside an instrumented test binary, and makes the runs that the ijongo command asks for. It
// serves all three engines, and imports none of them.
//
// # Modes
//
// [Hook] replaces f.Fuzz. The environment then says what this process is to do:
//
//   - describe the harness and its seeds (hook.go),
//   - serve single runs, for replays and shrinking (serve.go),
//   - make the runs that a tool of AFL++ asks for (afl.go), or
//   - search (worker.go).
//
// # The search
//
// Start reading at the methods next and done in worker.go. A [Worker] counts runs and their coverage, stores the
// corpus, and reports through a [Link]. A [Driver] chooses its runs. Each engine has one:
//
//	bytes     runtime/internal/bytes/search
//	nodes     runtime/internal/nodes/runner
//	clusters  runtime/internal/clusters/driver
//
// A process that retains over half of its memory limit between runs is replaced. The
// garbage collector decides when, so the search of such a target is not reproducible.
//
// # Where runs happen
//
// [Hook] replaces f.Fuzz. The test binary runs in its ordinary mode, so package
// testing reads the seeds, creates the *testing.T and calls TestMain. The call for the
// first seed hosts all runs, each a plain call of the user's function. Runs share a
// *testing.T until one leaves state in it; that T is then finished, with its cleanups,
// before the run ends. t.Fatal, t.Skip, t.Cleanup, t.TempDir, t.Setenv, t.Run and
// t.Context behave as under go test -fuzz, and a run that uses none of them needs no
// goroutine.
package worker
