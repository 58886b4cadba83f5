package steer

import (
	"sort"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Some sites are states that nobody has written. All runs count the visits of all sites, and the
// search chooses the rarest of two sorts. The machines report only the chosen.

// A chooser makes sites of one sort states, more of them as runs go by: later ones are for
// those that few runs reach.
type chooser struct {
	eligible func(t *siteTable, site int) bool
	quotas   map[int]int // how many are chosen after so many runs
	most     int
	chosen   int
}

func newChoosers() []chooser {
	return []chooser{
		{eligible: (*siteTable).standsIn, quotas: map[int]int{4: 40, 16: 60, 64: 80, 256: 90, 1024: 100}, most: 100},
		{eligible: (*siteTable).isSymptom, quotas: map[int]int{24: 12, 48: 20, 96: 28, 192: 36, 384: 44, 768: 52, 1536: 60, 3072: 64}, most: 64},
	}
}

// standsIn reports whether a site is the entry of a function in a program without annotations.
func (t *siteTable) standsIn(site int) bool { return site < t.standIns }

// isSymptom reports whether a site is a log call or an error path that a run without faults does not reach.
func (t *siteTable) isSymptom(site int) bool {
	s := &t.sites[site]
	return t.symptoms && !s.usual && mayBeSymptom(s.Kind)
}

func mayBeSymptom(k ijon.SiteKind) bool { return k == ijon.SiteLog || k == ijon.SiteError }

// NeedsBaseline reports whether the search waits for [Search.NoteBaseline].
func (s *Search) NeedsBaseline() bool {
	for i := 0; i < len(s.sites.sites) && s.sites.symptoms && !s.sites.hasBaseline; i++ {
		if mayBeSymptom(s.sites.sites[i].Kind) {
			return true
		}
	}
	return false
}

// NoteBaseline takes how often a run without faults has visited each site.
func (s *Search) NoteBaseline(counts []uint8) {
	s.sites.hasBaseline = true
	for i, n := range counts {
		s.sites.sites[i].usual = n > 0
	}
}

// chooseSites is called after each run.
func (s *Search) chooseSites() {
	t := s.sites
	t.runs++
	for i := range t.choosers {
		c := &t.choosers[i]
		if quota := c.quotas[t.runs]; c.chosen < quota {
			for _, site := range t.ranking(c) {
				if c.chosen < quota {
					s.choose(c, site)
				}
			}
		}
	}
}

// ranking returns the eligible sites that were visited and are not chosen, the rarest first. Those
// with the history of an earlier one come last: they are probably on the same path.
func (t *siteTable) ranking(c *chooser) []int {
	var visited, first, alike []int
	seen := map[uint64]bool{}
	for i := range t.sites {
		if s := &t.sites[i]; s.chosen {
			seen[s.history] = true
		} else if s.visits > 0 && c.eligible(t, i) && (t.hasBaseline || !mayBeSymptom(s.Kind)) {
			visited = append(visited, i)
		}
	}
	sort.SliceStable(visited, func(i, j int) bool {
		a, b := &t.sites[visited[i]], &t.sites[visited[j]]
		return a.visits < b.visits || a.visits == b.visits && a.Kind == ijon.SiteLog && b.Kind != a.Kind // a message is the better name
	})
	for _, i := range visited {
		if s := &t.sites[i]; !seen[s.history] {
			first, seen[s.history] = append(first, i), true
		} else if !mayBeSymptom(s.Kind) {
			alike = append(alike, i)
		}
	}
	return append(first, alike...)
}

func (s *Search) choose(c *chooser, site int) {
	if r := &s.sites.sites[site]; !r.chosen && c.chosen < c.most {
		r.chosen = true
		c.chosen++
		s.wants.heard[s.wants.numHeard] = int32(site)
		s.wants.numHeard++
		s.Learn([]Topic{{Name: siteName(site), Weight: 1, Site: &r.Site}})
	}
}

// AdoptSite makes a site a state if it may be one: another search has a prefix that ends there.
func (s *Search) AdoptSite(site int) {
	for i := range s.sites.choosers {
		if c := &s.sites.choosers[i]; c.eligible(s.sites, site) {
			s.choose(c, site)
		}
	}
}

// topicAt returns the topic of the site that a state names, or nil.
func (a *archive) topicAt(s scenario.State) *topic {
	for _, t := range a.topics {
		if t.Site != nil && t.Site.Func == s.Name && t.Site.After == s.Value {
			return t
		}
	}
	return nil
}
