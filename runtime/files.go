//go:build go1.27

package ijon

import "embed"

// Files holds the sources of this module. They are written into instrumented copies,
// so that building them downloads nothing. A program that does not mention them
// does not contain them.
//
//go:embed *.go calls/*.go cluster/*.go history/*.go nodes/*.go sim/*.go workload/*.go internal/*/*.go internal/*/*/*.go
//go:embed tool/*.go tool/*/*.go tool/mutate/custom/*.go tool/mutate/custom/library/*.go tool/neighbor/*/*.go tool/scenario/*/*.go
var Files embed.FS
