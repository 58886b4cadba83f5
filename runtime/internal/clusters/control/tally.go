//go:build go1.27

package control

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Tally is what the workloads of a run have done. It has no pointers, and counting does not allocate.
type Tally struct {
	used         int
	kinds        [48]kindCount // all stock workloads together have fewer
	undecided    [512]byte     // the first reason
	noted        int
	notes        [8]note
	numTolerated int
	tolerated    [12]shortText
	Errors       Errors
}

type note struct {
	key  shortText
	text [512]byte
}

type kindCount struct {
	workload, name, err monitor.Text
	wire.Results
}

// Count adds an operation. One that has not succeeded has an error.
func (t *Tally) Count(workload, name string, r wire.Result, err error) {
	i := 0
	for i < t.used && (t.kinds[i].name.View() != name || t.kinds[i].workload.View() != workload) {
		i++
	}
	if i == len(t.kinds) {
		return
	}
	k := &t.kinds[i]
	if i == t.used {
		t.used++
		k.workload.Set(workload)
		k.name.Set(name)
	}
	if k.Count(r); err == nil {
		return
	}
	message := err.Error()
	if t.Errors.Count(message); k.err.View() == "" {
		k.err.Set(message)
	}
}

// CannotDecide notes why a check is not decided, unless another is not.
func (t *Tally) CannotDecide(why string) {
	if t.undecided[0] == 0 {
		copy(t.undecided[:len(t.undecided)-1], why)
	}
}

// Note adds something that does not fail the run, unless a note has its key already or there are many.
func (t *Tally) Note(key, text string) {
	for i := range t.notes[:t.noted] {
		if t.notes[i].key.is(key) {
			return
		}
	}
	if t.noted < len(t.notes) {
		t.notes[t.noted].key.set(key)
		copy(t.notes[t.noted].text[:], text)
		t.noted++
	}
}

// Tolerate notes something that would fail the run, or a check that is left out, and why. What is a noun, such
// as "an exit after a disk fault".
func (t *Tally) Tolerate(what string) {
	for i := range t.tolerated[:t.numTolerated] {
		if t.tolerated[i].is(what) {
			return
		}
	}
	if t.numTolerated < len(t.tolerated) {
		t.tolerated[t.numTolerated].set(what)
		t.numTolerated++
	}
}

// Workloads returns the counts of a run, or nil if there are none. A run that has failed is decided.
func (t *Tally) Workloads(failed bool) *wire.Workloads {
	if t.used == 0 && t.undecided[0] == 0 && t.noted == 0 && t.numTolerated == 0 {
		return nil
	}
	w := new(wire.Workloads)
	for i := range t.kinds[:t.used] {
		k := &t.kinds[i]
		w.Kinds = append(w.Kinds, wire.OpKind{Workload: k.workload.String(), Name: k.name.String(), Results: k.Results, Error: k.err.String()})
	}
	for i := range t.notes[:t.noted] {
		w.Notes = append(w.Notes, wire.Note{Key: t.notes[i].key.String(), Text: compiled.TextOf(t.notes[i].text[:]), Runs: 1})
	}
	for i := range t.tolerated[:t.numTolerated] {
		w.Allowed = append(w.Allowed, wire.Note{Key: t.tolerated[i].String(), Runs: 1})
	}
	if t.undecided[0] != 0 && !failed {
		w.Undecided, w.Why = 1, compiled.TextOf(t.undecided[:])
	}
	return w
}
