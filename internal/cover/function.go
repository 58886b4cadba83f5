package cover

import "github.com/ijongo/ijongo/runtime/tool/ordered"

// A Function is the edges of one function, or of all literals in it.
type Function struct {
	Package string
	Name    string // as in Edge.Func
	Pos     string // of its first edge
	Edges   int
	Covered int
}

// Functions groups edges by their functions, in the order of their first edges.
func Functions(all []*Edge) (list []Function) {
	key := func(e *Edge) [2]string {
		file, _, _ := SplitPos(e.Pos)
		return [2]string{file, e.Func} // init and literals may be in several files
	}
	for _, edges := range ordered.Groups(all, key) {
		first := edges[0]
		list = append(list, Function{first.Package, first.Func, first.Pos, len(edges), EdgeScore(edges).Covered})
	}
	return list
}
