package coverage

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A growthLog collects the gains of all workers. A gain is what a run has reached for the first time in its worker,
// so another worker or an earlier search may have reached it before.
type growthLog struct {
	last  *progress.Growth // nil until a worker reports a gain; the workers of a cluster never do
	runs  []uint64         // each run that has reached something new
	edges map[uint32]bool
	bins  map[uint32]uint64 // the run that has first hit each bin
}

func newGrowthLog() growthLog {
	return growthLog{edges: map[uint32]bool{}, bins: map[uint32]uint64{}}
}

// ReceiveGain adds the gain of a worker to the profile, given the number of its run among all and the elapsed time. It
// reports whether the run has reached a bin or an edge that is new for the whole directory.
func (v *Coverage) ReceiveGain(g *wire.Gain, run uint64, elapsed time.Duration) (hasNewCode bool) {
	log := &v.growth
	if log.last == nil {
		log.last = new(progress.Growth)
	}
	news := slices.Concat(v.newBins(g.Bins, run), v.newEdges(g.Edges))
	hasNewCode = len(news) > 0
	for _, r := range g.Readings {
		newValue, newRecord := v.profile.AddReading(r)
		if newValue && v.aimsAt(r.Goal) {
			news = append(news, "a value of "+string(r.Verb)+" "+r.Name)
		}
		if newRecord && v.aimsAt(r.Goal) {
			log.last.RecordRun = run
		}
	}
	if len(news) > 0 {
		log.runs = append(log.runs, run)
		log.last.Run = run
		log.last.When = elapsed
		log.last.What = news[0]
	}
	return hasNewCode
}

// aimsAt reports whether the annotations of the given goal count. Without -goal, all annotations do.
func (v *Coverage) aimsAt(goal string) bool { return v.goal == "" || v.goal == goal }

// newEdges records the edges that a worker has taken, and describes each edge that no earlier run had taken.
func (v *Coverage) newEdges(edges []uint32) (news []string) {
	for _, n := range edges {
		known := v.growth.edges[n] || v.past.edges[n] > 0
		v.growth.edges[n] = true
		if !known && v.goal == "" {
			news = append(news, "an edge of "+v.profile.Edges[n].Func)
		}
	}
	return news
}

// newBins is like newEdges for wanted bins.
func (v *Coverage) newBins(bins []uint32, run uint64) (news []string) {
	for _, n := range bins {
		if _, seen := v.growth.bins[n]; seen {
			continue
		}
		v.growth.bins[n] = run
		known := v.past.bins[n] > 0
		item := v.owners[n]
		if !known && v.bins[n].Kind == probe.Wanted && v.aimsAt(item.Goal) {
			news = append(news, item.Kind+" "+item.FullLabel(v.bins[n]))
		}
	}
	return news
}

// show adds the growth to a report.
func (l *growthLog) show(p *progress.Progress) {
	if l.last == nil {
		return
	}
	p.Growth = new(*l.last)
	p.Growth.Late = progress.InLastQuarter(l.runs, p.Runs)
	p.Edges = max(p.Edges, len(l.edges)) // a worker's own count lacks the edges of failing runs and of other workers
}

// lateBins returns the bins that no earlier search had hit, and that this search has first hit in the last quarter of
// its runs. The workers of a cluster do not report that run, so the last quarter of all searches' time counts instead.
func (v *Coverage) lateBins(runs uint64) map[*cover.Bin]bool {
	late := map[*cover.Bin]bool{}
	for n, b := range v.bins {
		switch {
		case v.past.bins[n] > 0: // not new, although b.When is recent if the code has changed
		case v.growth.last != nil:
			late[b] = v.growth.bins[uint32(n)] >= progress.FirstLateRun(runs)
		default:
			late[b] = b.When > v.profile.Time*3/4
		}
	}
	return late
}
