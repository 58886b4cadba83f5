//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// maxCellFiles bounds the corpus files that are kept for cells of the archive
// alone.
const maxCellFiles = 4096

// maxKept bounds the bytes of the corpus that are held in memory to mutate. The rest
// is on disk, and runs again at the next start.
const maxKept = 256 << 20

// A pool is the corpus in memory, from which the search makes inputs.
type pool struct {
	all       []*entry
	kept      int                // bytes of all
	byArm     [numArms]armCorpus // of the arms that change entries
	cellFiles int
}

// An armCorpus is the entries that one arm mutates. Those that are far from the aim get half of
// the picks, however many they are.
type armCorpus struct{ near, far row }

func (f *armCorpus) add(e *entry, far bool) {
	to := &f.near
	if far {
		to = &f.far
	}
	to.entries, to.picks = append(to.entries, e), append(to.picks, 0)
}

func (f *armCorpus) empty() bool { return len(f.near.entries)+len(f.far.entries) == 0 }

func (f *armCorpus) pick(r *mutate.RNG) *entry {
	if len(f.far.entries) > 0 && (len(f.near.entries) == 0 || r.Intn(2) == 0) {
		return f.far.pick(r)
	}
	return f.near.pick(r)
}

type row struct {
	entries []*entry
	picks   []int
}

// pick is the entry picked least of four drawn ones; the newest if several are.
func (f *row) pick(r *mutate.RNG) *entry {
	best := -1
	for range 4 {
		i := r.Intn(len(f.entries))
		if best < 0 || f.picks[i] < f.picks[best] || f.picks[i] == f.picks[best] && i > best {
			best = i
		}
	}
	f.picks[best]++
	return f.entries[best]
}

// keep gives an entry to the arms that it is for.
func (p *pool) keep(e *entry, found finds) {
	if p.kept += len(e.Data); p.kept > maxKept {
		return
	}
	p.all = append(p.all, e)
	var of [numArms]bool
	for i, k := range channelKinds {
		of[k.arm] = of[k.arm] || found[i] > 0
	}
	for arm := armEdges; arm <= armSet; arm++ {
		if of[arm] {
			p.byArm[arm].add(e, arm == armEdges && e.far)
		}
	}
}

func (p *pool) roomForCells() bool { return p.cellFiles < maxCellFiles }

// any is an entry to splice with.
func (p *pool) any(r *mutate.RNG) *mutate.Parent {
	if len(p.all) == 0 {
		return mutate.None
	}
	return &p.all[r.Intn(len(p.all))].Parent
}
