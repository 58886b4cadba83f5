package folder

import (
	"cmp"
	"errors"
	"iter"
	"regexp"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// QueueName returns the name of the queue of a worker.
func (f *Folder) QueueName(worker int) string { return f.prefix("w") + strconv.Itoa(worker) }

// InstanceName returns the name of a worker that is an instance of AFL++.
func (f *Folder) InstanceName(worker int) string { return f.prefix("afl") + strconv.Itoa(worker) }

func (f *Folder) prefix(kind string) string {
	if f.Name == "" {
		return kind
	}
	return f.Name + "-" + kind
}

// owns reports whether a queue belongs, or belonged, to a worker of this campaign.
func (f *Folder) owns(writer string) bool { return numbered(writer, f.prefix("w")) }

// AnyInstance matches the names of the instances of all campaigns.
var AnyInstance = regexp.MustCompile(`(^|-)afl[0-9]+$`)

// OwnsInstance reports whether an instance of AFL++ belongs, or belonged, to this
// campaign.
func (f *Folder) OwnsInstance(writer string) bool { return numbered(writer, f.prefix("afl")) }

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
	in.queue, err = corpus.OpenQueue(f.Dir, f.QueueName(0))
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

// AddSeeds adds the files in corpus/ and some seeds to the queues. A seed runs even if it has ended a process of an
// earlier campaign. It returns the number of entries before the seeds, and the damaged files.
func (f *Folder) AddSeeds(seeds [][]byte) (entries int, bad []*corpus.BadEntry, err error) {
	in, bad, err := f.takeIn()
	if err != nil {
		return 0, nil, err
	}
	entries, more, err := f.inspect()
	for _, seed := range seeds {
		err = cmp.Or(err, in.force(seed))
	}
	return entries, append(bad, more...), err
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
