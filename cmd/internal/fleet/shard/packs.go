package shard

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	packBytes   = 1 << 20 // of entries, after which a pack is full
	packEntries = 4096
	pushEach    = 2  // packs in a round
	restoreEach = 64 // packs in a round

	mergeAfter = 120 // rounds, when a pack is no longer news
	mergeCount = 32  // small packs that become one
)

// InputFile is the file of a failure that holds its input.
const InputFile = "input"

// A Corpus is the local corpus of a shard.
type Corpus interface {
	// Next returns an entry that the shard has found, each once. It returns false if there
	// is none for now.
	Next() ([]byte, bool, error)
	// Import adds an entry from the store, and reports whether it is new.
	Import(entry []byte) (bool, error)
}

// packs is what a shard knows of its own packs.
type packs struct {
	own        []ownPack       // oldest first
	stored     map[string]bool // names of their entries
	unrestored []string        // keys of packs of earlier starts
	untried    []string        // keys of failures of earlier starts, whose inputs are to run again
	batch      batch           // the next pack
}

type ownPack struct {
	Ref
	entries, bytes int
}

// A batch is the entries of a pack.
type batch [][]byte

func (b batch) bytes() (n int) {
	for _, e := range b {
		n += len(e)
	}
	return n
}

// restore brings back the corpus and the failing inputs of earlier starts.
func (s *Shard) restore(ctx context.Context) error {
	if s.Corpus == nil {
		return nil
	}
	for n := 0; n < restoreEach && len(s.unrestored) > 0; n++ {
		key := s.unrestored[0]
		entries, size, err := readPack(ctx, s.Bucket, key, s.Target)
		if err := s.skip(err); err != nil {
			return err
		}
		if _, err := s.add(key, entries); err != nil {
			return err
		}
		s.keep(Ref{key, size}, entries)
		s.unrestored = s.unrestored[1:]
	}
	for ; len(s.untried) > 0; s.untried = s.untried[1:] {
		files, err := readFiles(ctx, s.Bucket, s.untried[0], s.Target)
		if input, ok := files[InputFile]; ok && len(input) <= wire.MaxInput {
			_, err = s.add(s.untried[0], batch{input})
		}
		if err := s.skip(err); err != nil {
			return err
		}
	}
	return nil
}

// add imports the entries of an object, and returns how many were new.
func (s *Shard) add(key string, entries batch) (n int, err error) {
	var added batch
	for _, e := range entries {
		isNew, failed := s.Corpus.Import(e)
		if err = failed; err != nil {
			break
		}
		if isNew {
			added = append(added, e)
		}
	}
	if len(added) > 0 {
		s.Notify(Event{Type: Imported, Shard: shardOf(key), Object: key, Entries: ordered.Map(added, corpus.Name)})
	}
	return len(added), err
}

// keep records a pack of this shard.
func (s *Shard) keep(r Ref, entries batch) {
	for _, name := range ordered.Map(entries, corpus.Name) {
		s.stored[name] = true
	}
	i, _ := slices.BinarySearchFunc(s.own, r.Key, func(p ownPack, key string) int { return byAge(p.Key, key) })
	s.own = slices.Insert(s.own, i, ownPack{r, len(entries), entries.bytes()})
}

// pushSome stores a few packs. It waits for restore, which tells what is stored already.
func (s *Shard) pushSome(ctx context.Context) error {
	for n := 0; n < pushEach && len(s.unrestored) == 0; n++ {
		if more, err := s.push(ctx); !more || err != nil {
			return err
		}
	}
	return nil
}

func (s *Shard) pushAll(ctx context.Context) error {
	for {
		if more, err := s.push(ctx); !more || err != nil {
			return err
		}
	}
}

// push stores one pack of new entries, and reports whether there may be more.
func (s *Shard) push(ctx context.Context) (more bool, err error) {
	if s.Corpus == nil {
		return false, nil
	}
	if more, err = s.fill(); len(s.batch) == 0 || err != nil {
		return false, err
	}
	r, err := s.put(ctx, packKind, s.Now().UnixMilli(), pack{s.state.header, s.batch})
	if err != nil {
		return false, err
	}
	s.keep(r, s.batch)
	s.hear(r.Key)
	s.state.Stored += len(s.batch)
	s.Notify(Event{Type: Stored, Shard: s.Index, Object: r.Key, Entries: ordered.Map(s.batch, corpus.Name)})
	s.batch = nil
	return more, nil
}

// fill adds new entries to the batch, and reports whether it is full.
func (s *Shard) fill() (bool, error) {
	for size := s.batch.bytes(); size < packBytes && len(s.batch) < packEntries; {
		e, ok, err := s.Corpus.Next()
		if !ok || err != nil {
			return false, err
		}
		if name := corpus.Name(e); !s.stored[name] {
			s.stored[name] = true // the batch is kept until it is
			s.batch, size = append(s.batch, e), size+len(e)
		}
	}
	return true, nil
}

// trim bounds the number and the size of the shard's packs.
func (s *Shard) trim(ctx context.Context) error {
	if err := s.merge(ctx); err != nil {
		return err
	}
	return s.evict(ctx)
}

// merge replaces many small old packs by one.
func (s *Shard) merge(ctx context.Context) error {
	old := s.Now().Add(-mergeAfter * s.Period).UnixMilli()
	small := slices.DeleteFunc(slices.Clone(s.own), func(p ownPack) bool {
		return p.entries == 0 || p.entries > packEntries/4 || p.bytes > packBytes/4 || orderOf(p.Key) > old
	})
	if len(small) < mergeCount {
		return nil
	}
	var all batch
	var merged []ownPack
	for _, p := range small[:mergeCount] {
		if all.bytes() >= packBytes || len(all)+p.entries > packEntries {
			break
		}
		entries, _, err := readPack(ctx, s.Bucket, p.Key, s.Target)
		if err := s.skip(err); err != nil {
			return err
		}
		all, merged = append(all, entries...), append(merged, p)
	}
	// Its order is its own, so that its key cannot be that of a pack that it replaces.
	r, err := s.put(ctx, packKind, orderOf(merged[len(merged)-1].Key)+1, pack{s.state.header, all})
	if err != nil {
		return err
	}
	s.own = slices.DeleteFunc(s.own, func(p ownPack) bool { return slices.Contains(merged, p) })
	for _, p := range merged {
		s.discard(p.Key)
	}
	s.keep(r, all)
	return nil
}

// evict deletes the oldest packs until the shard is within its limit.
func (s *Shard) evict(ctx context.Context) error {
	size := s.state.Report.Size + findingBytes(s.state.Findings)
	for _, p := range s.own {
		size += p.Size
	}
	for ; size > s.Limit && len(s.own) > 0; s.own = s.own[1:] {
		if err := s.Bucket.Delete(ctx, s.own[0].Key); err != nil {
			return err
		}
		size -= s.own[0].Size
		s.Notify(Event{Type: Evicted, Shard: s.Index, Object: s.own[0].Key})
	}
	return nil
}
