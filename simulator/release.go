package simulator

import (
	"fmt"
	"go/version"
	"os"
	"regexp"
)

// NewestGo is the last release of Go with which the simulator has been tested.
const NewestGo = "go1.27"

const oldest = "go1.26"

// envUntested, if it is not empty, admits a newer Go, and sources with unknown reads.
const envUntested = "IJONGO_UNTESTED_GO"

// remedy is for a Go that is refused for lack of tests.
func (tc *toolchain) remedy() string {
	return tc.useInstead(NewestGo) + ", or set " + envUntested + "=1 to try it all the same: runs may then not replay"
}

// goLine matches the go line of a go.mod or go.work.
var goLine = regexp.MustCompile(`(?m)^\s*go\s+(\d[\w.]*)`)

// useInstead advises the first version of a release, or the later one that the module needs. The go command
// refuses a GOTOOLCHAIN that is older than the go line.
func (tc *toolchain) useInstead(release string) string {
	least := release + ".0"
	for _, name := range []string{tc.GOMOD, tc.GOWORK} {
		text, _ := os.ReadFile(name) // there may be none
		if m := goLine.FindSubmatch(text); m != nil && version.Compare("go"+string(m[1]), least) > 0 {
			least = "go" + string(m[1])
		}
	}
	if version.Compare(version.Lang(least), NewestGo) > 0 {
		return "the module needs " + least + ", so upgrade ijongo or lower the go line"
	}
	if least == version.Lang(least) { // which names no toolchain
		least += ".0"
	}
	return "use GOTOOLCHAIN=" + least
}

// releaseIn finds the release in versions such as go1.27.3, go1.28rc1, "go1.28-devel_1a2b3c DATE"
// and "devel go1.28-1a2b3c DATE".
var releaseIn = regexp.MustCompile(`\bgo\d+\.\d+`)

// checkRelease returns an error unless the simulator has been tested with the release.
func (tc *toolchain) checkRelease() error {
	switch release := releaseIn.FindString(tc.GOVERSION); {
	case release != "" && version.Compare(release, oldest) < 0:
		return fmt.Errorf("%s cannot be simulated (use GOTOOLCHAIN=%s.0)", tc.GOVERSION, oldest)
	case !tc.untested && (release == "" || version.Compare(release, NewestGo) > 0):
		return fmt.Errorf("the simulator has not been tested with %s, only up to %s.x (%s)", tc.GOVERSION, NewestGo, tc.remedy())
	}
	return nil
}
