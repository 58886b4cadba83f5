package simulator

import (
	"fmt"
	"go/version"
	"regexp"
)

// NewestGo is the last release of Go with which the simulator has been tested.
const NewestGo = "go1.27"

const oldest = "go1.26"

// envUntested, if it is not empty, admits a newer Go, and sources with unknown reads.
const envUntested = "IJONGO_UNTESTED_GO"

// remedy is for a Go that is refused for lack of tests.
const remedy = "use GOTOOLCHAIN=" + NewestGo + ".0, or set " + envUntested + "=1 to try it all the same: runs may then not replay"

// releaseIn finds the release in versions such as go1.27.3, go1.28rc1, "go1.28-devel_1a2b3c DATE"
// and "devel go1.28-1a2b3c DATE".
var releaseIn = regexp.MustCompile(`\bgo\d+\.\d+`)

// checkRelease returns an error unless the simulator has been tested with the release.
func (tc *toolchain) checkRelease() error {
	switch release := releaseIn.FindString(tc.GOVERSION); {
	case release != "" && version.Compare(release, oldest) < 0:
		return fmt.Errorf("%s cannot be simulated (use GOTOOLCHAIN=%s.0)", tc.GOVERSION, oldest)
	case !tc.untested && (release == "" || version.Compare(release, NewestGo) > 0):
		return fmt.Errorf("the simulator has not been tested with %s, only up to %s.x (%s)", tc.GOVERSION, NewestGo, remedy)
	}
	return nil
}
