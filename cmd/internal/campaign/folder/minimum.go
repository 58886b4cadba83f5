package folder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Minimum is a small part of a corpus that reaches everything that the corpus
// reaches.
type Minimum struct {
	Inputs [][]byte
	Of     int // entries in the corpus
	Bytes  int // of Inputs
	All    int // bytes in the corpus
	Failed int // entries that fail; they are among Inputs
	Brings int // features and slots that the corpus reaches
	Bad    []*corpus.BadEntry

	files []corpus.File // of the corpus
}

// A reached says what one entry reaches.
type reached struct {
	name string
	data []byte
	wire.Touched
}

// Minimum runs every entry of the corpus and chooses few of them. For every edge and
// class of its count, every value, cell and bin, and the best value of every max
// annotation, it keeps an input that reaches it. The choice is greedy. Of equally good
// inputs it takes the shorter one. It keeps all entries that fail.
func (f *Folder) Minimum(ctx context.Context, r *process.Runner) (*Minimum, error) {
	_, bad, err := f.takeIn()
	if err != nil {
		return nil, err
	}
	files, err := corpus.AllFiles(f.Dir)
	if err != nil {
		return nil, err
	}
	m := &Minimum{files: files, Bad: bad}
	var list []reached
	done := make(map[string]bool)
	for data := range live(files, &m.Bad) {
		name := corpus.Name(data)
		if done[name] {
			continue
		}
		done[name] = true
		m.Of, m.All = m.Of+1, m.All+len(data)
		o, err := r.Touch(ctx, data)
		if err != nil {
			return nil, err
		}
		if o.Ending != wire.OK || o.Touched == nil {
			m.Failed++
			m.keep(data)
			continue
		}
		list = append(list, reached{name, data, *o.Touched})
	}
	m.choose(list)
	return m, nil
}

func (m *Minimum) keep(data []byte) {
	m.Inputs = append(m.Inputs, data)
	m.Bytes += len(data)
}

// choose picks inputs that together reach everything.
func (m *Minimum) choose(list []reached) {
	slices.SortFunc(list, func(a, b reached) int { return cmp.Or(len(a.data)-len(b.data), cmp.Compare(a.name, b.name)) })
	best := make(map[uint64]uint64) // of each slot
	for _, b := range list {
		for _, s := range b.Slots {
			best[s.Slot] = max(best[s.Slot], s.Value)
		}
	}
	features, slots := make(map[uint64]int), make(map[uint64]int)
	number := func(of map[uint64]int, key uint64) int {
		n, ok := of[key]
		if !ok {
			n = len(features) + len(slots)
			of[key] = n
		}
		return n
	}
	sets := make([][]int, len(list))
	for i, b := range list {
		for _, key := range b.Features {
			sets[i] = append(sets[i], number(features, key))
		}
		for _, s := range b.Slots {
			if s.Value == best[s.Slot] {
				sets[i] = append(sets[i], number(slots, s.Slot))
			}
		}
	}
	m.Brings = len(features) + len(slots)
	for _, pick := range cover.Rank(sets) {
		m.keep(list[pick.Set].data)
	}
}

// Replace makes the minimum the corpus of the directory. It writes a complete new queue
// before it removes the queues of the workers. Inputs that must not run stay marked.
// Queues that do not belong to a campaign stay. No campaign may run in the directory: see
// [Folder.Alone].
func (f *Folder) Replace(m *Minimum) error {
	writer, err := f.unused("min")
	if err != nil {
		return err
	}
	making := filepath.Join(f.Dir, ".making-"+writer)
	if err := os.RemoveAll(making); err != nil {
		return err
	}
	if err := m.write(f.Dir, filepath.Base(making)); err != nil {
		return errors.Join(err, os.RemoveAll(making))
	}
	if err := os.Rename(making, filepath.Join(f.Dir, writer)); err != nil {
		return err
	}
	return f.discard(m.files)
}

// write writes the minimum into a queue.
func (m *Minimum) write(root, writer string) error {
	q, err := corpus.OpenQueue(root, writer)
	if err != nil {
		return err
	}
	for _, data := range m.Inputs {
		if _, err := q.Add(data); err != nil {
			return err
		}
	}
	dead := make(map[string]bool)
	for _, file := range m.files {
		if file.Dead && !dead[file.Name] {
			dead[file.Name] = true
			if err := q.Bury(file.Name); err != nil {
				return err
			}
		}
	}
	return nil
}

// unused returns a name that no queue in the directory has or had. Readers of a queue
// remember how far they read it, by its name.
func (f *Folder) unused(prefix string) (string, error) {
	writers, err := corpus.Writers(f.Dir)
	next := 0
	for _, w := range writers {
		number, ok := strings.CutPrefix(w, prefix)
		if n, err := strconv.Atoi(number); ok && err == nil {
			next = max(next, n+1)
		}
	}
	return prefix + strconv.Itoa(next), err
}

// discard removes the queues in which all files are of this program. Each disappears at
// once.
func (f *Folder) discard(files []corpus.File) error {
	foreign := make(map[string]bool) // of each writer
	for _, file := range files {
		foreign[file.Writer] = foreign[file.Writer] || file.Name == ""
	}
	for writer, stays := range foreign {
		if stays {
			continue
		}
		trash := filepath.Join(f.Dir, ".trash-"+writer)
		if err := os.RemoveAll(trash); err != nil {
			return err
		}
		if err := os.Rename(corpus.QueueDir(f.Dir, writer), trash); err != nil {
			return err
		}
		if err := os.RemoveAll(trash); err != nil {
			return err
		}
		os.Remove(filepath.Join(f.Dir, writer)) // it may hold more than the queue
	}
	return nil
}

// WriteTo writes the minimum as a new campaign directory.
func (m *Minimum) WriteTo(dir string, info Info) error {
	f, err := Open(dir, "", info)
	if err != nil {
		return err
	}
	there, err := corpus.AllFiles(f.Dir)
	if err == nil && len(there) > 0 {
		err = fmt.Errorf("%s: there is a corpus already (name a new directory)", dir)
	}
	if err == nil {
		err = m.write(f.Dir, f.QueueName(0))
	}
	if err == nil {
		err = f.WriteInfo()
	}
	return errors.Join(err, f.Close())
}

// Alone takes the locks of all campaigns in the directory. The caller must call release to
// give them back.
func (f *Folder) Alone() (release func() error, err error) {
	var others []*Folder
	release = func() (err error) {
		for _, o := range others {
			err = errors.Join(err, o.Close())
		}
		return err
	}
	entries, err := os.ReadDir(f.Dir)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		o := &Folder{Dir: f.Dir, Name: e.Name()}
		if !fspath.Exists(filepath.Join(o.Home(), lockFile)) || o.Name == f.Name {
			continue
		}
		if err := o.take(); err != nil {
			return nil, errors.Join(err, release())
		}
		others = append(others, o)
	}
	return release, nil
}
