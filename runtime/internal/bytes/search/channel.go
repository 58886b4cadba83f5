//go:build go1.27

package search

import (
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A channel is one kind of feedback that can guide a search, with its own idea
// of what is new. To add one, write a type with these methods in a file of its
// own and name it in channelKinds. TestAChannelIsAddedInOnePlace does that.
type channel interface {
	// look adds to n what is new in a run, and does not learn it.
	look(f *feedback.Run, n *news)
	// learn makes something new known. It was touched in the run of entry from,
	// which is nil if no input is kept.
	learn(t probe.Touch, from *entry)
	// ignore makes known what only one of two runs of an input has touched.
	ignore(m probe.Map, t probe.Touch)
	// describe adds what has been reached to a report.
	describe(r *wire.Stats)
}

// A kind is what a search needs to know of a channel beside its methods.
type kind struct {
	name   string
	weight float64 // of its finds, see weights
	arm    arm     // that works with its finds
	of     func(*seen) channel
}

// channelKinds are the channels, by their numbers. Code and extremes have half the
// weight: measured on etcd/raft, code leads a search away from protocol states,
// and extremes bring no faults by themselves.
var channelKinds = []kind{
	channelEdges:   {"edges", 0.5, armEdges, func(s *seen) channel { return s.edges }},
	channelSet:     {"set", 1, armSet, func(s *seen) channel { return s.set }},
	channelMax:     {"max", 0.5, armMax, func(s *seen) channel { return s.max }},
	channelBins:    {"bins", 1, armSet, func(s *seen) channel { return s.items }},
	channelArchive: {"archive", 1, armArchive, func(s *seen) channel { return s.archive }},
}

const (
	channelEdges = iota
	channelSet
	channelMax
	channelBins
	channelArchive
	maxChannels = 8
)

// seen is all that the runs of a campaign have touched.
type seen struct {
	edges   *edges
	set     *values
	max     *maxima
	items   *items
	archive *archive

	channels []channel // all of them, by number
	finds    finds     // of all inputs that were kept
}

func newSeen(counters int, n *notes) *seen {
	s := &seen{edges: newEdges(counters, n), set: &values{notes: n}, max: newMaxima(n), items: newItems(n)}
	s.archive = newArchive(n, s.items)
	for _, k := range channelKinds {
		s.channels = append(s.channels, k.of(s))
	}
	return s
}

// A choice of channels.
type channels [maxChannels]bool

// allPairs is the word for the channel archive with pairs of held values among
// its cells also where the program declares bins.
const allPairs = "pairs"

// parseChannels reads the channels that guide a search.
func parseChannels(names []string) (c channels, pairs bool, err error) {
	all := channelNames()
	for _, name := range names {
		switch i := slices.Index(all, name); {
		case i >= 0:
			c[i] = true
		case name == allPairs:
			c[channelArchive], pairs = true, true
		case name != wire.NoFeedback:
			return c, pairs, fmt.Errorf("unknown feedback channel %q (want %s or %s)", name, strings.Join(all, ", "), allPairs)
		}
	}
	return c, pairs, nil
}

func (c channels) any() bool { return c != channels{} }

// news is what is new in a run, in one channel.
type news struct {
	touches []probe.Touch // to learn
	finds   int           // how many of them nobody has touched; the archive also learns shorter ways
}

func (n *news) add(t probe.Touch) {
	n.touches = append(n.touches, t)
	n.finds++
}

// drop takes an element out that is not to be learned.
func (n *news) drop(element uint64) {
	n.touches = slices.DeleteFunc(n.touches, func(t probe.Touch) bool { return t.Element == element })
}

func (n *news) clear() { n.touches, n.finds = n.touches[:0], 0 }

// finds is how much was new, by channel.
type finds [maxChannels]int

func (f *finds) add(more finds) {
	for i := range f {
		f[i] += more[i]
	}
}

func (f finds) any() bool { return f != finds{} }

// onlyCells reports whether nothing is new but cells of the archive.
func (f finds) onlyCells() bool { return f == finds{channelArchive: f[channelArchive]} }

func channelNames() (names []string) {
	for _, k := range channelKinds {
		names = append(names, k.name)
	}
	return names
}

// weights make finds of different channels comparable: all that a channel
// finds in some time is worth the same as all that another one finds in that
// time. A find of a loud channel is worth little, and one of a channel that has
// been silent for long is worth much; so no channel drowns another. Of the
// elements that one run brings the first counts most, because they depend on
// each other.
type weights struct {
	found [maxChannels]float64 // recent finds
}

// worth is what f is worth.
func (w *weights) worth(f finds) (worth float64) {
	for c, count := range f {
		if count == 0 {
			continue
		}
		n := float64(bits.Len(uint(count)))
		w.found[c] += n
		worth += channelKinds[c].weight * n / w.found[c]
	}
	return worth
}

// forget halves what is remembered.
func (w *weights) forget() {
	for c := range w.found {
		w.found[c] /= 2
	}
}
