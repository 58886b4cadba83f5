package folder

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// failureFormat is the version of failure.json. Version 0 has no Format and no Files.
const failureFormat = 1

// A failureRecord is failure.json.
type failureRecord struct {
	Format int
	*Failure
	Kept  *keptReason       `json:",omitempty"` // stores Failure.kept
	Files map[string]digest `json:",omitempty"` // the other files, by name; empty while they are being replaced
}

// A digest identifies the content of a file.
type digest struct {
	Size int
	Sum  string // as [corpus.Name] returns it
}

func digestOf(data []byte) digest { return digest{len(data), corpus.Name(data)} }

// Save writes the failure into its directory under failures.
func (f *Failure) Save(failures string, d *wire.Description) error {
	f.Dir = filepath.Join(failures, f.Name)
	files := map[string][]byte{
		originalFile: f.Original,
		inputFile:    f.Input,
		goFile:       args.Signature(d.Args).GoFile(f.Input),
		textFile:     []byte(f.Text + "\n"),
		timelineFile: timelineText(f.Timeline),
	}
	if f.Scenario != "" {
		files[scenarioFile] = f.ScenarioText()
	}
	if len(f.Records) > 0 {
		var err error
		if files[recordsFile], err = json.Marshal(storedRecords{recordsFormat, f.Records}); err != nil {
			return err
		}
	}
	return replaceFailure(f.Dir, func() error {
		r := failureRecord{Failure: f, Kept: f.kept, Files: make(map[string]digest)}
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if err := wholefile.Write(filepath.Join(f.Dir, name), files[name], 0o644); err != nil {
				return err
			}
			r.Files[name] = digestOf(files[name])
		}
		return r.write(f.Dir)
	})
}

// storedRecords is the file recordsFile.
type storedRecords struct {
	Format  int
	Records []wire.Record
}

// recordsFormat is the format of recordsFile.
const recordsFormat = 2

func timelineText(lines []string) (text []byte) {
	for _, l := range lines {
		text = append(append(text, l...), '\n')
	}
	return text
}

func (r *failureRecord) write(dir string) error {
	r.Format = failureFormat
	return wholefile.WriteJSON(filepath.Join(dir, RecordFile), r)
}

// replaceFailure calls write, which replaces the files in dir, failure.json last.
// Meanwhile an existing failure.json has no digests, so that neither a reader nor a
// crash makes the new files look damaged.
func replaceFailure(dir string, write func() error) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	lock, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer lock.Close() // which releases the lock
	// Campaigns that share the directory take turns, if the file system can lock it.
	_ = posix.Flock(lock, posix.Exclusive)
	if old, _, err := readRecord(dir); err == nil { // an unreadable one is about to be replaced
		if err := old.keepEditedScenario(dir); err != nil {
			return err
		}
		old.Files = nil
		if err := old.write(dir); err != nil {
			return err
		}
	}
	return write()
}

// Settle saves the result of a stored failure, if that has changed. Its other files stay as they are.
func (f *Failure) Settle(result rules.Result) error {
	if result == f.Record().Result {
		return nil
	}
	f.Inapplicable = result == rules.Inapplicable || result == rules.Ineffective
	f.Fixed = time.Time{}
	if result == rules.Fixed {
		f.Fixed = time.Now().UTC().Truncate(time.Second)
	}
	r, _, err := readRecord(f.Dir)
	if err != nil {
		return wholefile.IgnoreMissing(err) // the user has removed it meanwhile
	}
	r.Fixed = f.Fixed
	r.Inapplicable = f.Inapplicable
	return replaceFailure(f.Dir, func() error { return r.write(f.Dir) })
}

// Rekey gives a stored failure the key with which its run fails today.
func (f *Failure) Rekey(key string) error {
	f.Key = key
	r, _, err := readRecord(f.Dir)
	if err != nil {
		return wholefile.IgnoreMissing(err) // the user has removed it meanwhile
	}
	r.Key = key
	return replaceFailure(f.Dir, func() error { return r.write(f.Dir) })
}
