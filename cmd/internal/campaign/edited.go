package campaign

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// A failure is written again as it shrinks, and when a later search finds it. The user may have edited its files by then.

// writeBeside writes data to base+ext, and returns the name of the file. If that has content for which isOwn is false,
// it takes base-2+ext, and so on.
func writeBeside(base, ext string, data []byte, isOwn func(old []byte) bool) (string, error) {
	if err := os.MkdirAll(filepath.Dir(base), 0o755); err != nil {
		return "", err
	}
	for name, n := base+ext, 2; ; name, n = fmt.Sprint(base, "-", n, ext), n+1 {
		old, err := os.ReadFile(name)
		if errors.Is(err, fs.ErrNotExist) || err == nil && (bytes.Equal(old, data) || isOwn(old)) {
			return name, wholefile.Write(name, data, 0o644)
		}
		if err != nil {
			return "", err
		}
	}
}

// keepEditedScenario copies the scenario of a stored failure to edited.scenario, if it is not as it was written.
func (r *failureRecord) keepEditedScenario(dir string) error {
	written, isListed := r.Files[scenarioFile]
	text, err := os.ReadFile(filepath.Join(dir, scenarioFile))
	if err != nil || !isListed || digestOf(text) == written {
		return ignoreMissing(err)
	}
	_, err = writeBeside(filepath.Join(dir, "edited"), ScenarioExt, text, func([]byte) bool { return false })
	return err
}

// storedFile returns a file of the failure as it was last saved, or nil.
func (f *Failure) storedFile(failures, name string) []byte {
	data, _ := os.ReadFile(filepath.Join(failures, f.Name, name)) // without it, no published file counts as ours
	return data
}
