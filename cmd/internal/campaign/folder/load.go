package folder

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Damage is a stored file that is missing, or is not as it was written.
type Damage struct {
	Path    string
	Problem string
}

func (d *Damage) Error() string { return d.Path + ": " + d.Problem }

const (
	restoreFailure = " (restore it, or let ijongo fuzz find the failure again)"
	missingFile    = "the file is missing" + restoreFailure
)

// readRecord reads failure.json in dir, and also returns its text.
func readRecord(dir string) (*failureRecord, []byte, error) {
	path := filepath.Join(dir, RecordFile)
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, err
	}
	r := &failureRecord{Failure: &Failure{Dir: dir, Known: true}}
	return r, text, r.decode(path, text, " (restore it, or delete the directory)")
}

// decode reads the text of failure.json. An error is a [Damage], with advice if the text is malformed.
func (r *failureRecord) decode(path string, text []byte, advice string) error {
	switch err := json.Unmarshal(migrate.Failure(text), r); {
	case r.Format < 0 || r.Format > failureFormat:
		return &Damage{path, fmt.Sprintf("format %d, this ijongo reads up to %d (upgrade ijongo)", r.Format, failureFormat)}
	case err != nil:
		return &Damage{path, err.Error() + advice}
	case r.Name == "":
		return &Damage{path, "the failure has no Name" + advice}
	}
	r.Failure.kept = r.Kept
	return nil
}

// Decode reads what it takes to run a failure again from the files of its directory, by name.
func (f *Failure) Decode(files map[string][]byte) error {
	input, ok := files[inputFile]
	if !ok || len(input) > wire.MaxInput {
		return errors.New("its input is missing or too long")
	}
	f.Input = input
	f.readScenario(files[scenarioFile])
	return (&failureRecord{Failure: f}).decode(RecordFile, files[RecordFile], "")
}

// readScenario sets the scenario to the content of its file, which is nil if the failure has none. The judge reports a
// malformed one.
func (f *Failure) readScenario(text []byte) {
	bare := scenario.BareText(text)
	if f.Scenario, f.marksEnd = string(bare), len(bare) < len(text); f.Scenario != "" {
		f.Parsed, f.malformed = scenario.Parse(textfile.Decode(text))
	}
}

// LoadFailures reads the failures in a campaign directory, sorted by name. It skips
// directories without a failure.json: their writer is at work, or was killed.
func LoadFailures(dir string) ([]*Failure, error) {
	all, _, err := loadFailures(dir)
	return all, err
}

// loadFailures is LoadFailures, and also returns the failure.json of each directory
// that lacks it.
func loadFailures(dir string) (all []*Failure, incomplete []*Damage, err error) {
	entries, err := os.ReadDir(filepath.Join(dir, "failures"))
	if err != nil {
		return nil, nil, wholefile.IgnoreMissing(err) // git and many archives drop empty directories
	}
	for _, e := range entries {
		if e.Type().IsRegular() {
			continue
		}
		home := filepath.Join(dir, "failures", e.Name())
		switch f, err := LoadFailure(home); {
		case errors.Is(err, fs.ErrNotExist):
			incomplete = append(incomplete, &Damage{filepath.Join(home, RecordFile), missingFile})
		case err != nil:
			return nil, nil, err
		default:
			all = append(all, f)
		}
	}
	return all, incomplete, nil
}

// LoadFailure reads the failure in a directory. It is an error if failure.json is
// missing or damaged. Other such files are listed in [Failure.Damaged].
func LoadFailure(dir string) (*Failure, error) {
	var previous []byte
	for {
		r, text, err := readRecord(dir)
		if err != nil {
			return nil, err
		}
		if err := r.load(text); err != nil {
			return nil, err
		}
		// What looks damaged may have been replaced since failure.json was read.
		if len(r.Damaged) == 0 || bytes.Equal(text, previous) {
			return r.Failure, nil
		}
		previous = text
	}
}

