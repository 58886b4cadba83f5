// Package site finds the places between statements at which a goroutine of a simulated cluster can
// be delayed, and names each by the code before it, so that the name outlasts edits elsewhere:
//
//	mu.Unlock()                          after that statement
//	if s.closed { ... }                  after a statement with blocks, which are left out
//	case m := <-s.inbox:                 at the start of a clause
//	f, err := open(); if err != nil {    at the start of a block; an error path has the call too
//
// A function literal belongs to the function around it. Text is put on one line, without comments,
// and cut at 100 bytes.
//
// Any such place can be made a site on request. By default, a place is a site if it is next to a
// lock, a channel operation or an atomic operation, or follows a log call, a write or a call on
// files. So is the entry of a function, the start of an error path, and a place between two
// statements that may touch shared memory. Functions of one or two statements do not get these last
// three kinds, so that accessors are still inlined, unless they begin with a lock or an atomic store.
package site
