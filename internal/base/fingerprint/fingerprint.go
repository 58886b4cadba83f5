package fingerprint

import (
	"crypto/sha256"
	"fmt"
	"slices"
)

// File is the file of a campaign directory that describes the code that has run. It contains the fingerprint.
const File = "coverage/code.json"

// A Program is the fingerprint of a harness and its servers.
type Program struct {
	Harness  string             // the hash of the harness and its checks
	Packages map[string]Package // by import path
	States   map[string]State   `json:",omitempty"` // by their names in a scenario

	// Edited names the functions, places and gaps that the latest edit has changed. Their open cases come first.
	Edited []string `json:",omitempty"`
}

// A State is the fingerprint of an annotation, or of an item of a covergroup.
type State struct {
	Sum      string
	Function string `json:",omitempty"` // the enclosing function with its import path, or "" if that is unknown
}

// A Package is the fingerprint of a package outside the standard library.
type Package struct {
	Name      string
	Version   string              `json:",omitempty"` // of a downloaded package, which has no further fields
	Functions map[string]Function `json:",omitempty"` // named as in a sidecar
	Rest      string              `json:",omitempty"` // the hash of everything but the functions
}

// A Function is the fingerprint of a declared function, including the function literals in it.
type Function struct {
	Sum string // covers the constants and variables that the function names

	// The lines of its own calls, and of the calls in its literals. Each counts from the first line of the
	// innermost function, as "line +7" does in a scenario.
	Calls, LiteralCalls []int `json:",omitempty"`
}

// Sum returns a hash of the texts that does not depend on their order.
func Sum(texts ...string) string {
	h := sha256.New()
	for _, text := range slices.Sorted(slices.Values(texts)) {
		fmt.Fprintln(h, len(text), text)
	}
	return fmt.Sprintf("%.8x", h.Sum(nil))
}

// Function returns the function with a name, or the zero value. A downloaded package is taken to have every
// function, and a new version to change them all.
func (p Package) Function(name string) Function {
	if p.Version != "" {
		return Function{Sum: p.Version}
	}
	return p.Functions[name]
}

// MovedLine returns the line to which an edit has moved a call. Before and after have the line of each call in the
// function, and are matched by index: with [2 5] and [2 7], line 5 has moved to line 7. It returns false if the match
// is uncertain, because the number of calls has changed, or because the line was split or joined with another line.
func MovedLine(line int, before, after []int) (int, bool) {
	if slices.Equal(before, after) {
		return line, true
	}
	first := slices.Index(before, line)
	if first < 0 || len(before) != len(after) {
		return 0, false
	}
	for i := range before {
		wasOnLine := before[i] == line
		isOnNewLine := after[i] == after[first]
		if wasOnLine != isOnNewLine {
			return 0, false
		}
	}
	return after[first], true
}
