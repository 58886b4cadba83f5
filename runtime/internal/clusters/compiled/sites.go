//go:build go1.27

package compiled

import (
	"strings"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A SiteRange is the sites from one number up to another. The zero value is empty.
type SiteRange struct{ From, To int }

// Has reports whether a site is in the range.
func (r SiteRange) Has(site int) bool { return r.From <= site && site < r.To }

// SitesOf returns the sites that a state stands for: several if its statement has no ordinal.
func SitesOf(s scenario.State) SiteRange {
	indexSites.Do(func() { siteIndex = indexOf(probe.Sites()) })
	switch {
	case s.Kind == scenario.Func:
		return siteIndex[place{s.Name, s.Value}]
	case s.Kind == scenario.Annotation && s.Value == "" && strings.HasPrefix(s.Name, probe.FuncPrefix): // stored scenarios have that
		return siteIndex[place{function: s.Name[len(probe.FuncPrefix):]}]
	}
	return SiteRange{}
}

// A place is how a scenario names sites.
type place struct{ function, after string }

var (
	indexSites sync.Once
	siteIndex  map[place]SiteRange
)

func indexOf(sites []probe.Site) map[place]SiteRange {
	index := make(map[place]SiteRange, len(sites))
	add := func(p place, site int) {
		switch r, known := index[p]; {
		case !known:
			index[p] = SiteRange{site, site + 1}
		case r.To == site:
			index[p] = SiteRange{r.From, site + 1}
		}
	}
	for i, s := range sites {
		add(place{s.Func, s.After}, i)
	}
	for i, s := range sites { // second: what a scenario has asked the build for by this very text comes first
		if text, n := scenario.SplitStatement(s.After); n > 0 {
			if r := index[place{s.Func, text}]; r.To == 0 || sites[r.From].After != text {
				add(place{s.Func, text}, i)
			}
		}
	}
	return index
}
