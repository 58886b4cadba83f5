//go:build go1.27

package saved

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/args"
)

// program is the content of the test binary, or nil if that cannot be read.
var program struct {
	sync.Once
	text []byte
}

// hasTest reports whether the test binary has a fuzz function, or may have it. Package testing does not tell, and the
// source cannot show what build tags have left out. But the linker's table of functions has each name, between a dot
// and a zero byte.
func hasTest(name string) bool {
	program.Do(func() {
		if path, err := os.Executable(); err == nil {
			program.text, _ = os.ReadFile(path)
		}
	})
	return program.text == nil || bytes.Contains(program.text, []byte("."+name+"\x00"))
}

// Takes reports whether the fuzz function named own has to deal with a scenario of another name, which may be "". It
// has to if no other function will.
func Takes(own, test string) bool { return test == own || test == "" || !hasTest(test) }

// failureName matches the names that a search gives to failures.
var failureName = regexp.MustCompile(`-[0-9a-f]{8}$`)

// OrphanedInput returns the path of an input that a search has saved, and whose fuzz function is not in the test
// binary. It returns "" if there is none. The function named own is running.
func OrphanedInput(own string) string {
	paths, _ := filepath.Glob(filepath.Join("testdata", "fuzz", "*", "*")) // the pattern is right
	for _, path := range paths {
		test := filepath.Base(filepath.Dir(path))
		if test == own {
			continue
		}
		text, _ := os.ReadFile(path) // then the name decides
		if isFailure := failureName.MatchString(path) || !args.NoteOf(text).IsZero(); isFailure && !hasTest(test) {
			return path
		}
	}
	return ""
}