// load reads the other files of the failure, and checks them against text, which is its failure.json.
func (r *failureRecord) load(text []byte) error {
	r.Damaged = nil
	names := append(slices.Collect(maps.Keys(r.Files)), inputFile, originalFile, goFile, textFile, timelineFile)
	slices.Sort(names)
	files := make(map[string][]byte)
	for _, name := range slices.Compact(names) {
		data, err := os.ReadFile(filepath.Join(r.Dir, filepath.Base(name)))
		switch want, recorded := r.Files[name]; {
		case errors.Is(err, fs.ErrNotExist):
			r.damage(name, missingFile)
			continue
		case err != nil:
			return err
		case recorded && len(data) != want.Size:
			r.damage(name, fmt.Sprintf("%s, not the %s that failure.json records%s", plural.Of(len(data), "byte"), plural.Of(want.Size, "byte"), restoreFailure))
		case recorded && digestOf(data) != want:
			r.damage(name, "the content is not what failure.json records"+restoreFailure)
		}
		files[name] = data
	}
	if r.Format == 0 {
		for _, d := range migrate.CheckUndigested(text, files) {
			r.damage(d.File, d.Problem+restoreFailure)
		}
	}
	r.Input, r.Original = files[inputFile], files[originalFile]
	r.Text = strings.TrimSuffix(string(files[textFile]), "\n")
	r.readScenario(files[scenarioFile])
	if text := files[recordsFile]; text != nil && r.damaged(recordsFile) == nil {
		var stored storedRecords
		if json.Unmarshal(migrate.Records(text), &stored) != nil || stored.Format != recordsFormat {
			r.damage(recordsFile, "not records of format 1 or 2 (use the ijongo that wrote it)")
		} else {
			r.Records = stored.Records
		}
	}
	if lines := files[timelineFile]; len(lines) > 0 {
		r.Timeline = strings.Split(strings.TrimSuffix(string(lines), "\n"), "\n")
	}
	if r.Records == nil {
		r.Records = migrate.Timeline(r.Timeline)
	}
	return nil
}

func (f *Failure) damage(name, problem string) {
	f.Damaged = append(f.Damaged, &Damage{filepath.Join(f.Dir, name), problem})
}

// damaged returns what is wrong with the named file of the failure, or nil.
func (f *Failure) damaged(name string) error {
	for _, d := range f.Damaged {
		if filepath.Base(d.Path) == name {
			return d
		}
	}
	return nil
}

// CheckInput returns an error if data, the content of the file at path, is not the
// input that was stored there. It knows that from failure.json beside the file, from a
// name that is a hash of the content, or from a place that calls for the format of go
// test. Any other file may hold any input.
func CheckInput(path string, data []byte) error {
	dir, name := filepath.Dir(path), filepath.Base(path)
	switch f, err := LoadFailure(dir); {
	case err == nil && f.damaged(name) != nil:
		return f.damaged(name)
	case wholefile.IgnoreMissing(err) != nil:
		return err
	}
	up := filepath.Dir(dir)
	if name == goFile || filepath.Base(up) == "fuzz" && filepath.Base(filepath.Dir(up)) == "testdata" {
		if _, _, err := args.ParseGoFile(data); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		return nil
	}
	if id, sum, ok := strings.Cut(name, ",sig:"); ok && !strings.Contains(id, ",") { // an entry of a queue
		name = sum
	}
	if corpus.IsName(name) && !IsGoFile(data) && corpus.Name(data) != name {
		return &corpus.BadEntry{Path: path, Err: corpus.ErrContent}
	}
	return nil
}

// IsGoFile reports whether text begins as a corpus file of go test does.
func IsGoFile(text []byte) bool {
	const header = "go test fuzz v1"
	return bytes.HasPrefix(text, []byte(header+"\n")) || bytes.HasPrefix(text, []byte(header+"\r\n"))
}
