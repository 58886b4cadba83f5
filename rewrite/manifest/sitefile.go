package manifest

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// SitesFile has the sites of a copy. They are not in the manifest, whose hash says whether stored
// coverage is of the same program.
const SitesFile = "ijongo-sites"

// HasSites reports whether the copy in dir has sites for all of some states, as [Config.Places] takes them.
func HasSites(dir string, states []scenario.State) (bool, error) {
	text, err := os.ReadFile(filepath.Join(dir, SitesFile))
	if err != nil && !os.IsNotExist(err) {
		return false, err
	}
	sites := probe.DecodeSites(string(text))
	return !slices.ContainsFunc(states, func(s scenario.State) bool { return !HasSite(sites, s) }), nil
}

func HasSite(sites []probe.Site, s scenario.State) bool {
	return slices.ContainsFunc(sites, func(site probe.Site) bool {
		if site.Func != s.Name {
			return false
		}
		text, _ := scenario.SplitStatement(site.After)
		return site.After == s.Value || text == s.Value
	})
}
