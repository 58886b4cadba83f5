//go:build go1.27

package timeline

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Journal returns that of a run which has kept one, or nil if its failure is about neither values
// nor a cycle. The names of files are relative to wd.
func Journal(dir control.Dir, wd string, names spec.Roster) (*wire.Journal, error) {
	r := &journalReader{names: names, dir: wd, census: newCensus(), stacks: map[uint64]int{}}
	if err := reports(dir, r.line); err != nil {
		return nil, err
	}
	if r.err != nil || len(r.Values) == 0 && r.Cycle == nil {
		return nil, r.err
	}
	slices.SortStableFunc(r.Entries, ordered.By(func(a wire.Entry) time.Duration { return a.At }))
	r.Stacks = r.census.stacks
	return &r.Journal, nil
}

// A journalReader makes a journal of the lines of the simulation's reports.
type journalReader struct {
	wire.Journal
	names  spec.Roster
	dir    string         // in which the machines start
	stacks map[uint64]int // the Stack of entries, by the hash of its addresses
	census census         // numbers them
	err    error
}

func (r *journalReader) line(_, kind string, line []string) {
	switch f := (&fields{rest: line}); kind {
	case "callers":
		r.callers(f)
	case "entry":
		r.entry(f)
	}
}

func (r *journalReader) callers(f *fields) {
	hash, text := f.number(), f.text()
	if f.bad {
		return
	}
	var frames []crash.Frame
	for frame := range strings.SplitSeq(text, ";") {
		if function, pos, _ := strings.Cut(frame, " "); strings.Contains(pos, ":") {
			frames = append(frames, crash.Frame{Func: function, Pos: pos})
		}
	}
	r.stacks[hash] = r.census.numberOf(frames)
}

func (r *journalReader) entry(f *fields) {
	e := wire.Entry{Kind: wire.EntryKind(f.text()), Note: f.text(), Name: relative(f.bytes(), r.dir), To: relative(f.bytes(), r.dir), Data: f.bytes()}
	e.At = time.Duration(f.number())
	machine, peer := f.number(), f.number()
	e.ID, e.Number, e.Offset, e.Size = f.number(), int(f.number()), int64(f.number()), int64(f.number())
	if errno := f.number(); errno != 0 {
		e.Err = syscall.Errno(errno).Error()
	}
	if e.Stack = r.stacks[f.number()]; f.bad {
		return
	}
	switch e.Machine = r.names[machine]; e.Kind {
	case abi.EntryValue:
		var part wire.Journal
		if err := json.Unmarshal(e.Data, &part); err != nil {
			r.err = fmt.Errorf("the values of the failure: %w", err)
		}
		if r.Values = append(r.Values, part.Values...); part.Cycle != nil {
			r.Cycle = part.Cycle
		}
		return
	case wire.EntrySend, wire.EntryDrop, wire.EntryArrive, wire.EntryReceive:
		e.Peer = r.names[peer]
	}
	r.Entries = append(r.Entries, e)
}

// relative returns a path as a program that starts in dir is likely to have written it.
func relative(path []byte, dir string) string {
	if string(path) == dir {
		return "."
	}
	return strings.TrimPrefix(string(path), dir+"/")
}
