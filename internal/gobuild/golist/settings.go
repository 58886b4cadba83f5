package golist

import (
	"context"
	"fmt"
	"go/build"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// Settings are the variables of the go command, from the environment and from go env -w.
type Settings map[string]string

// ReadSettings asks the go command.
func ReadSettings(run Go) (Settings, error) {
	s, err := goenv.DecodeOne[Settings](run("env", "-json"))
	if err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	delete(s, "GOGCCFLAGS") // it follows from the others, and names a temporary directory
	return s, nil
}

// SettingsOf returns the settings of the context's listing, and asks the go command only if there is none.
func SettingsOf(ctx context.Context, run Go) (Settings, error) {
	if l := From(ctx); l != nil {
		return l.Settings, nil
	}
	return ReadSettings(run)
}

// Flag returns the last value that GOFLAGS gives a flag, or "".
func (s Settings) Flag(name string) string { return goenv.Env{"GOFLAGS=" + s["GOFLAGS"]}.Flag(name) }

// MayHaveC reports, for a listing without cgo, whether cgo would add a file to a package outside the
// standard library.
func (l *Listing) MayHaveC() bool {
	with := build.Default
	with.GOOS, with.GOARCH, with.CgoEnabled = l.Settings["GOOS"], l.Settings["GOARCH"], true
	with.BuildTags = strings.Split(l.Settings.Flag("tags"), ",")
	return slices.ContainsFunc(l.Packages, func(p *Package) bool {
		return !p.Standard && slices.ContainsFunc(p.IgnoredGoFiles, func(name string) bool {
			match, err := with.MatchFile(p.Dir, name)
			return match || err != nil
		})
	})
}
