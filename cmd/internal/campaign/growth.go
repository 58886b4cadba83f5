package campaign

import (
	"slices"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Growth says when the search of a library has reached an edge, a bin or a value that no search in its directory
// had reached. With a goal, only the bins and values of the goal count.
//
// Growth differs from a [Find], which is an input that the search keeps. The first random runs reach new code but are
// not kept, and a later input may be kept although it only takes a loop more often.
type Growth struct {
	Run       uint64        // the last run that has reached something new, or 0
	When      time.Duration // elapsed at that run
	What      string        `json:",omitempty"` // one thing that was new in that run
	Late      int           // the number of such runs in the last quarter of all runs
	RecordRun uint64        `json:",omitempty"` // the last run that has improved the record of an annotation such as max
}

// A growthLog collects the gains of all workers. A gain is what a run has reached for the first time in its worker,
// so another worker or an earlier search may have reached it before.
type growthLog struct {
	last  *Growth  // nil until a worker reports a gain; the workers of a cluster never do
	runs  []uint64 // each run that has reached something new
	edges map[uint32]bool
	bins  map[uint32]uint64 // the run that has first hit each bin
}

func newGrowthLog() growthLog {
	return growthLog{edges: map[uint32]bool{}, bins: map[uint32]uint64{}}
}

// receiveGain adds the gain of a worker to the profile, and notes whether it is new for the whole directory.
func (s *search) receiveGain(worker int, g *wire.Gain) {
	s.tally.ran(worker, g.Runs)
	run := s.tally.runs()
	log := &s.growth
	if log.last == nil {
		log.last = new(Growth)
	}
	news := slices.Concat(s.newBins(g.Bins, run), s.newEdges(g.Edges))
	// The annotations that have led to this run get credit in the report of -why, but only for new bins and edges.
	// If new values counted, every //ijon:set would seem useful for its own values.
	if len(news) > 0 {
		s.tally.credit(creditTo(s.desc, g.Causes, wire.Yield{Gained: 1}))
	}
	for _, r := range g.Readings {
		s.tally.noteRecord(&r)
		newValue, newRecord := s.cover.profile.AddReading(r)
		if newValue && s.aimsAt(r.Goal) {
			news = append(news, "a value of "+string(r.Verb)+" "+r.Name)
		}
		if newRecord && s.aimsAt(r.Goal) {
			log.last.RecordRun = run
		}
	}
	if len(news) > 0 {
		log.runs = append(log.runs, run)
		log.last.Run = run
		log.last.When = time.Since(s.tally.begin)
		log.last.What = news[0]
	}
}

// aimsAt reports whether the annotations of the given goal count. Without -goal, all annotations do.
func (s *search) aimsAt(goal string) bool { return s.Goal == "" || s.Goal == goal }

// newEdges records the edges that a worker has taken, and describes each edge that no earlier run had taken.
func (s *search) newEdges(edges []uint32) (news []string) {
	for _, n := range edges {
		known := s.growth.edges[n] || s.cover.past.edges[n] > 0
		s.growth.edges[n] = true
		if !known && s.Goal == "" {
			news = append(news, "an edge of "+s.Edges[n].Func)
		}
	}
	return news
}

// newBins is like newEdges for wanted bins.
func (s *search) newBins(bins []uint32, run uint64) (news []string) {
	for _, n := range bins {
		if _, seen := s.growth.bins[n]; seen {
			continue
		}
		s.growth.bins[n] = run
		known := s.cover.past.bins[n] > 0
		item := s.cover.owners[n]
		if !known && s.cover.bins[n].Kind == ijon.Wanted && s.aimsAt(item.Goal) {
			news = append(news, item.Kind+" "+item.FullLabel(s.cover.bins[n]))
		}
	}
	return news
}

// show adds the growth to a report.
func (l *growthLog) show(p *Progress) {
	if l.last == nil {
		return
	}
	p.Growth = new(*l.last)
	p.Growth.Late = inLastQuarter(l.runs, p.Runs)
	p.Edges = max(p.Edges, len(l.edges)) // a worker's own count lacks the edges of failing runs and of other workers
}

// inLastQuarter returns how many of the run numbers, which are sorted, are in the last quarter of all runs.
func inLastQuarter(runs []uint64, all uint64) int {
	early, _ := slices.BinarySearch(runs, firstLateRun(all))
	return len(runs) - early
}

// firstLateRun returns the number of the first run in the last quarter of all runs.
func firstLateRun(all uint64) uint64 { return all - all/4 + 1 }
