package folder

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// Bury takes an input that ended a process out of the corpus. It is in suspects/
// until it has been recorded as a failure, or for good if it does not fail alone.
func (f *Folder) Bury(worker int, input []byte) error {
	if err := f.KeepSuspect(input); err != nil {
		return err
	}
	all, err := corpus.AllFiles(f.Dir)
	if err != nil {
		return err
	}
	elsewhere := false
	for _, file := range all {
		switch {
		case !file.Holds(input):
		case f.owns(file.Writer):
			if err := file.Bury(); err != nil {
				return err
			}
		default:
			elsewhere = true
		}
	}
	if !elsewhere {
		return nil
	}
	queue, err := corpus.OpenQueue(f.Dir, f.QueueName(worker))
	if err != nil {
		return err
	}
	return queue.Bury(corpus.Name(input))
}

// KeepSuspect writes an input to suspects/.
func (f *Folder) KeepSuspect(input []byte) error {
	if err := os.MkdirAll(f.SuspectsDir(), 0o755); err != nil {
		return err
	}
	_, _, err := corpus.Add(f.SuspectsDir(), input)
	return err
}

// Buried returns the files in the queues of this campaign that mark an input as one that
// must not run.
func (f *Folder) Buried(input []byte) (files []corpus.File, err error) {
	all, err := corpus.AllFiles(f.Dir)
	name := corpus.Name(input)
	for _, file := range all {
		if file.Dead && file.Name == name && f.owns(file.Writer) {
			files = append(files, file)
		}
	}
	return files, err
}

// Restore puts an input back into the corpus, if it was there.
func (f *Folder) Restore(input []byte) error {
	files, err := f.Buried(input)
	for _, file := range files {
		err = errors.Join(err, file.Revive(input))
	}
	if err != nil || len(files) == 0 {
		return err
	}
	return f.ClearSuspect(input)
}

// ClearSuspect removes an input from suspects/.
func (f *Folder) ClearSuspect(input []byte) error {
	return wholefile.IgnoreMissing(os.Remove(filepath.Join(f.SuspectsDir(), corpus.Name(input))))
}
