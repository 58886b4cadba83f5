package view

// Flags follows the bools of named objects through the views of a run. One that is false for some object in every
// view waits for a call that sets it, such as Archive. So it is data, although no argument has its value.
type Flags struct {
	paths map[string]string // by place; "" once it has been true
}

// Note takes a view, and returns the paths of the bools that have never been true at some place.
func (f *Flags) Note(view *Node) []string {
	if f.paths == nil {
		f.paths = map[string]string{}
	}
	f.note(view, "", false)
	unset := Set{}
	for _, path := range f.paths {
		unset[path] = true
	}
	delete(unset, "")
	return unset.Sorted()
}

func (f *Flags) note(n *Node, place string, about bool) {
	place, about = place+n.Key, about || n.Has(About|Keyed)
	switch _, known := f.paths[place]; {
	case about && n.Text == "true":
		f.paths[place] = ""
	case about && n.Text == "false" && !known:
		f.paths[place] = n.Path
	}
	for _, part := range n.Parts {
		f.note(part, place, about)
	}
}
