package main

import (
	"go/version"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/internal/command/scaffold"
)

// goLine matches the go and toolchain lines of a go.mod or go.work.
var goLine = regexp.MustCompile(`(?m)^\s*(?:go\s+|toolchain\s+go)(1\.[\w.]+)`)

// containerGo returns the tag of the golang image for the modules and workspaces in some directories: the latest
// Go that one of them asks for, and at least the one that ijongo needs. The image does not switch toolchains.
func containerGo(dirs []string) string {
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
