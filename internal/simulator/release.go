package simulator

import (
	"context"
	"fmt"
	"go/version"
	"os"
	"regexp"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// NewestGo is the last release of Go with which the simulator has been tested.
const NewestGo = "go1.27"

// newest is a variable so that tests can treat a known release as unknown.
var newest = NewestGo

const oldest = "go1.27"

// envUntested, if it is not empty, admits sources with unknown reads, and a newer Go without checking it.
const envUntested = "IJONGO_UNTESTED_GO"

// remedy is for a Go that fails a check.
func (tc *toolchain) remedy() string {
	return tc.useInstead(newest) + ", or set " + envUntested + "=1 to try it all the same: runs may then not replay"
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
	if version.Compare(version.Lang(least), newest) > 0 {
		return "upgrade ijongo, or lower the module's go line from " + least[2:] + " and use GOTOOLCHAIN=" + release + ".0"
	}
	if least == version.Lang(least) { // which names no toolchain
		least += ".0"
	}
	return "use GOTOOLCHAIN=" + least
}

// checkRelease returns an error for a release that is too old.
func (tc *toolchain) checkRelease() error {
	if release := goenv.Release(tc.GOVERSION); release != "" && version.Compare(release, oldest) < 0 {
		return fmt.Errorf("%s cannot be simulated (use GOTOOLCHAIN=%s.0)", tc.GOVERSION, oldest)
	}
	return nil
}

// isUnknown reports whether the simulator has not been tested with the release.
func (tc *toolchain) isUnknown() bool {
	release := goenv.Release(tc.GOVERSION)
	return release == "" || version.Compare(release, newest) > 0
}

// admitUnknown checks an overlay for a release with which the simulator has not been tested, and warns of that.
func (tc *toolchain) admitUnknown(ctx context.Context, overlay string) error {
	doubt := "and " + envUntested + " turns its own check off"
	if !tc.untested {
		if err := tc.checkSelf(ctx, overlay); err != nil {
			return err
		}
		doubt = "but passes its own check"
	}
	goenv.Warn(ctx, fmt.Sprintf("the simulator has not been tested with %s, %s (if a run does not replay, %s)", tc.GOVERSION, doubt, tc.useInstead(newest)))
	return nil
}
