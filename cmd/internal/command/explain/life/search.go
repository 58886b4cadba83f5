package life

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// clients is the machine on which values are made and checked.
const clients = scenario.Clients

// A search has found all values in a journal.
type search struct {
	*wire.Journal
	*matcher
	steps []step
	traffic

	followed   []*value
	unfollowed int // of those with a fate
	controls   int // acknowledged values

	sightings map[sighting]map[*value]bool // of the controls
	requests  map[*value]int               // the step in which clients have first sent each
	between   map[[2]byte][]*value         // up to two that are found between these neighbors
}

// A place is the messages from a machine to a peer, or else a file.
type place struct {
	machine, peer string
	file          *file
}

func (s *step) place() place { return place{s.Machine, s.Peer, s.file} }

// A look is how a value is found.
type look struct {
	form   *form
	grade  grade
	onDisk bool
}

type sighting struct {
	place
	look
}

// A spot is where the bytes of a followed value are.
type spot struct {
	look
	step       int   // that completes them
	at, end    int64 // in the stream or file
	context    context
	unsure     bool
	superseded bool // a later write has made it the beginning of another value
}

func newSearch(j *wire.Journal) *search {
	s := &search{Journal: j, steps: stepsOf(j.Entries), sightings: map[sighting]map[*value]bool{}, requests: map[*value]int{}, between: map[[2]byte][]*value{}}
	s.matcher, s.traffic = newMatcher(s.choose()), trafficOf(s.steps)
	for _, stream := range s.streams {
		s.searchStream(stream)
	}
	s.searchFiles()
	for _, v := range s.followed {
		slices.SortStableFunc(v.spots, ordered.By(func(a *spot) int { return a.step }))
	}
	return s
}

// choose returns each value once, and decides which to follow.
func (s *search) choose() (values []*value) {
	byText := map[string]*value{}
	for _, w := range s.Values {
		if v := byText[w.Text]; v == nil {
			byText[w.Text] = &value{Value: w}
			values = append(values, byText[w.Text])
		} else if v.Fate == "" {
			v.Value = w
		}
	}
	for _, v := range values {
		if v.Result == wire.Succeeded {
			s.controls++
		}
		v.followed = v.Fate != "" && len(s.followed) < mostFollowed
		if v.followed {
			s.followed = append(s.followed, v)
		} else if v.Fate != "" {
			s.unfollowed++
		}
	}
	return values
}

func (s *search) searchStream(t *stream) {
	for at, p := range s.all(t.data) {
		first, last := t.sendOf(at), t.sendOf(at+p.size-1)
		s.found(&match{p, t.data, at, first.from, last.to, s.steps[first.step].At}, last.step, 0)
	}
}

func (s *search) searchFiles() {
	images, reverted := map[*file]image{}, image{}
	for i, step := range s.steps {
		if step.file == nil || step.effect != none {
			continue
		}
		if images[step.file] == nil {
			images[step.file] = image{}
		}
		switch m := images[step.file]; step.Kind {
		case wire.EntryWrite, wire.EntryStore:
			m.write(step.Offset, step.Size, step.Data)
			s.searchWrite(m, i)
		case wire.EntryContents:
			reverted.write(step.Offset, step.Size, step.Data)
		case wire.EntryRevert:
			images[step.file], reverted = reverted, image{}
			s.searchImage(images[step.file], i)
		case wire.EntryTruncate:
			m.truncate(step.Offset)
		case wire.EntryCorrupt:
			m.write(step.Offset, step.Size, nil)
		}
	}
}

// searchWrite finds the values of which a step has written a part.
func (s *search) searchWrite(m image, i int) {
	step, reach := &s.steps[i], int64(s.longest+margin)
	base := max(0, step.Offset-reach)
	from := int(step.Offset - base)
	data := m.read(base, int64(from+len(step.Data))+reach)
	for at, p := range s.all(data) {
		switch x := (&match{p, data, at, from, min(from+int(step.Size), len(data)), step.At}); {
		case at+p.size > x.from && at < x.to:
			s.found(x, i, base)
		case at+p.size <= x.from && p.followed:
			s.reconsider(x, step.file, base)
		}
	}
}

// reconsider withdraws an earlier spot if it was the first part of a longer value.
func (s *search) reconsider(x *match, f *file, base int64) {
	if o := s.earlier(x, f, base); o != nil {
		step := &s.steps[o.step]
		x.when = step.At
		o.superseded = o.superseded || o.end == step.Offset+step.Size && s.beginsAnother(x)
	}
}

// earlier returns the latest spot that is where a match in a file is, or nil.
func (s *search) earlier(x *match, f *file, base int64) *spot {
	for _, o := range slices.Backward(x.spots) {
		if s.steps[o.step].file == f && o.at == base+int64(x.at) && o.form == x.form {
			return o
		}
	}
	return nil
}

// searchImage finds the values in all that a step has left of a file.
func (s *search) searchImage(m image, i int) {
	reach := int64(s.longest + margin)
	for _, page := range m.pages() {
		base := max(0, page*pageSize-reach)
		data := m.read(base, pageSize+2*reach)
		for at, p := range s.all(data) {
			x := &match{p, data, at, 0, len(data), s.steps[i].At}
			if (base+int64(at))/pageSize != page {
				continue
			}
			if o := s.earlier(x, s.steps[i].file, base); o != nil { // it was graded by the bounds of its write
				again := *o
				again.step, x.spots = i, append(x.spots, &again)
			} else {
				s.found(x, i, base)
			}
		}
	}
}

// found notes a match that a step completes. Its data begins at the offset base.
func (s *search) found(x *match, i int, base int64) {
	step := &s.steps[i]
	l := look{x.form, s.grade(x), step.file != nil}
	if l.grade == other {
		return
	}
	if at := base + int64(x.at); x.followed {
		x.spots = append(x.spots, &spot{look: l, step: i, at: at, end: at + int64(x.size), context: x.context()})
	}
	if l.grade == random || x.Result != wire.Succeeded || step.At < x.Began {
		return
	}
	key := sighting{step.place(), l}
	if s.sightings[key] == nil {
		s.sightings[key] = map[*value]bool{}
	}
	s.sightings[key][x.value] = true
	if n := x.context().neighbors; len(s.between[n]) < 2 && !slices.Contains(s.between[n], x.value) {
		s.between[n] = append(s.between[n], x.value)
	}
	if first, known := s.requests[x.value]; step.Machine == clients && (!known || i < first) {
		s.requests[x.value] = i
	}
}
