package folder

import (
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A keptReason says why a run is in kept/: it is the example of the runs that a campaign has set aside under one
// class and key. It is stored in the run's failure.json.
type keptReason struct {
	Campaign string `json:",omitempty"` // the name of the campaign, since several campaigns can share kept/
	Class    wire.Class
	Key      string // the key of the run, or [wire.OtherKeys]
}

// dirName returns the name of the run's directory in kept/.
func (r keptReason) dirName() string {
	return NameOf(r.Campaign+"\x00"+r.Key, string(r.Class)+" "+r.Key)
}

// OwnKeptDir returns a directory in kept that no campaign with another name writes to.
func (f *Folder) OwnKeptDir(kind string) string {
	return filepath.Join(f.KeptDir(), strings.TrimSuffix(kind+"-"+f.Name, "-"))
}

// Keep saves a run in kept/, as the example of the runs that this campaign has set aside under a class and a key.
func (f *Folder) Keep(run *Failure, class wire.Class, key string, d *wire.Description) error {
	run.kept = &keptReason{Campaign: f.Name, Class: class, Key: key}
	run.Name = run.kept.dirName()
	run.Unconfirmed = true
	return run.Save(f.KeptDir(), d)
}

// KeptClass returns the class with which this campaign has kept a run, or "" if another campaign has kept it.
func (f *Folder) KeptClass(run *Failure) wire.Class {
	switch {
	case run.kept == nil:
		return migrate.KeptClass(run.Key, func(class wire.Class, key string) bool {
			return keptReason{f.Name, class, key}.dirName() == run.Name
		})
	case run.kept.Campaign == f.Name:
		return run.kept.Class
	}
	return ""
}

// goalsDir is the kind of directory that has the best runs for the goals of a search.
const goalsDir = "goals"

// The files there are named after a goal or a suspicion, then one of these, and then the kind of input.
const (
	passedMark  = ".passed"  // the run has reached it, and passes
	nearestMark = ".nearest" // any other run
)

const bytesExt = ".input"

var inputExts = []string{judge.ScenarioExt, bytesExt}

// KeepForGoal writes the input of the best run for a goal or a suspicion, and returns its file.
func (f *Folder) KeepForGoal(name string, run *Failure, hasPassed bool) (file string, err error) {
	dir, mark, ext := f.OwnKeptDir(goalsDir), nearestMark, bytesExt
	if hasPassed {
		mark = passedMark
	}
	if run.Steps {
		ext = judge.ScenarioExt
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	file = filepath.Join(dir, url.PathEscape(name)+mark+ext)
	return file, wholefile.Write(file, run.Input, 0o644)
}

// ForgetNearest removes the nearest run of an earlier search. A run that has passed stays until there is another.
func (f *Folder) ForgetNearest(name string) (err error) {
	for _, ext := range inputExts {
		file := filepath.Join(f.OwnKeptDir(goalsDir), url.PathEscape(name)+nearestMark+ext)
		err = errors.Join(err, wholefile.IgnoreMissing(os.Remove(file)))
	}
	return err
}

// PassedRuns returns the files of the runs that have reached a goal or a suspicion and have passed. Each campaign in
// a directory has at most one.
func PassedRuns(dir, name string) (files []string, err error) {
	entries, err := os.ReadDir(filepath.Join(dir, keptDir))
	for _, e := range entries {
		for _, ext := range inputExts {
			file := filepath.Join(dir, keptDir, e.Name(), url.PathEscape(name)+passedMark+ext)
			if fspath.Exists(file) {
				files = append(files, file)
			}
		}
	}
	return files, wholefile.IgnoreMissing(err)
}
