package fuzz

import (
	"github.com/ijongo/ijongo/runtime/fuzz/corpus"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// maxCellFiles bounds the corpus files that are kept for cells of the archive
// alone.
const maxCellFiles = 4096

// maxKept bounds the bytes of the corpus that are held in memory to mutate. The rest
// is on disk, and runs again at the next start.
const maxKept = 256 << 20

// A pool is the corpus in memory, its own queue on disk, and what it reads
// from the queues of others.
type pool struct {
	queue  *corpus.Queue // nil if the corpus is in memory alone
	reader *corpus.Reader
	others bool            // also read what does not come from a campaign
	known  map[string]bool // names of entries that have run, or must not; true if a queue has them

	all       []*entry
	kept      int                // bytes of all
	byArm     [numArms]armCorpus // of the arms that change entries
	cellFiles int
}

// A corpusError is a failure to read or write the corpus.
type corpusError struct{ err error }

func (e corpusError) Error() string { return "corpus: " + e.err.Error() }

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
	for n := 0; n < 4; n++ {
		i := r.Intn(len(f.entries))
		if best < 0 || f.picks[i] < f.picks[best] || f.picks[i] == f.picks[best] && i > best {
			best = i
		}
	}
	f.picks[best]++
	return f.entries[best]
}

// newPool opens the corpus of a worker. The first worker of a campaign also reads
// what other programs have found; the others get that from its queue.
func newPool(config wire.Config) (pool, error) {
	p := pool{known: make(map[string]bool), others: config.Worker == 0}
	if config.Corpus == "" {
		return p, nil
	}
	var err error
	if p.queue, err = corpus.OpenQueue(config.Corpus, config.Queue); err != nil {
		return p, corpusError{err}
	}
	p.reader = corpus.NewReader(config.Corpus)
	return p, nil
}

// load lists the entries that are there when the search starts.
func (p *pool) load(config wire.Config) ([]corpus.File, error) {
	if p.queue == nil {
		return nil, nil
	}
	files, err := p.fresh()
	p.reader.Skip(config.Queue) // from now on that is what this worker writes
	return files, err
}

// fresh lists the entries that have been added to the queues.
func (p *pool) fresh() ([]corpus.File, error) {
	files, err := p.reader.Next()
	if err != nil {
		return nil, corpusError{err}
	}
	for _, f := range files {
		if f.Dead {
			p.known[f.Name] = true
		}
	}
	list := files[:0]
	for _, f := range files {
		if p.known[f.Name] || f.Name == "" && !p.others {
			continue
		}
		if f.Name != "" {
			p.known[f.Name] = true
		}
		list = append(list, f)
	}
	return list, nil
}

// read reads an entry, unless its content is known, or its file is gone or damaged;
// the campaign reports that at its start.
func (p *pool) read(f corpus.File) (data []byte, ok bool) {
	data, err := f.Read()
	if err != nil {
		return nil, false
	}
	if f.Name == "" {
		name := corpus.Name(data)
		if _, known := p.known[name]; known {
			return nil, false
		}
		p.known[name] = false
	}
	return data, true
}

// add writes a find to the queue and keeps it.
func (p *pool) add(e *entry, found finds) (name string, err error) {
	name = corpus.Name(e.Data)
	if p.queue != nil && !p.known[name] {
		if _, err := p.queue.Add(e.Data); err != nil {
			return "", corpusError{err}
		}
	}
	p.known[name] = true
	if found.onlyCells() {
		p.cellFiles++
	}
	p.keep(e, found)
	return name, nil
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
