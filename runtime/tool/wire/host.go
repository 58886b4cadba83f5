//go:build go1.27

package wire

import "github.com/ijongo/ijongo/runtime/internal/common/abi"

// EnvHost is the variable that has the [Host] of a cluster, as JSON. Without it, machines see the
// variables, the user and the paths of the real host.
const EnvHost = "IJONGO_HOST"

// SourceRoot is where a sealed cluster sees its source. The import path of a package follows.
const SourceRoot = abi.SourceRoot

// A Host says what a cluster may know of the host on which it runs.
type Host struct {
	Package   string   // the import path of the harness
	Variables []string // the names of those that the machines get
	Build     string   // identifies the binaries, and the values of those variables; "" if they cannot be told from others

	OnlyComputes bool `json:",omitempty"` // the C code of the programs, if there is any, opens no file
}
