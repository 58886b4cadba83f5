package report

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/rewrite/manifest"
)

// crossingLines names what nodes have used of their common process, each variable or function once. The variables of
// which each node has its own value come last, because they seldom explain a failure.
func crossingLines(ran []manifest.Cause) []string {
	var named, shared, own []string
	for _, c := range ran {
		mayReadClock := c.Kind == manifest.ByClock && !c.Certain // the real one, which is years from that of a node
		if !c.Crossing && !mayReadClock || slices.Contains(named, c.What) {
			continue
		}
		named = append(named, c.What)
		if c.Own {
			own = append(own, fmt.Sprintf("%s: not shared: %s (%s)", c.Pos, c.What, c.Advice()))
		} else {
			shared = append(shared, fmt.Sprintf("%s: not simulated: %s (%s)", c.Pos, c.What, c.Advice()))
		}
	}
	return slices.Concat(fewLines(shared, "not simulated"), fewLines(own, "not shared"))
}

// isDoubtful reports whether a failure of nodes may well come from the process that they share: it needs no step,
// or does not repeat.
func isDoubtful(f *folder.Failure) bool {
	s := f.Parsed
	return s != nil && engineOf(f).RunsInWorker() && (len(s.Steps) == 0 || f.Flaky())
}

// addDoubts lists the crossings that have run, if they may explain a failure.
func (o *Search) addDoubts(d *doc.Document, f *folder.Failure) {
	if !isDoubtful(f) {
		return
	}
	why := "it needs no step"
	if f.Flaky() {
		why = "it does not always repeat"
	}
	lines := crossingLines(o.latest)
	if len(lines) == 0 {
		d.Field("doubt", "%s; unless the library fails so by itself, look for a package variable, goroutine, file or socket that nodes or runs share", why)
		return
	}
	d.Field("doubt", "%s; first rule out these places, which nodes have used in this search:", why)
	for _, line := range lines {
		d.Field("", "%s", line)
	}
}
