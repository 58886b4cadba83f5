package outline

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// File is the name of the outline in an instrumented copy. It has a [Program] as JSON, and lasts as long as its build.
const File = "ijongo-outline"

// A Program has the functions of the packages that are instrumented.
type Program []*Function

// A Function is a declared function, with the literals in it.
type Function struct {
	Name        string // IMPORTPATH.F or IMPORTPATH.(*T).M
	InMain      bool   `json:",omitempty"` // its package is a program, which a stack calls main
	File        string
	First, Last int      // lines
	Counters    []uint32 `json:",omitempty"`
	Calls       []Call   `json:",omitempty"`
	Sites       []string `json:",omitempty"` // the statements after which it has a site; "" is its entry
}

// A Call is a call of a function or a method, whose name has neither package nor receiver.
type Call struct {
	Name string
	Line int
}

// Read returns the outline of a test binary. It is empty if the binary has come without its source, as in a bundle.
func Read(binary string) (Program, error) {
	if binary == "" {
		return nil, nil
	}
	path := filepath.Join(filepath.Dir(binary), "copy", File)
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	var p Program
	if err := json.Unmarshal(data, &p); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return p, nil
}

// At returns the function at a position of the form file:line:col, or nil.
func (p Program) At(pos string) *Function {
	for _, f := range p {
		if line := f.LineOf(pos); f.First <= line && line <= f.Last {
			return f
		}
	}
	return nil
}

// LineOf returns the line of a position in the function's file, or -1 for any other position.
func (f *Function) LineOf(pos string) int {
	rest, inFile := strings.CutPrefix(pos, f.File+":")
	digits, _, _ := strings.Cut(rest, ":")
	if line, err := strconv.Atoi(digits); inFile && err == nil {
		return line
	}
	return -1
}

// Ran reports whether f ran, given the sorted counters that a run has hit. It returns false if f is nil.
func (f *Function) Ran(hit []uint32) bool {
	return f != nil && slices.ContainsFunc(f.Counters, func(counter uint32) bool {
		_, found := slices.BinarySearch(hit, counter)
		return found
	})
}
