package cover

import "github.com/ijongo/ijongo/runtime/tool/probe"

// A Score says how much is covered.
type Score struct {
	Wanted  int // wanted bins
	Covered int // of these
	Rare    int // of those that are not covered, the ones of rare items
	Vacuous int // items that were never evaluated

	mean, demand, weight float64 // sums over the items with wanted bins
}

// Add adds an item to the score.
func (s *Score) Add(i *Item) {
	wanted, covered := 0, 0
	for k := range i.Bins {
		if b := &i.Bins[k]; b.Kind == probe.Wanted {
			wanted++
			if i.Covered(b) {
				covered++
			}
		}
	}
	s.Wanted += wanted
	s.Covered += covered
	if i.Vacuous() {
		s.Vacuous++
	}
	if i.Rare {
		s.Rare += wanted - covered
	}
	if wanted == 0 {
		return
	}
	w := float64(i.Factor())
	part := w * float64(covered) / float64(wanted)
	s.mean += part
	if i.Rare {
		part = w
	}
	s.demand += part
	s.weight += w
}

// Percent returns the weighted mean of the items' percentages. It is 100 only if
// every wanted bin is covered, and 0 if there is none: then nothing was measured.
func (s *Score) Percent() float64 { return s.percent(s.Covered, s.mean) }

// Demand returns the percentage that -fail-under compares: rare items count as
// covered.
func (s *Score) Demand() float64 { return s.percent(s.Covered+s.Rare, s.demand) }

// percent returns the percentage for so many bins, whose items have a weighted sum of shares.
func (s *Score) percent(bins int, sum float64) float64 {
	switch {
	case s.Wanted == 0:
		return 0
	case bins == s.Wanted:
		return 100 // whatever the rounding of the sum
	}
	return 100 * sum / s.weight
}

// Holes returns how many wanted bins are not covered.
func (s *Score) Holes() int { return s.Wanted - s.Covered }

// ScoreOf returns the score of these items.
func ScoreOf(items []*Item) (s Score) {
	for _, i := range items {
		s.Add(i)
	}
	return s
}

// Score returns the score of all items.
func (p *Profile) Score() Score { return ScoreOf(p.Items) }

// EdgeScore returns the score of these edges. Each counts as a wanted bin, which
// is covered if the edge was taken.
func EdgeScore(edges []*Edge) (s Score) {
	for _, e := range edges {
		s.Wanted++
		if e.Hits > 0 {
			s.Covered++
		}
	}
	s.weight = float64(s.Wanted)
	s.mean, s.demand = float64(s.Covered), float64(s.Covered)
	return s
}
