//go:build go1.27

package search

import (
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var loudMax, quietMax = probe.Declare(probe.VerbMax, "loud max"), probe.Declare(probe.VerbMax, "quiet max")

// TestWhatAdmitsOverAQuarterIsMuted lets one annotation admit every third
// run and another every fifth; the first window is not judged.
func TestWhatAdmitsOverAQuarterIsMuted(t *testing.T) {
	n := newNotes(feedback.NewNotes(""), channels{channelMax: true})
	for run := 1; run <= 2*muteWindow; run++ {
		n.begin()
		if run == muteWindow && n.MutedNames() != nil {
			t.Errorf("muted in the first window: %v", n.MutedNames())
		}
		if run%3 == 0 {
			n.admit(channelMax, loudMax)
			n.admit(channelMax, loudMax)
		}
		if run%5 == 0 {
			n.admit(channelMax, quietMax)
			n.admit(channelMax, quietMax)
		}
	}
	if got := n.MutedNames(); !reflect.DeepEqual(got, []string{"max loud max"}) {
		t.Errorf("muted %v", got)
	}
}

// TestAnItemIsMutedForAWindow lets a cover admit every run of one window.
func TestAnItemIsMutedForAWindow(t *testing.T) {
	loud := declareCover(t).ID
	n := newNotes(feedback.NewNotes(""), channels{channelBins: true})
	for run := 1; run <= 5*muteWindow; run++ {
		n.begin()
		if run/muteWindow == 2 {
			n.admit(channelBins, loud)
		}
		if got, want := n.Muted(loud), run/muteWindow == 3; got != want {
			t.Fatalf("muted is %v in run %d", got, run)
		}
	}
}

func TestWhatDoesNotGuideIsNotMuted(t *testing.T) {
	n := newNotes(feedback.NewNotes(""), channels{channelEdges: true})
	for range 4 * muteWindow {
		n.begin()
		n.admit(channelMax, loudMax)
		n.value(loudMax)
	}
	if n.MutedNames() != nil {
		t.Errorf("muted %v", n.MutedNames())
	}
}

func TestACapIsOfTheAnnotation(t *testing.T) {
	few := probe.Declare(probe.VerbSet, t.Name())
	n := newNotes(feedback.NewNotes(""), channels{channelSet: true})
	n.Source(few).Cap = 2
	for i := 1; i <= 3; i++ {
		n.value(few)
		if got := n.Muted(few); got != (i > 2) {
			t.Errorf("after %d values muted is %v", i, got)
		}
	}
}

func TestWhatObservesNeverGuides(t *testing.T) {
	max := probe.Declare(probe.VerbMax, t.Name())
	cover := declareCover(t)
	n := newNotes(feedback.NewNotes(""), channels{channelSet: true, channelMax: true, channelBins: true})
	s := newSeen(0, n)
	n.Source(max).Observe = true
	if newsOf(s.max, probe.Slots, probe.Touch{ID: max, Value: 5}) != 0 || s.max.slots[0].value != 5 {
		t.Error("a max that observes is news, or is forgotten")
	}
	n.Source(cover.ID).Observe = true
	if newsOf(s.items, probe.Bins, cover) != 0 || !s.items.bin(cover.Element).seen {
		t.Error("a cover that observes is news, or is forgotten")
	}
	if n.MutedNames() != nil {
		t.Errorf("muted %v: it was asked for", n.MutedNames())
	}
}

// newsOf is how much is new in a run that has touched this of a map. It is then
// known.
func newsOf(c channel, m probe.Map, touches ...probe.Touch) int {
	f := &feedback.Run{Units: 1}
	f.Maps[m] = touches
	var n news
	c.look(f, &n)
	for _, t := range n.touches {
		c.learn(t, new(entry))
	}
	return n.finds
}

// declareCover declares a cover of the test's name, and touches it.
func declareCover(t *testing.T) probe.Touch {
	probe.Declare(probe.VerbCover, t.Name())
	return touchOf(t, t.Name(), "hit")
}

// touchOf is the touch of a bin of the item of that name.
func touchOf(t *testing.T, name, bin string) probe.Touch {
	t.Helper()
	for n, i := range probe.Items() {
		for k, b := range i.Bins {
			if i.Name == name && b.Name == bin {
				return probe.Touch{Element: uint64(i.First + k), ID: probe.FirstItem + probe.ID(n)}
			}
		}
	}
	t.Fatalf("no bin %s of %s", bin, name)
	return probe.Touch{}
}

func TestARetiredSlotGuidesNoMore(t *testing.T) {
	s := newSeen(0, newNotes(feedback.NewNotes(""), channels{channelMax: true}))
	news := func(value uint64, retired bool) int {
		return newsOf(s.max, probe.Slots, probe.Touch{ID: quietMax, Value: value, Retired: retired})
	}
	if news(5, false) != 1 || news(4, false) != 0 || s.max.pick(mutate.NewRNG(testseed.Of(1), 0, 0)) == nil {
		t.Error("a slot does not guide")
	}
	if news(4, true) != 1 {
		t.Error("the run that reaches enough is no news")
	}
	if news(9, true) != 0 || news(9, false) != 0 || s.max.pick(mutate.NewRNG(testseed.Of(1), 0, 0)) != nil {
		t.Error("a retired slot still guides")
	}
}

func TestMaybeWantsBothOutcomes(t *testing.T) {
	probe.Declare(probe.VerbMaybe, t.Name())
	g := newItems(newNotes(feedback.NewNotes(""), channels{channelBins: true}))
	yes, no := touchOf(t, t.Name(), "true"), touchOf(t, t.Name(), "false")
	for i, run := range []struct {
		bins []probe.Touch
		news int
	}{{[]probe.Touch{yes}, 1}, {[]probe.Touch{yes}, 0}, {[]probe.Touch{yes, no}, 1}} {
		if got := newsOf(g, probe.Bins, run.bins...); got != run.news {
			t.Errorf("run %d: %d news, want %d", i, got, run.news)
		}
	}
}

// TestInfoIsNoNews has a sometimes that was never true.
func TestInfoIsNoNews(t *testing.T) {
	probe.Declare(probe.VerbSometimes, t.Name())
	g := newItems(newNotes(feedback.NewNotes(""), channels{channelBins: true}))
	if newsOf(g, probe.Bins, touchOf(t, t.Name(), "evaluated")) != 0 {
		t.Error("that a property was evaluated is news")
	}
}
