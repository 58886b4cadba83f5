package testing

import (
	"flag"
	"os"
	_ "unsafe"
)

//go:linkname simBeginTests runtime.simBeginTests
//go:noescape
func simBeginTests(args []string, fixed bool) (variable string)

//go:linkname simReplaceEnv syscall.simReplaceEnv
func simReplaceEnv(variable string)

// simBegin switches to the seed of the tests, if that is not the seed of the initialisation.
func simBegin() {
	if variable := simBeginTests(os.Args, flag.Parsed()); variable != "" {
		simReplaceEnv(variable)
	}
}
