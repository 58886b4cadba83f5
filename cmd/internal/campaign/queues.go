package campaign

import (
	"errors"
	"iter"
	"os"
	"regexp"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// writer returns the name of the queue of a worker.
func (f *Folder) writer(worker int) string { return f.prefix("w") + strconv.Itoa(worker) }

// instance returns the name of a worker that is an instance of AFL++.
func (f *Folder) instance(worker int) string { return f.prefix("afl") + strconv.Itoa(worker) }

func (f *Folder) prefix(kind string) string {
	if f.name == "" {
		return kind
	}
	return f.name + "-" + kind
}

// owns reports whether a queue belongs, or belonged, to a worker of this campaign.
func (f *Folder) owns(writer string) bool { return numbered(writer, f.prefix("w")) }

// instanceName matches the names of the instances of all campaigns.
var instanceName = regexp.MustCompile(`(^|-)afl[0-9]+$`)

// ownsInstance reports whether an instance of AFL++ belongs, or belonged, to this
// campaign.
func (f *Folder) ownsInstance(writer string) bool { return numbered(writer, f.prefix("afl")) }

func numbered(name, prefix string) bool {
	number, ok := strings.CutPrefix(name, prefix)
	_, err := strconv.ParseUint(number, 10, 31)
	return ok && err == nil
}

func (f *Folder) sweepQueues() error {
	writers, err := corpus.Writers(f.Dir)
	if err != nil {
		return err
	}
	for _, w := range writers {
		if !f.owns(w) {
			continue
		}
		if err := corpus.Sweep(corpus.QueueDir(f.Dir, w), 0); err != nil {
			return err
		}
	}
	return nil
}

// An intake adds inputs to the queue of the first worker before that starts.
type intake struct {
	queue *corpus.Queue
	there map[string]bool        // names of entries in any queue
	dead  map[string]corpus.File // of this campaign, which must not run
	added int
}

func (f *Folder) intake() (*intake, error) {
	all, err := corpus.AllFiles(f.Dir)
	if err != nil {
		return nil, err
	}
	in := &intake{there: make(map[string]bool), dead: make(map[string]corpus.File)}
	for _, file := range all {
		in.there[file.Name] = true
		if file.Dead && f.owns(file.Writer) {
			in.dead[file.Name] = file
		}
	}
	in.queue, err = corpus.OpenQueue(f.Dir, f.writer(0))
	return in, err
}

// add adds an input that is not in a queue.
func (in *intake) add(data []byte) error {
	name := corpus.Name(data)
	if in.there[name] {
		return nil
	}
	in.there[name] = true
	in.added++
	_, err := in.queue.Add(data)
	return err
}

// force adds an input even if it has ended a process.
func (in *intake) force(data []byte) error {
	name := corpus.Name(data)
	if file, ok := in.dead[name]; ok {
		delete(in.dead, name) // two seeds may be the same
		return file.Revive(data)
	}
	return in.add(data)
}

// takeIn returns an intake that has added the files in corpus/, which stay there, and the damaged ones.
func (f *Folder) takeIn() (*intake, []*corpus.BadEntry, error) {
	in, err := f.intake()
	if err != nil {
		return nil, nil, err
	}
	bad, err := in.addAll(f.inbox())
	return in, bad, err
}

// addAll adds the files in a directory, and returns the damaged ones.
func (in *intake) addAll(dir string) ([]*corpus.BadEntry, error) {
	entries, bad, err := corpus.Load(dir)
	for _, e := range entries {
		err = errors.Join(err, in.add(e.Data))
	}
	return bad, err
}

// live yields the content of the files that may run, and adds the damaged ones to bad.
func live(files []corpus.File, bad *[]*corpus.BadEntry) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, file := range corpus.Live(files) {
			data, err := file.Read() // another error means that the file has been removed
			if b := (*corpus.BadEntry)(nil); errors.As(err, &b) {
				*bad = append(*bad, b)
			} else if err == nil && !yield(data) {
				return
			}
		}
	}
}

// inspect counts the entries in the queues, and finds the damaged ones.
func (f *Folder) inspect() (n int, bad []*corpus.BadEntry, err error) {
	all, err := corpus.AllFiles(f.Dir)
	for range live(all, &bad) {
		n++
	}
	return n, bad, err
}

// setAside takes an input that ended a process out of the corpus. It is in suspects/
// until it has been recorded as a failure, or for good if it does not fail alone.
func (f *Folder) setAside(worker int, input []byte) error {
	if err := f.keepSuspect(input); err != nil {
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
	queue, err := corpus.OpenQueue(f.Dir, f.writer(worker))
	if err != nil {
		return err
	}
	return queue.Bury(corpus.Name(input))
}

// keepSuspect writes an input to suspects/.
func (f *Folder) keepSuspect(input []byte) error {
	if err := os.MkdirAll(f.suspects(), 0o755); err != nil {
		return err
	}
	_, _, err := corpus.Add(f.suspects(), input)
	return err
}

// buried returns the files in the queues of this campaign that mark an input as one that
// must not run.
func (f *Folder) buried(input []byte) (files []corpus.File, err error) {
	all, err := corpus.AllFiles(f.Dir)
	name := corpus.Name(input)
	for _, file := range all {
		if file.Dead && file.Name == name && f.owns(file.Writer) {
			files = append(files, file)
		}
	}
	return files, err
}

// restore puts an input back into the corpus, if it was there.
func (f *Folder) restore(input []byte) error {
	files, err := f.buried(input)
	for _, file := range files {
		err = errors.Join(err, file.Revive(input))
	}
	if err != nil || len(files) == 0 {
		return err
	}
	return f.cleared(input)
}
