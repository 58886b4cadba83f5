package folder

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/migrate"
)

// statsFormat is the version of a line of stats.jsonl.
const statsFormat = 1

// A Line is one line of stats.jsonl.
type Line struct {
	Type     string             // preparing, start, progress, failure, why or end
	Start    *Start             `json:",omitempty"`
	Progress *progress.Progress `json:",omitempty"`
	Failure  *Failure           `json:",omitempty"`
	Why      *advice.Why        `json:",omitempty"`

	Interrupted bool `json:",omitempty"` // only for the type end

	Format int
}

// preparing is the type of the line that a search writes before it builds its target.
const preparing = "preparing"

// OpenForSearch is like [Open], and notes that a search is being prepared. If that dies before it reports, the
// verdict of the search before it is not taken for its own.
func OpenForSearch(dir, name string, info Info) (*Folder, error) {
	f, err := Open(dir, name, info)
	if err != nil {
		return nil, err
	}
	log, err := OpenLog(f.StatsFile())
	if err == nil {
		err = errors.Join(Line{Type: preparing}.AppendTo(log), log.Close())
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// A Start is how a campaign began.
type Start struct {
	Time     time.Time
	Engine   string `json:",omitempty"` // empty for ijongo's own engine
	Seed     uint64
	Workers  int
	Feedback []string
	Goal     string `json:",omitempty"`
}

// AppendTo writes the line in the current format.
func (l Line) AppendTo(w io.Writer) error {
	l.Format = statsFormat
	return json.NewEncoder(w).Encode(l)
}

// readLog reads stats.jsonl. It skips lines that were cut off.
func readLog(path string) (rows []Line, err error) {
	text, err := os.ReadFile(path)
	for n, row := range bytes.Split(text, []byte("\n")) {
		var l Line
		err := json.Unmarshal(migrate.StatsLine(row), &l)
		switch {
		case l.Format > statsFormat:
			return nil, fmt.Errorf("%s:%d: format %d, this ijongo reads up to %d (upgrade ijongo)", path, n+1, l.Format, statsFormat)
		case err != nil:
			continue
		}
		rows = append(rows, l)
	}
	return rows, err
}

// OpenLog opens a file to append lines to. If a killed campaign left half a line, it
// ends that first.
func OpenLog(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	end, err := f.Seek(0, io.SeekEnd)
	if err == nil && end > 0 {
		last := make([]byte, 1)
		if _, err = f.ReadAt(last, end-1); err == nil && last[0] != '\n' {
			_, err = f.WriteString("\n")
		}
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
