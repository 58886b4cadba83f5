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
// Every such place can be asked for. By default those are sites that are next to a lock, a channel
// operation or an atomic one, follow a log call, begin an error path, or lie between two statements
// that may touch shared memory. Functions of one or two statements get only the first sorts, so
// that accessors are still inlined.
package site
