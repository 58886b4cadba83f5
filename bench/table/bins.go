package table

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/trial"
)

// A bin is rare if the base needs more than rare events to hit it, in the median.
// The numbers of bins are compared after countAt CPU-seconds, or at the end.
const (
	rare    = 2_000_000
	countAt = 20
)

// bins are those that the campaigns of one arm have hit, and when.
type bins struct {
	campaigns []*trial.Campaign
	first     []map[string]trial.Cost // of each campaign, by bin
	any       map[string]bool         // hit by at least one
}

func (r *Report) bins(arm string) *bins {
	var list []*trial.Campaign
	for _, name := range r.subjects(trial.States) {
		list = append(list, r.of(trial.States, name, arm)...)
	}
	return newBins(list)
}

func newBins(campaigns []*trial.Campaign) *bins {
	b := &bins{campaigns: campaigns, any: map[string]bool{}}
	for _, c := range b.campaigns {
		first := make(map[string]trial.Cost, len(c.Hits))
		for _, h := range c.Hits {
			first[h.Bin] = h.Cost
			b.any[h.Bin] = true
		}
		b.first = append(b.first, first)
	}
	return b
}

// halves are the bins of the campaigns with even and odd seeds.
func (b *bins) halves() [2]*bins {
	h := halves(b.campaigns)
	return [2]*bins{newBins(h[0]), newBins(h[1])}
}

// costs is what each campaign spent until it hit a bin.
func (b *bins) costs(bin string, u unit) (list []stat.Cost) {
	for i, c := range b.campaigns {
		if at, ok := b.first[i][bin]; ok {
			list = append(list, stat.Cost{Value: u.of(at)})
		} else {
			list = append(list, stat.Cost{Value: u.of(c.Cost), Censored: true})
		}
	}
	return list
}

// Bins is the chapter on rare bins.
func (r *Report) Bins() Chapter {
	c := Chapter{Summaries: r.sumsOfBins()}
	c.Text = r.binTable(c.Summaries)
	for _, s := range c.Summaries {
		c.Lines = append(c.Lines, r.line(s, fmt.Sprintf("%d rare bins", s.Items)))
	}
	return c
}

// sumsOfBins has a summary for each arm with campaigns.
func (r *Report) sumsOfBins() (list []Summary) {
	base := r.bins(r.Base)
	for _, arm := range r.Arms {
		mine := r.bins(arm)
		if len(mine.campaigns) == 0 {
			continue
		}
		s := Summary{Measure: trial.States, Of: "rare bins", Arm: arm}
		if arm != r.Base && len(base.campaigns) > 0 {
			c := compareBins(base, mine)
			s.Items = c.count()
			s.Events, s.CPU = c.ratio(inEvents), c.ratio(inCPU)
		}
		list = append(list, s)
	}
	return list
}

// A comparison is the base, an arm, and the rare bins by which they are compared.
// In each half of the seeds these are the bins that are rare in the other half of
// the base, and that either has hit in this half. [Report.pairs] says why. They belong to
// items of which the arm has hit some bin: an arm with a goal is compared by its own.
type comparison struct {
	base, mine [2]*bins
	rare       [2][]string
}

func compareBins(base, mine *bins) *comparison {
	c := &comparison{base: base.halves(), mine: mine.halves()}
	own := map[string]bool{}
	for name := range mine.any {
		own[itemOf(name)] = true
	}
	for i := range c.rare {
		either := maps.Clone(c.base[i].any)
		maps.Copy(either, c.mine[i].any)
		for _, name := range slices.Sorted(maps.Keys(either)) {
			if !own[itemOf(name)] {
				continue
			}
			if m := stat.Median(c.base[1-i].costs(name, inEvents)); m.Censored || m.Value > rare {
				c.rare[i] = append(c.rare[i], name)
			}
		}
	}
	return c
}

// itemOf is the item in the name of a bin, such as cross cluster.election.
func itemOf(bin string) string {
	if words := strings.SplitN(bin, " ", 3); len(words) == 3 {
		return words[0] + " " + words[1]
	}
	return ""
}

// count is the number of bins that are compared.
func (c *comparison) count() int {
	all := map[string]bool{}
	for _, names := range c.rare {
		for _, name := range names {
			all[name] = true
		}
	}
	return len(all)
}

func (c *comparison) ratio(u unit) *stat.Interval { return interval(stat.Bootstrap(c.estimate(u))) }

// estimate is the geometric mean, over all bins, of the base's mean cost of a hit
// divided by that of the arm. A campaign is drawn with all its hits.
func (c *comparison) estimate(u unit) func(stat.Pick) float64 {
	var halves []stat.Contest
	for i, names := range c.rare {
		half := stat.Contest{Base: len(c.base[i].campaigns), Arm: len(c.mine[i].campaigns)}
		for _, name := range names {
			half.Finds = append(half.Finds, [2][]stat.Cost{c.base[i].costs(name, u), c.mine[i].costs(name, u)})
		}
		halves = append(halves, half)
	}
	return stat.Speedup(halves, stat.PerFind)
}

// binTable has the ratios, and how many bins were hit by which time.
func (r *Report) binTable(list []Summary) string {
	base := r.bins(r.Base)
	limit := min(countAt, cpuOf(base.campaigns))
	goal := math.Floor(countOf(base, limit))
	var b strings.Builder
	fmt.Fprintf(&b, "### Rare bins\n\nBins of the groups cluster and member for which half of the campaigns of %s need more than %s events in the median, or\n"+
		"which they do not hit. The arms are compared on the other half, by the bins that either has hit there. Cost of %s divided by\n"+
		"that of the arm, geometric mean. %s events per campaign.\n\n", r.Base, whole(min(rare, r.Budget)), r.Base, whole(r.Budget))
	head(&b, "arm", "rare bins", "in events", "in CPU", "bins at "+number(limit)+" CPU-s", fmt.Sprintf("CPU-s to %.0f bins", goal),
		"all bins", "hit by "+r.Base+" alone", "never hit by "+r.Base)
	for _, s := range list {
		mine := r.bins(s.Arm)
		row(&b, s.Arm, fmt.Sprint(s.Items), ratio(s.Events), ratio(s.CPU), fmt.Sprint(countOf(mine, limit)), inCPU.cost(timeTo(mine, int(goal))),
			fmt.Sprint(len(mine.any)), fmt.Sprint(missing(base.any, mine.any)), fmt.Sprint(missing(mine.any, base.any)))
	}
	return b.String()
}

// cpuOf is the CPU time that every campaign had.
func cpuOf(campaigns []*trial.Campaign) float64 {
	least := math.Inf(1)
	for _, c := range campaigns {
		least = min(least, c.CPU)
	}
	return least
}

// countOf is the median number of bins that were hit by a time.
func countOf(b *bins, cpu float64) float64 {
	return median(b.campaigns, func(c *trial.Campaign) (n float64) {
		for _, h := range c.Hits {
			if h.CPU <= cpu {
				n++
			}
		}
		return n
	})
}

// timeTo is the median time until a number of bins were hit.
func timeTo(b *bins, count int) stat.Cost {
	var times []stat.Cost
	for _, c := range b.campaigns {
		t := stat.Cost{Value: c.CPU, Censored: true}
		if count > 0 && count <= len(c.Hits) {
			t = stat.Cost{Value: c.Hits[count-1].CPU} // in the order of time
		}
		times = append(times, t)
	}
	return stat.Median(times)
}

// missing counts what is in a and not in b.
func missing(a, b map[string]bool) (n int) {
	for name := range a {
		if !b[name] {
			n++
		}
	}
	return n
}
