//go:build go1.27

package search

// A portfolio divides the cost of a campaign among several ways of doing the same
// thing. A part that recently brought more for its cost gets more. Each has a floor,
// so that one that brings nothing now is tried again later.
//
// It draws no lots: the next part is the one that lacks most of its share.
type portfolio struct {
	parts     []part
	ready     uint    // mask of the parts that were there to be picked last
	total     float64 // cost of all time
	threshold float64 // total when memory is halved next
	finds     float64 // recent ones
	dirty     int     // charges since the shares were computed
}

type part struct {
	name  string
	floor float64
	share float64
	owed  float64

	cost   float64 // recent
	credit float64 // recent

	execs uint64
	finds uint64
}

const (
	firstThreshold  = 1 << 16 // cost before the first halving
	thresholdGrowth = 1.25    // memory reaches back over a fixed part of the campaign
	recompute       = 64      // charges between two computations of the shares
	priorFinds      = 4       // finds that weigh as much as knowing nothing
)

func newPortfolio(parts []part) *portfolio {
	p := &portfolio{parts: parts, ready: 1<<len(parts) - 1, threshold: firstThreshold}
	p.divide()
	return p
}

// pick is the part in the mask that lacks most of its share. A part gets nothing
// later for the time in which it had nothing to do.
func (p *portfolio) pick(mask uint) int {
	p.ready = mask
	best := -1
	for i := range p.parts {
		if !p.isReady(i) {
			p.parts[i].owed = 0
		} else if best < 0 || p.parts[i].owed > p.parts[best].owed {
			best = i
		}
	}
	return best
}

func (p *portfolio) isReady(i int) bool { return p.ready&(1<<i) != 0 }

// share is part i's share of what the ready ones get.
func (p *portfolio) share(i int) float64 {
	var sum float64
	for j := range p.parts {
		if p.isReady(j) {
			sum += p.parts[j].share
		}
	}
	if !p.isReady(i) {
		return 0
	}
	return p.parts[i].share / sum
}

// charge books what part i has cost, what that was worth, and whether something was
// found. It reports whether memory was halved.
func (p *portfolio) charge(i int, cost, credit float64, found bool) (halved bool) {
	p.total += cost
	for j := range p.parts {
		p.parts[j].owed += p.share(j) * cost
	}
	b := &p.parts[i]
	b.owed -= cost
	b.cost += cost
	b.credit += credit
	b.execs++
	if found {
		b.finds++
		p.finds++
	}
	if halved = p.total >= p.threshold; halved {
		p.forget()
	}
	if p.dirty++; p.dirty >= recompute || halved {
		p.divide()
	}
	return halved
}

func (p *portfolio) forget() {
	p.threshold = p.total * thresholdGrowth
	p.finds /= 2
	for j := range p.parts {
		p.parts[j].cost /= 2
		p.parts[j].credit /= 2
	}
}

// divide computes the shares: the floors, and the rest by the square of the yield. A
// part with half the yield of another one gets a quarter of the rest. The fewer finds
// there are, the less the yields may differ.
func (p *portfolio) divide() {
	p.dirty = 0
	var cost, credit, floors, sum float64
	for i := range p.parts {
		cost += p.parts[i].cost
		credit += p.parts[i].credit
		floors += p.parts[i].floor
	}
	average := credit / (cost + 1)
	prior := (cost + 1) * priorFinds / (p.finds + 1)
	for i := range p.parts {
		b := &p.parts[i]
		yield := (b.credit + prior*average + 1e-12) / (b.cost + prior)
		b.share = yield * yield
		sum += b.share
	}
	for i := range p.parts {
		p.parts[i].share = p.parts[i].floor + (1-floors)*p.parts[i].share/sum
	}
}

// top is the part with the greatest share.
func (p *portfolio) top() int {
	best := 0
	for i := range p.parts {
		if p.parts[i].share > p.parts[best].share {
			best = i
		}
	}
	return best
}
