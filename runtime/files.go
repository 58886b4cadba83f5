package ijon

import "embed"

// Files holds the sources of this module. They are written into instrumented copies,
// so that building them downloads nothing. A program that does not mention them
// does not contain them.
//
//go:embed *.go afl/*.go calls/*.go cluster/*.go history/*.go internal/*/*.go internal/*/*/*.go nodes/*.go scenario/*.go seeded/*.go sim/*.go spell/*.go fuzz/*.go fuzz/args/*.go fuzz/corpus/*.go fuzz/crash/*.go fuzz/limits/*.go fuzz/wire/*.go
//go:embed fuzz/mutate/*.go fuzz/mutate/custom/*.go fuzz/mutate/custom/library/*.go nodes/neighbor/*.go scenario/rules/*.go verdict/*.go workload/*.go
var Files embed.FS
