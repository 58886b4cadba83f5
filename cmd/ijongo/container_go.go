package main

import (
	"go/version"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
)

// goLine matches the go and toolchain lines of a go.mod or go.work.
var goLine = regexp.MustCompile(`(?m)^\s*(?:go\s+|toolchain\s+go)(1\.[\w.]+)`)

// containerGo returns the tag of the golang image that can build the modules and workspaces in dirs. The image does not
// switch toolchains, so this is the latest version of Go that they or ijongo require, unless GOTOOLCHAIN names one.
func containerGo(dirs []string, toolchain string) string {
	if version.IsValid(toolchain) {
		return strings.TrimPrefix(toolchain, "go")
	}
	latest := scaffold.LeastGo
	for _, dir := range dirs {
		for _, name := range []string{"go.mod", "go.work"} {
			text, _ := os.ReadFile(filepath.Join(dir, name)) // most directories have only one of them
			for _, m := range goLine.FindAllStringSubmatch(string(text), -1) {
				if version.Compare("go"+m[1], "go"+latest) > 0 {
					latest = m[1]
				}
			}
		}
	}
	return strings.TrimSuffix(latest, ".0") // any patch release will do
}
