//go:build go1.27

package worker

import (
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A store is the corpus on disk: the queue of a worker, and what that reads from the queues of others.
type store struct {
	queue  *corpus.Queue // nil if the corpus is in memory alone
	reader *corpus.Reader
	unread []corpus.File   // the entries that are to be run or adopted
	others bool            // also read what does not come from a campaign
	known  map[string]bool // names of entries that have run, or must not; true if a queue has them
}

// A corpusError is a failure to read or write the corpus.
type corpusError struct{ err error }

func (e corpusError) Error() string { return "corpus: " + e.err.Error() }

// open lists the entries that are there when the search starts. The first worker of a campaign also reads
// what other programs have found; the others get that from its queue.
func (s *store) open(config wire.Config) (err error) {
	s.known, s.others = make(map[string]bool), config.Worker == 0
	if config.Corpus == "" {
		return nil
	}
	if s.queue, err = corpus.OpenQueue(config.Corpus, config.Queue); err != nil {
		return corpusError{err}
	}
	s.reader = corpus.NewReader(config.Corpus)
	defer s.reader.Skip(config.Queue) // from then on that is what this worker writes
	return s.list()
}

// list adds the new entries of the queues to those that are unread.
func (s *store) list() error {
	files, err := s.reader.Next()
	if err != nil {
		return corpusError{err}
	}
	for _, f := range files {
		if f.Dead {
			s.known[f.Name] = true
		}
	}
	for _, f := range files {
		if s.known[f.Name] || f.Name == "" && !s.others {
			continue
		}
		if f.Name != "" {
			s.known[f.Name] = true
		}
		s.unread = append(s.unread, f)
	}
	return nil
}

// read reads an entry, unless its content is known, or its file is gone or damaged;
// the campaign reports that at its start.
func (s *store) read(f corpus.File) (data []byte, ok bool) {
	data, err := f.Read()
	if err != nil {
		return nil, false
	}
	if f.Name == "" {
		name := corpus.Name(data)
		if _, known := s.known[name]; known {
			return nil, false
		}
		s.known[name] = false
	}
	return data, true
}

// Take makes the next unread entry the input of an attempt, and reports whether there was one.
func (s *store) Take(a *Attempt) bool {
	for len(s.unread) > 0 {
		f := s.unread[0]
		s.unread = s.unread[1:]
		if data, ok := s.read(f); ok {
			a.Imported, a.Checked, a.Kind = true, f.Name != "", fromCorpus
			a.Input = append(a.Input[:0], data...)
			return true
		}
	}
	return false
}

// Offer hands the next unread entries of campaigns to a search, until that refuses one. It returns those that
// the search has adopted, which are not run.
func (s *store) Offer(adopt func(input []byte) bool) (adopted [][]byte) {
	for ; len(s.unread) > 0 && s.unread[0].Name != ""; s.unread = s.unread[1:] {
		data, ok := s.read(s.unread[0])
		if !ok {
			continue
		}
		if !adopt(data) {
			break
		}
		adopted = append(adopted, data)
	}
	return adopted
}

// add writes a find to the queue.
func (s *store) add(input []byte) error {
	name := corpus.Name(input)
	if s.queue != nil && !s.known[name] {
		if _, err := s.queue.Add(input); err != nil {
			return corpusError{err}
		}
	}
	s.known[name] = true
	return nil
}
