package coverage

import (
	"slices"

	"github.com/ijongo/ijongo/internal/cover"
)

// OwnItem returns a copy of the item at an index with only the hits of this search, as of the latest report. More has
// further hits, by the number of their bin.
func (v *Coverage) OwnItem(index int, more map[uint32]uint64) *cover.Item {
	item, first := *v.profile.Items[index], v.firsts[index]
	item.Bins = slices.Clone(item.Bins)
	for k := range item.Bins {
		item.Bins[k].Hits += more[uint32(first+k)] - v.past.bins[first+k]
	}
	return &item
}

// OwnEdges is like OwnItem for all edges.
func (v *Coverage) OwnEdges() []*cover.Edge {
	edges := make([]*cover.Edge, len(v.profile.Edges))
	for k, e := range v.profile.Edges {
		edges[k] = new(*e)
		edges[k].Hits -= v.past.edges[k]
	}
	return edges
}
