package syscall

import (
	"internal/stringslite"
	_ "unsafe"
)

// simReplaceEnv gives NAME=VALUE to a variable that is set. Unlike Setenv it allocates
// nothing, so the length of the value moves no object.
//
//go:linkname simReplaceEnv
func simReplaceEnv(variable string) {
	name := variable[:stringslite.IndexByte(variable, '=')+1]
	for i, v := range envs {
		if stringslite.HasPrefix(v, name) {
			envs[i] = variable
		}
	}
}

//go:linkname simAsksFor runtime.simAsksFor
//go:noescape
func simAsksFor(name string)
