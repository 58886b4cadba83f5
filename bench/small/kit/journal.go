package kit

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
)

// A Journal is a file of records, one line of JSON each. What its methods write survives a power failure.
type Journal[T any] struct {
	name string
	file *os.File
}

// OpenJournal opens or creates a journal, and returns its records. It cuts off a write that a
// power failure has torn.
func OpenJournal[T any](name string) (*Journal[T], []T) {
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	Must(err)
	text, err := io.ReadAll(file)
	Must(err)
	var records []T
	intact := 0
	for line := range bytes.Lines(text) {
		var record T
		if !bytes.HasSuffix(line, []byte("\n")) || json.Unmarshal(line, &record) != nil {
			Must(file.Truncate(int64(intact)))
			break
		}
		records = append(records, record)
		intact += len(line)
	}
	// The last process may have ended between a write and its sync.
	Must(file.Sync())
	syncDir()
	return &Journal[T]{name, file}, records
}

// Append adds records to the journal. After a crash, some of the first may be there without the others.
func (j *Journal[T]) Append(records ...T) {
	_, err := j.file.Write(lines(records))
	Must(err)
	Must(j.file.Sync())
}

// Rewrite replaces all records. After a crash the journal has the old ones or the new ones.
func (j *Journal[T]) Rewrite(records ...T) {
	file, err := os.OpenFile(j.name+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC|os.O_APPEND, 0o644)
	Must(err)
	Must(j.file.Close())
	j.file = file
	j.Append(records...)
	Rename(j.name+".new", j.name)
}

func lines[T any](records []T) (text []byte) {
	for _, record := range records {
		text = append(append(text, encode(record)...), '\n')
	}
	return text
}

// Create makes an empty file, durably.
func Create(name string) {
	Must(os.WriteFile(name, nil, 0o644))
	syncDir()
}

// Rename renames a file, durably.
func Rename(from, to string) {
	Must(os.Rename(from, to))
	syncDir()
}

// Remove removes a file, durably.
func Remove(name string) {
	Must(os.Remove(name))
	syncDir()
}

// Exists reports whether there is a file of that name.
func Exists(name string) bool {
	_, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false
	}
	Must(err)
	return true
}

// syncDir makes the names in the working directory durable.
func syncDir() {
	dir, err := os.Open(".")
	Must(err)
	Must(errors.Join(dir.Sync(), dir.Close()))
}
