package campaign

import (
	"encoding/json"
	"fmt"
	"path/filepath"
)

// oldestFormat is the oldest version of the campaign directory that is read. It differs
// from version 2 in the formats of its coverage (see package cover) and in the names
// in stats.jsonl. Reading changes nothing; a campaign writes its files beside the old ones.
const oldestFormat = 1

// keepOldInfo copies a campaign.json of an earlier version, before it is replaced.
func (f *Folder) keepOldInfo() error {
	old, err := ReadInfo(f.Dir)
	if err != nil || old.Format == Format {
		return ignoreMissing(err)
	}
	path := filepath.Join(f.Dir, infoFile)
	return copyFile(fmt.Sprintf("%s.format%d", path, old.Format), path)
}

// statsFormat is the version of a line of stats.jsonl. Version 0 has no Format.
const statsFormat = 1

// upgrade brings a line of version 0, which was read from text, up to date.
func (l *line) upgrade(text []byte) {
	if l.Why != nil {
		for k := range l.Why.Yields {
			y := &l.Why.Yields[k]
			y.Unstable = max(y.Unstable, y.Wobbles)
		}
		l.Why.setDeprecated()
	}
	p := l.Progress
	if p == nil {
		return
	}
	// Only a directory of version 1 has Pairs, and there Cells counts values.
	var probe struct{ Progress struct{ Pairs *int } }
	if json.Unmarshal(text, &probe) == nil && probe.Progress.Pairs != nil {
		p.Values, p.Cells, p.Wanted, p.Unstable, p.Forgotten = p.Cells, p.Pairs, p.Goals, p.Wobbling, p.Crowded
		for k := range p.Groups {
			p.Groups[k].Wanted = p.Groups[k].Goals
		}
	}
	p.setDeprecated()
}

// setDeprecated copies fields to their earlier names.
func (p *Progress) setDeprecated() {
	p.Goals, p.Pairs, p.Wobbling, p.Crowded = p.Wanted, p.Cells, p.Unstable, p.Forgotten
	for k := range p.Groups {
		p.Groups[k].Goals = p.Groups[k].Wanted
	}
}

func (w *Why) setDeprecated() {
	for k := range w.Yields {
		w.Yields[k].Wobbles = w.Yields[k].Unstable
	}
}
