package testing

import (
	"flag"
	"os"
	_ "unsafe"
)

//go:linkname simBeginTests runtime.simBeginTests
//go:noescape
func simBeginTests(args []string, fixed bool) (variables [2]string)

//go:linkname simReplaceEnv syscall.simReplaceEnv
func simReplaceEnv(variable string)

// simBegin switches to the seed of the tests, if that is not the seed of the initialisation.
func simBegin() {
	for _, variable := range simBeginTests(os.Args, flag.Parsed()) {
		if variable != "" {
			simReplaceEnv(variable)
		}
	}
}

//go:linkname simOutlive runtime.simOutlive
func simOutlive()

//go:linkname simTestLogs runtime.simTestLogs
//go:noescape
func simTestLogs(test, text string)
