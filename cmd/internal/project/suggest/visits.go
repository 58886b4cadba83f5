package suggest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Trial is what a cluster has done that was built with the [Sidecar] of some suggestions.
type Trial struct {
	Manifest *manifest.Manifest // of the build
	Sidecar  string             // the base name of the file
	Steady   []wire.Record      // the census of a run without faults, after its startup
	Visited  map[string]bool    // the states of all runs, by name
}

// Why a suggestion is dropped.
const (
	Unvisited = "no run has visited it"
	Rising    = "it rises with time"
	Surplus   = "others rank higher"
)

// Drop sets Dropped in the suggestions that cannot steer a search, and in all but n of the others.
// Steps of recovery and rare branches need no visit: it takes a search to reach them. But in a dependency
// some suggestion needs one, or the servers may not use that module at all.
func (t *Trial) Drop(list []Suggestion, n int) error {
	states, err := t.states()
	if err != nil {
		return err
	}
	_, first := layout(list)
	names, visited, used := make([][]string, len(list)), make([]bool, len(list)), map[string]bool{}
	for i, s := range list {
		for k := range s.lines() {
			names[i] = append(names[i], states[first[i]+k]...)
		}
		visited[i] = slices.ContainsFunc(names[i], func(name string) bool { return t.Visited[name] })
		used[s.Module] = used[s.Module] || visited[i]
	}
	for i := range list {
		switch s := &list[i]; {
		case s.class == ofState && !visited[i], s.Dependency && !used[s.Module]:
			s.Dropped = Unvisited
		case strings.HasPrefix(s.Directives[0], "max ") && slices.ContainsFunc(names[i], t.rises):
			s.Dropped = Rising
		case n == 0:
			s.Dropped = Surplus
		default:
			n--
		}
	}
	return nil
}

// states returns the names that the lines of the sidecar have in a census.
func (t *Trial) states() (map[int][]string, error) {
	position := regexp.MustCompile(`(?:^|/)` + regexp.QuoteMeta(t.Sidecar) + `:(\d+):\d+$`)
	byLine := map[int][]string{}
	add := func(pos, name string) {
		if m := position.FindStringSubmatch(pos); m != nil {
			line, _ := strconv.Atoi(m[1]) // digits
			byLine[line] = append(byLine[line], name)
		}
	}
	for _, a := range t.Manifest.Annotations {
		for _, pos := range a.Pos {
			add(pos, a.StateName())
		}
	}
	for _, g := range t.Manifest.Groups {
		items, err := g.GroupSpec.Items()
		if err != nil {
			return nil, err
		}
		for _, item := range items {
			add(item.Pos, item.Title())
		}
	}
	return byLine, nil
}

// rises reports whether a maximum, such as a tick count or a timestamp, goes on setting records on a
// machine where nothing happens. A search would take each longer run for progress.
func (t *Trial) rises(name string) bool {
	first := map[string]wire.Record{} // by machine
	for _, r := range t.Steady {
		if r.Name != name || r.Kind != wire.Visited && r.Kind != wire.Changed {
			continue
		}
		if f, ok := first[r.Machine]; !ok {
			first[r.Machine] = r
		} else if r.Text != f.Text && r.At-f.At >= time.Second {
			return true
		}
	}
	return false
}
