package report

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
)

// DescribeAim says at how many places a search with -changed or -aim is aimed.
func DescribeAim(t *target.Target, aim fuzzing.Aim) {
	if aim.Places > 0 {
		t.Logf("aimed at %s", plural.Of(aim.Places, "place"))
	} else if aim.Wanted {
		t.Logf("nothing to aim at: no function of an instrumented package has changed since %s (-instrument adds packages)", t.Info.Changed)
	}
}

// Differences says where the old code would have decided otherwise, whether or not a check has
// failed, and which of the places no run has come to.
func (o *Search) Differences(r *campaign.Result) (lines []string, err error) {
	if o.Aim.Places == 0 {
		return nil, nil
	}
	dir := filepath.Join(o.Target.Dir, o.Target.Campaign)
	p, err := cover.Read(filepath.Join(dir, cover.FileName))
	if err != nil {
		return nil, err
	}
	missed := o.Aim.Missed(r.Why)
	for _, i := range p.Items {
		if !i.Difference() || slices.Contains(missed, i.Pos) {
			continue
		}
		line := fmt.Sprintf("%s: no difference in %s", i.Pos, plural.Of(p.Runs, "run"))
		if b := i.Bins[0]; b.Hits > 0 {
			line = fmt.Sprintf("%s: %s: %s in %s; the shortest: %s", i.Pos, i.Name, plural.Of(b.Hits, "time"), plural.Of(p.Runs, "run"), o.Again([]string{dir}, b.First))
		}
		lines = append(lines, line)
	}
	if len(missed) == 0 && r.Why != nil {
		lines = append(lines, fmt.Sprintf("%d of %s reached", o.Aim.Places, plural.Of(o.Aim.Places, "place")))
	}
	return append(lines, notReached(missed, r.Runs)...), nil
}

// notReached has a line for each file, of places that are sorted:
//
//	raft.go:99:2: not reached in 2000 runs; other such lines: 100, 269-274
func notReached(places []string, runs uint64) (lines []string) {
	for len(places) > 0 {
		first := places[0]
		file, line, _ := cover.SplitPos(first)
		var more []int
		for ; len(places) > 0; places = places[1:] {
			other, n, _ := cover.SplitPos(places[0])
			if other != file {
				break
			}
			if n != line {
				more = append(more, n)
			}
		}
		text := fmt.Sprintf("%s: not reached in %s", first, plural.Of(runs, "run"))
		if len(more) > 0 {
			text += "; other such lines: " + ranges(slices.Compact(more))
		}
		lines = append(lines, text)
	}
	return lines
}

// ranges writes rising numbers as 3, 5-7.
func ranges(numbers []int) string {
	var list []string
	for len(numbers) > 0 {
		last := 0
		for last+1 < len(numbers) && numbers[last+1] == numbers[last]+1 {
			last++
		}
		text := fmt.Sprint(numbers[0])
		if last > 0 {
			text += fmt.Sprint("-", numbers[last])
		}
		list, numbers = append(list, text), numbers[last+1:]
	}
	return strings.Join(list, ", ")
}
