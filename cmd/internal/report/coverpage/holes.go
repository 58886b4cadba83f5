package coverpage

// A holeSet has the holes of one item.
type holeSet struct {
	*item
	Clusters []*cluster
}

// Lines returns roughly how many lines of text the holes take.
func (s *holeSet) Lines() int {
	n := 1
	for _, c := range s.Clusters {
		if n++; c.Open {
			n += len(c.Holes)
		}
	}
	return n
}

// A cluster is a wide hole of a cross, see [cover.Item.Holes]. The holes that have
// nothing in common are a cluster with an empty Label.
type cluster struct {
	Label string
	Holes []gap
	Open  bool // unfolded at first
}

// A gap is a hole, and the bin from which to start.
type gap struct {
	*bin
	Hole  string // its label
	Near  *bin   // nil if no bin was hit
	Least uint64 // hits that cover it
}

// holeSets returns the holes of all items, those of rare items last.
func holeSets(items []*item) []*holeSet {
	var sets, rare []*holeSet
	for _, i := range items {
		if i.Uncovered() == 0 {
			continue
		}
		set := &holeSet{i, clustersOf(i)}
		if i.Rare {
			rare = append(rare, set)
		} else {
			sets = append(sets, set)
		}
	}
	return append(sets, rare...)
}

// How many holes of an item are shown one by one without a click. If there are
// more, the page lists the clusters.
const loose = 24

func clustersOf(i *item) []*cluster {
	var all []*cluster
	rest := &cluster{}
	for _, h := range i.Holes() {
		if len(h.Bins) == 1 {
			rest.add(i, h.Bins)
			continue
		}
		c := &cluster{Label: h.Label, Open: i.Uncovered() <= loose}
		c.add(i, h.Bins)
		all = append(all, c)
	}
	if len(rest.Holes) > 0 {
		rest.Open = len(rest.Holes) <= loose
		all = append(all, rest)
	}
	return all
}

func (c *cluster) add(i *item, bins []int) {
	for _, k := range bins {
		g := gap{bin: i.Rows[k], Hole: i.HoleLabel(&i.Bins[k]), Least: i.Least()}
		if near := i.From(k); near != nil {
			g.Near = i.Lookup[near]
		}
		c.Holes = append(c.Holes, g)
	}
}
