package main

import (
	"cmp"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

// aimFlag is the flag -aim.
func aimFlag(fs *flag.FlagSet, functions *list) {
	fs.Var(functions, "aim", "aim at a `FUNCTION` as if all of it had changed; named as in a stack trace, such as example.com/kv.(*Store).Apply; may be repeated")
}

// aims says at how many places a search with -changed or -aim is aimed. There has to be one. It also
// returns the annotations there, most of which nobody has written.
func (t *target) aims(m *rewrite.Manifest) (n int, list []string, err error) {
	if t.info.Changed == "" && len(t.info.Aims) == 0 {
		return 0, nil, nil
	}
	places := map[string]bool{}
	for _, a := range m.Annotations {
		if a.Goal == ijon.ChangeGoal {
			list = append(list, string(a.Verb)+" "+a.Name)
			for _, pos := range a.Pos {
				places[pos] = true
			}
		}
	}
	if len(places) == 0 {
		return 0, nil, fmt.Errorf("ijongo fuzz: -changed %s: no function of an instrumented package has changed since (name an older revision, or the package with -instrument)", t.info.Changed)
	}
	t.logf("aimed at %s", plural.Of(len(places), "place"))
	return len(places), list, nil
}

// mostMissed is how many places are listed that no run has come to.
const mostMissed = 10

// differences says where the old code would have decided otherwise, whether or not a check has
// failed, and which of the places no run has come to.
func (o *reporter) differences(r *campaign.Result) (lines []string, err error) {
	if o.places == 0 {
		return nil, nil
	}
	dir := filepath.Join(o.target.dir, o.target.as)
	p, err := cover.Read(filepath.Join(dir, cover.FileName))
	if err != nil {
		return nil, err
	}
	missed := o.missed(r.Why)
	for _, i := range p.Items {
		if !i.Difference() || slices.Contains(missed, i.Pos) {
			continue
		}
		line := fmt.Sprintf("%s: no difference in %s", i.Pos, plural.Of(p.Runs, "run"))
		if b := i.Bins[0]; b.Hits > 0 {
			line = fmt.Sprintf("%s: %s: %s in %s; the shortest: %s", i.Pos, i.Name, plural.Of(b.Hits, "time"), plural.Of(p.Runs, "run"), again([]string{dir}, b.First))
		}
		lines = append(lines, line)
	}
	for _, pos := range missed[:min(len(missed), mostMissed)] {
		lines = append(lines, fmt.Sprintf("%s: not reached in %s", pos, plural.Of(r.Runs, "run")))
	}
	if more := len(missed) - mostMissed; more > 0 {
		lines = append(lines, fmt.Sprintf("%d more of %d places: not reached", more, o.places))
	}
	return lines, nil
}

// missed returns the places at which the search was aimed and that no run has come to.
func (o *reporter) missed(why *campaign.Why) (list []string) {
	if why == nil { // AFL++ does not say
		return nil
	}
	for _, y := range why.Yields {
		if slices.Contains(o.added, y.Title()) && !y.Reached() && !slices.Contains(list, y.Pos) {
			list = append(list, y.Pos)
		}
	}
	slices.SortFunc(list, func(a, b string) int {
		file, line, column := cover.SplitPos(a)
		other, n, c := cover.SplitPos(b)
		return cmp.Or(strings.Compare(file, other), line-n, column-c)
	})
	return list
}
