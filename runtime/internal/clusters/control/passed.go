//go:build go1.27

package control

import "github.com/ijongo/ijongo/runtime/internal/common/run"

// mostPassed bounds the keys of known failures that a run lists.
const mostPassed = 8

// Passed lists the known failures that a run has gone past, one of each key.
type Passed struct {
	Checks int // how often a check has failed as known, also with a key that is listed

	n    int
	list [mostPassed]struct{ check, state, detail shortText }
}

// A shortText is the beginning of a text, in memory that processes share.
type shortText struct {
	n     uint8
	bytes [255]byte
}

func (t *shortText) set(s string) { t.n = uint8(copy(t.bytes[:], s)) }

func (t *shortText) is(s string) bool {
	return string(t.bytes[:t.n]) == s[:min(len(s), len(t.bytes))]
}

func (t *shortText) String() string { return string(t.bytes[:t.n]) }

// Add lists a failure. It reports false if its key is listed already, or the list is full.
func (p *Passed) Add(f run.Failure) bool {
	for i := range p.list[:p.n] {
		if p.list[i].check.is(f.Check) && p.list[i].state.is(f.State) {
			return false
		}
	}
	if p.n == len(p.list) {
		return false
	}
	entry := &p.list[p.n]
	entry.check.set(f.Check)
	entry.state.set(f.State)
	entry.detail.set(f.Text)
	p.n++
	return true
}

// All returns the failures in the order in which they happened.
func (p *Passed) All() (all []run.Failure) {
	for i := range p.list[:p.n] {
		entry := &p.list[i]
		all = append(all, run.Failure{Check: entry.check.String(), State: entry.state.String(), Text: entry.detail.String()})
	}
	return all
}
