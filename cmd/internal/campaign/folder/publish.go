package folder

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A failure is written again as it shrinks, and when a later search finds it. The user may have edited its files by
// then.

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
		return wholefile.IgnoreMissing(err)
	}
	_, err = writeBeside(filepath.Join(dir, "edited"), judge.ScenarioExt, text, func([]byte) bool { return false })
	return err
}

// LastVersion has the files of a failure as it was last saved. A file in testdata with that content is no user's edit,
// and may be replaced.
type LastVersion struct{ scenario, input []byte }

// LastVersionOf returns the files of the failure with a name. Call it before the failure is saved again.
func (f *Folder) LastVersionOf(name string) (last LastVersion) {
	// After an error, no published file counts as ours.
	last.scenario, _ = os.ReadFile(filepath.Join(f.FailuresDir(), name, scenarioFile))
	last.input, _ = os.ReadFile(filepath.Join(f.FailuresDir(), name, goFile))
	return last
}

// Publish writes the input to dir, the directory testdata/fuzz/FuzzXxx of the package,
// where plain go test runs it. It replaces only its last version.
func (f *Failure) Publish(dir string, d *wire.Description, note args.Note, last LastVersion) (err error) {
	isLast := func(old []byte) bool { return bytes.Equal(old, args.NoteOf(old).AddTo(last.input)) }
	f.GoFile, err = writeBeside(filepath.Join(dir, f.Name), "", note.AddTo(args.Signature(d.Args).GoFile(f.Input)), isLast)
	return err
}

// ScenariosBeside returns the directory of the scenarios that belong to the inputs for go test in a directory.
func ScenariosBeside(inputs string) string {
	return judge.Scenarios.Dir(filepath.Join(inputs, "..", "..", ".."), filepath.Base(inputs))
}

// PublishScenario writes the scenario beside the directory of the inputs for go test, in place of its last version.
func (f *Failure) PublishScenario(inputs string, last LastVersion) (err error) {
	isLast := func(old []byte) bool { return bytes.Equal(old, last.scenario) }
	f.GoFile = filepath.Join(f.Dir, goFile)
	f.ScenarioFile, err = writeBeside(filepath.Join(ScenariosBeside(inputs), f.Name), judge.ScenarioExt, f.ScenarioText(), isLast)
	return err
}
