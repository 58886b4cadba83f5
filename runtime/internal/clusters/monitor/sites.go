//go:build go1.27

package monitor

import (
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// The machines know a site by its number alone. As a visit it has the name "site 4711", which no
// annotation has.
const sitePrefix = "site "

func appendSiteName(b []byte, site int) []byte {
	return strconv.AppendInt(append(b, sitePrefix...), int64(site), 10)
}

// SiteOf returns the site that the name of a visit stands for. It reports false for any other name.
func SiteOf(name string) (site int, ok bool) {
	site, err := strconv.Atoi(strings.TrimPrefix(name, sitePrefix))
	return site, err == nil && strings.HasPrefix(name, sitePrefix)
}

// SiteKey returns what stands for a site in a trigger.
func SiteKey(site int) uint64 {
	var name [16]byte
	return Key(string(appendSiteName(name[:0], site)))
}

// A SiteSet has a bit for each site.
type SiteSet [probe.MaxSites / 64]uint64

// Add reports whether the site is new.
func (s *SiteSet) Add(site int) bool {
	word, bit := &s[site/64], uint64(1)<<uint(site%64)
	absent := *word&bit == 0
	*word |= bit
	return absent
}

// Has reports whether a site is in the set.
func (s *SiteSet) Has(site int) bool { return s[site/64]>>uint(site%64)&1 != 0 }

// wantedSites are those that may claim the open step.
type wantedSites struct {
	some   bool
	wanted SiteSet
	passed SiteSet // the harness's own code has visited them
}

func (w *wantedSites) set(sites []int32) {
	if w.some {
		*w = wantedSites{}
	}
	w.some = len(sites) > 0
	for _, site := range sites {
		w.wanted.Add(int(site))
	}
}

// SeeSite lets a visit of a wanted site claim the open step, whose trigger is t.
//
// On the clients' machine only the goroutines of libraries can be delayed, and inLibrary reports whether
// the current one is such. After a visit by the harness's own code no other visit there can claim the
// step, because in the replay the trigger would come at the first.
func (m *Monitor) SeeSite(t *abi.Trigger, site int, at Moment, inLibrary func() bool) {
	w := &m.sites
	if !w.wanted.Has(site) || at.Clients && w.passed.Has(site) {
		return
	}
	if at.Clients && !inLibrary() {
		w.passed.Add(site)
		return
	}
	var name [16]byte
	seen := probe.NamedVisit{Name: string(appendSiteName(name[:0], site))}
	m.Claim(t, &abi.Visit{Name: Key(seen.Name)}, &seen, at)
}
