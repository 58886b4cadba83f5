package view

// FirstCut returns a part of a view that was too large to be read in full, and that no mask names. Otherwise it returns
// nil. A comparison cannot see a loss in such a part.
func (f *Filter) FirstCut(n *Node) *Node {
	if n == nil || f.Covers(n) {
		return nil
	}
	if n.Has(Cut) {
		return n
	}
	for _, part := range n.Parts {
		if cut := f.FirstCut(part); cut != nil {
			return cut
		}
	}
	return nil
}
