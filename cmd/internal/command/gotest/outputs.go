package gotest

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// outputFlags returns the flags with which a go test in the copy puts its files where it would in the current
// directory: artifacts and profiles into the directory of -outputdir, and the binary of a profile
// into the current directory.
func (a *Args) outputFlags(env goenv.Env) ([]string, error) {
	wd, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	dir, err := filepath.Abs(cmp.Or(a.Value("outputdir"), env.Flag("outputdir"), wd))
	if err != nil {
		return nil, err
	}
	flags := []string{"-outputdir=" + dir}
	if a.profiles(env) {
		flags = append(flags, "-o="+wd+string(filepath.Separator))
	}
	return flags, nil
}

// profiles reports whether go test writes a profile for pprof, which needs the test binary.
func (a *Args) profiles(env goenv.Env) bool {
	return slices.ContainsFunc(profiles, func(flag string) bool { return a.Value(flag) != "" || env.Flag(flag) != "" })
}
