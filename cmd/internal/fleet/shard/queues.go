package shard

import (
	"errors"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// ImportQueue is the queue of the entries that come from the store.
const ImportQueue = "store"

// Queues is the [Corpus] of a campaign directory.
type Queues struct {
	reader   *corpus.Reader
	unread   []corpus.File
	imports  *corpus.Queue
	imported map[string]bool // names
	present  map[string]bool // names in any queue
}

// OpenQueues opens the queues in a campaign directory.
func OpenQueues(dir string) (*Queues, error) {
	q := &Queues{reader: corpus.NewReader(dir), imported: make(map[string]bool), present: make(map[string]bool)}
	q.reader.Skip(ImportQueue)
	files, err := corpus.AllFiles(dir)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		q.present[f.Name] = true
		if f.Writer == ImportQueue {
			q.imported[f.Name] = true
		}
	}
	if q.imports, err = corpus.OpenQueue(dir, ImportQueue); err != nil {
		return nil, err
	}
	return q, corpus.Sweep(corpus.QueueDir(dir, ImportQueue), 0)
}

// Next implements [Corpus].
func (q *Queues) Next() (entry []byte, ok bool, err error) {
	for {
		if len(q.unread) == 0 {
			if q.unread, err = q.reader.Next(); len(q.unread) == 0 || err != nil {
				return nil, false, err
			}
		}
		f := q.unread[0]
		q.unread = q.unread[1:]
		if f.Dead {
			continue
		}
		entry, err := f.Read()
		if _, bad := errors.AsType[*corpus.BadEntry](err); bad || gone(err) {
			continue // the campaign reports it, or has buried it
		}
		if err != nil {
			return nil, false, err
		}
		name := corpus.Name(entry)
		if q.present[name] = true; !q.imported[name] {
			return entry, true, nil
		}
	}
}

// Import implements [Corpus].
func (q *Queues) Import(entry []byte) (bool, error) {
	name := corpus.Name(entry)
	if q.present[name] {
		return false, nil
	}
	if _, err := q.imports.Add(entry); err != nil {
		return false, err
	}
	q.present[name], q.imported[name] = true, true
	return true, nil
}
