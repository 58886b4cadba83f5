package report

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/rewrite"
)

// crossingLines names what nodes have used of their common process, each variable or function once.
func crossingLines(ran []rewrite.Cause) (lines []string) {
	var named []string
	for _, c := range ran {
		mayReadClock := c.Kind == rewrite.ByClock && !c.Certain // the real one, which is years from that of a node
		if (c.Crossing || mayReadClock) && !slices.Contains(named, c.What) {
			named = append(named, c.What)
			lines = append(lines, fmt.Sprintf("%s: not simulated: %s (%s)", c.Pos, c.What, c.Advice()))
		}
	}
	return fewLines(lines, "not simulated")
}

// isDoubtful reports whether a failure of nodes may well come from the process that they share: it needs no step,
// or does not repeat.
func isDoubtful(f *campaign.Failure) bool {
	s := f.Parsed()
	return s != nil && !hasServers(f) && (len(s.Steps) == 0 || f.Flaky())
}

// addDoubts lists the crossings that have run, if they may explain a failure.
func (o *Search) addDoubts(d *doc.Document, f *campaign.Failure) {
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
	d.Field("doubt", "%s; first rule out what nodes and runs share:", why)
	for _, line := range lines {
		d.Field("", "%s", line)
	}
}
