package goenv

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// GoIn returns how the user, who is in the current directory, starts the go command in dir: "go" or
// "go -C DIR".
func GoIn(dir string) string {
	if wd, err := os.Getwd(); err == nil {
		if rel, err := filepath.Rel(wd, dir); err == nil && len(rel) < len(dir) {
			dir = rel
		}
	}
	dir = filepath.Clean(dir)
	if dir == "." {
		return "go"
	}
	return quote.Shell("go", "-C", dir)
}

// advice matches a command that the go command tells the user to run.
var advice = regexp.MustCompile(`(\t|[Rr]un:? '?|use ")go( (?:mod|get|work) )`)

// Relocate edits the output of a go command that ran in dir, so that its advice works in the current directory.
// For example, "run go mod tidy" becomes "run go -C DIR mod tidy".
func Relocate(printed, dir string) string {
	if strings.Contains(printed, "\n\tcd ") { // in a workspace the go command may name the directory itself
		return printed
	}
	return advice.ReplaceAllStringFunc(printed, func(command string) string {
		parts := advice.FindStringSubmatch(command)
		return parts[1] + GoIn(dir) + parts[2]
	})
}
