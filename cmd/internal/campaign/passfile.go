package campaign

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A passFile records that a scenario in testdata has passed, so that the next search need not judge it again.
// The zero passFile is never current, and writing it does nothing.
type passFile struct {
	path string
	sum  string // the content: a hash of everything that the verdict depends on
}

// passFileOf returns the passFile for a scenario, given its first run. It returns the zero value if that run has
// failed or does not identify its build.
func (s *search) passFileOf(f *judge.Scenario, first wire.Outcome) passFile {
	if first.Fault != wire.OK || first.Played == nil || first.Played.Build == "" {
		return passFile{}
	}
	inputs := fmt.Appendf(f.Format(), "%q %q %q %v", first.Played.Build, s.Code, Version(), s.Timeout)
	return passFile{
		path: filepath.Join(s.Folder.Dir, "passed", judge.Scenarios.Name(f.Path)),
		sum:  fmt.Sprintf("%x\n", sha256.Sum256(inputs)),
	}
}

// isCurrent reports whether an earlier search has written the file with the same hash.
func (p passFile) isCurrent() bool {
	text, err := os.ReadFile(p.path) // after any error the scenario is judged again
	return err == nil && string(text) == p.sum
}

func (p passFile) write() error {
	if p == (passFile{}) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(p.path), 0o755); err != nil {
		return err
	}
	return wholefile.Write(p.path, []byte(p.sum), 0o644)
}
