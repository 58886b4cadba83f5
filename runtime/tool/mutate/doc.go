//go:build go1.27

// Package mutate generates fresh inputs, continuations and variants. It knows the
// layout that a harness declares, but nothing of feedback, and does not decide what to
// run.
//
// A harness that declares a layout (ijon.Schedule) gets schedules: a header and
// fixed-width events. Their kinds are drawn with weights that are redrawn for each run
// (Groce, Zhang, Eide, Chen, Regehr, "Swarm testing", ISSTA 2012). Other inputs are
// plain bytes.
//
// A variant stacks one to sixteen mutations. A schedule is mutated within an event or
// by whole events, which are inserted, deleted, repeated, swapped, moved or appended.
// A window or the tail of another schedule may be spliced in, usually a window that
// ends where that schedule found something new. If the harness declares what its
// fields select (ijon.Kind.Fields), a window may be retargeted by swapping two nodes
// in all its events. Plain bytes are mutated as in AFL++. Missing bytes of the header
// or the last record are zero.
//
// For comparing annotations (cmp, dist, strdist, sometimes), the parent's run records
// both operands, and variants substitute one for the other: REDQUEEN's input-to-state
// correspondence (NDSS 2019).
//
// Constants that the code compares against, and words of the user's dictionary,
// overwrite or are inserted between bytes. In a schedule they overwrite the fields of
// an event, if they fit.
//
// Mutations have fixed weights. Adaptive weights, and continuations that begin with a
// successful piece of another schedule, were no better than noise on etcd/raft and on
// small targets.
//
// All randomness comes from one [RNG], and nothing allocates once a [Maker] exists.
// The package is compiled into targets, so it uses only the standard library.
package mutate
