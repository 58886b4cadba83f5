//go:build go1.27

// Package custom is an AFL++ custom mutator: it generates inputs with package mutate,
// for the layout of one harness, while afl-fuzz keeps the queue and decides what to
// run. Unlike the native engine, it does not know which event of an input was new or
// which operands annotations compared.
//
// The subpackage library is the shared object that afl-fuzz loads. It needs cgo,
// unlike the rest of the project, and is built only by ijongo mutator.
//
// Generating an input does not allocate, so the shared object never runs the garbage collector.
package custom
