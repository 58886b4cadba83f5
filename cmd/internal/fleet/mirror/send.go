package mirror

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

const (
	infoFile    = "campaign.json"
	failuresDir = "failures"

	// GoFile is the file of a failure that has its input in the corpus format of go test.
	GoFile = "input.go-fuzz"

	firstInputBytes = 2 << 20 // in a report
)

// Report returns the report of the campaign in dir.
func Report(dir string, info folder.Info) (shard.Files, error) {
	info = info.Moved(".")
	info.Format = folder.Format
	text, err := json.Marshal(info)
	if err != nil {
		return nil, err
	}
	files := shard.Files{infoFile: text}
	firsts, err := os.ReadDir(filepath.Join(dir, cover.InputsDir))
	if wholefile.IgnoreMissing(err) != nil {
		return nil, err
	}
	names, room := []string{cover.FileName, cover.InputsName, fingerprint.File}, int64(firstInputBytes)
	for _, e := range firsts {
		if stat, err := e.Info(); err == nil && corpus.IsName(e.Name()) && stat.Size() <= room && len(names) < shard.MaxFiles-1 {
			names, room = append(names, path.Join(cover.InputsDir, e.Name())), room-stat.Size()
		}
	}
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err == nil {
			files[name] = data
		} else if wholefile.IgnoreMissing(err) != nil {
			return nil, err
		}
	}
	return files, nil
}

// Restore writes the coverage of a report into the campaign directory dir, unless that
// has its own, or the report is of other settings. A report of another build needs a fingerprint, by which the campaign
// finds what has changed.
func Restore(dir string, info folder.Info, report shard.Files, sameBuild bool) error {
	var code cover.Code
	err := json.Unmarshal(report[fingerprint.File], &code)
	hasFingerprint := err == nil && code.Fingerprint != nil
	if !sameBuild && !hasFingerprint {
		return nil
	}
	var old folder.Info
	if json.Unmarshal(report[infoFile], &old) == nil && !(slices.Equal(old.Set, info.Set) && slices.Equal(old.Env, info.Env)) {
		return nil
	}
	if _, err := os.Stat(cover.ProfileIn(dir)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if checkCoverage(report) != nil {
		return nil // the campaign would refuse to start; the corpus brings most of it back
	}
	if hasFingerprint {
		if err := cover.WriteCode(dir, code); err != nil {
			return err
		}
	}
	return writeCoverage(dir, report)
}

// checkCoverage returns an error if the report has a profile that cannot be read.
func checkCoverage(report shard.Files) error {
	text, ok := report[cover.FileName]
	if !ok {
		return nil
	}
	_, err := cover.Parse(cover.FileName, text)
	return err
}

// writeCoverage writes those files of a report that belong to its coverage.
func writeCoverage(home string, report shard.Files) error {
	if err := os.MkdirAll(filepath.Join(home, cover.InputsDir), 0o755); err != nil {
		return err
	}
	for name, data := range report {
		if name != cover.FileName && name != cover.InputsName && name != path.Join(cover.InputsDir, corpus.Name(data)) {
			continue
		}
		if err := wholefile.Write(filepath.Join(home, name), data, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// Failure returns the files in the directory of a failure.
func Failure(dir string) (shard.Files, error) {
	d, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	_ = posix.Flock(d, posix.Shared) // against the campaign's writes, where the file system can
	entries, err := d.ReadDir(0)
	if err != nil {
		return nil, err
	}
	files := make(shard.Files)
	for _, e := range entries {
		if !e.Type().IsRegular() || !shard.IsFileName(e.Name()) {
			continue
		}
		if files[e.Name()], err = os.ReadFile(filepath.Join(dir, e.Name())); err != nil {
			return nil, err
		}
	}
	return files, nil
}
