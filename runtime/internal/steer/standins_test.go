package steer

import (
	"reflect"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
)

func searchWithSites(sites []ijon.Site, standIns int) *Search {
	c := searchOf(newLock(1, true), 1, false).Config
	c.Sites, c.StandIns = sites, standIns
	return New(newLock(1, true), c)
}

func chosen(s *Search) []int32 { return s.wants.heard[:s.wants.numHeard] }

// TestStandIns has a server with 1000 functions that run at each start, 1000 hot ones, 1000 dead
// ones, and three that faults lead to.
func TestStandIns(t *testing.T) {
	const election, snapshot, repair = 3000, 3001, 3002
	s, counts := searchWithSites(make([]ijon.Site, 3003), 3003), make([]uint8, 3003)
	for run := 1; run <= 1100; run++ {
		for f := 0; f < 1000; f++ {
			counts[f], counts[1000+f] = uint8(3+run%3), 255
		}
		counts[election], counts[snapshot], counts[repair] = uint8(1+run%2), uint8(run%4/3), uint8(run%200/199)
		before := len(chosen(s))
		s.NoteSites(counts)
		now := chosen(s)[before:]
		if want := []int32{snapshot, election, 0, 1000, 1}; run == 4 && !reflect.DeepEqual(now[:5], want) {
			t.Errorf("the first choice begins with %v, want %v", now[:5], want)
		}
		if run == 256 && now[0] != repair {
			t.Errorf("after 256 runs it chooses %v, want %d first", now, repair)
		}
	}
	if s.AdoptSite(2000); len(chosen(s)) != 100 {
		t.Errorf("%d functions are chosen, want 100", len(chosen(s)))
	}
}

func TestSymptoms(t *testing.T) {
	const usualLog, usualError, statement, errorPath, itsLog, otherError, dead = 0, 1, 2, 3, 4, 5, 6
	sites := []ijon.Site{
		usualLog: {Kind: ijon.SiteLog}, usualError: {Kind: ijon.SiteError}, statement: {Kind: ijon.SiteLock},
		errorPath: {Kind: ijon.SiteError}, itsLog: {Kind: ijon.SiteLog}, otherError: {Kind: ijon.SiteError}, dead: {Kind: ijon.SiteLog},
	}
	s := searchWithSites(sites, 0)
	if !s.NeedsBaseline() {
		t.Error("no baseline is needed")
	}
	if s.NoteBaseline([]uint8{usualLog: 1, usualError: 9, dead: 0}); s.NeedsBaseline() {
		t.Error("a second baseline is needed")
	}
	for run := 0; run < 100; run++ {
		s.NoteSites([]uint8{usualLog: 2, usualError: 1, statement: 1, errorPath: uint8(run % 2), itsLog: uint8(run % 2), otherError: 3, dead: 0})
	}
	if want := []int32{itsLog, otherError}; !reflect.DeepEqual(chosen(s), want) {
		t.Errorf("chosen: %v, want %v", chosen(s), want)
	}
	c := s.Config
	if c.Goal = true; New(newLock(1, true), c).NeedsBaseline() {
		t.Error("a search with a goal has other states than the goal's")
	}
}
