package goenv

import (
	"context"
	"go/version"
	"regexp"
	"runtime"
	"runtime/debug"
	"sync"
)

// releaseIn finds the release in versions such as go1.27.3, go1.28rc1, "go1.28-devel_1a2b3c DATE"
// and "devel go1.28-1a2b3c DATE".
var releaseIn = regexp.MustCompile(`\bgo\d+\.\d+`)

// Release returns the release of a version of Go, such as go1.27 for go1.27.3, or "" if it names none.
func Release(goVersion string) string { return releaseIn.FindString(goVersion) }

// IsNewer reports whether a version of Go is of a later release than the one that has built this program, whose
// parser and type checker may therefore not understand it.
func IsNewer(goVersion string) bool {
	own := Release(runtime.Version())
	return own != "" && version.Compare(Release(goVersion), own) > 0
}

// published matches the beginning of a version that GOTOOLCHAIN accepts.
var published = regexp.MustCompile(`^go\d+\.\d+(\.|rc)\d+`)

// Reinstall advises the command that builds this version of ijongo with a version of Go. Without GOTOOLCHAIN,
// go install would take the installed Go again, even in a module that selects a newer one.
func Reinstall(goVersion string) string {
	toolchain := published.FindString(goVersion)
	if toolchain == "" {
		toolchain = Release(goVersion) + ".0"
	}
	install := "run GOTOOLCHAIN=" + toolchain + " go install "
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Sum != "" { // it was downloaded
		return install + info.Path + "@" + info.Main.Version
	}
	return install + "./cmd/ijongo in your clone of ijongo"
}

type warnKey struct{}

// WithWarnings returns a context in which [Warn] calls warn, once for each text.
func WithWarnings(ctx context.Context, warn func(text string)) context.Context {
	var said sync.Map
	return context.WithValue(ctx, warnKey{}, func(text string) {
		if _, again := said.LoadOrStore(text, true); !again {
			warn(text)
		}
	})
}

// Warn tells the user of a doubt about the toolchain, if the context comes from [WithWarnings].
func Warn(ctx context.Context, text string) {
	if warn, ok := ctx.Value(warnKey{}).(func(string)); ok {
		warn(text)
	}
}
