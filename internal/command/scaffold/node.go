package scaffold

import (
	_ "embed"
	"go/types"
	"slices"
	"text/template"
)

//go:embed node.go.tmpl
var nodeText string

var nodeTemplate = template.Must(template.New("node").Parse(nodeText))

// takenByNode lists the identifiers that the template uses. The library must be imported under a different name.
var takenByNode = []string{"testing", "time", "nodes", "node", "message", "start", "init", "env", "from", "c", "f", "m", "n", "r"}

// harness returns the source of a harness with a node to fill in.
func (l *Library) harness(nodes int) (string, error) {
	name := l.pkg.Name
	if slices.Contains(takenByNode, name) || types.Universe.Lookup(name) != nil {
		name += "pkg"
	}
	r := guessReplica(l.pkg.Types)
	spec := importSpec{name, l.pkg.PkgPath}
	if r.Type == "" || r.Generic {
		spec.name = "_" // the harness has no use for the name yet
	}
	return goSource(nodeTemplate, map[string]any{
		"Path": l.pkg.PkgPath, "Import": spec, "Name": name, "Replica": r, "Nodes": nodes, "Background": l.Background,
	})
}

// A replica is a type of a library that may be one participant of its protocol.
type replica struct {
	Type        string
	Constructor string // or ""
	Generic     bool

	score int
}

// guessReplica returns the exported struct with the most exported methods, or the zero replica. Methods count
// threefold if the struct has a constructor, since generated messages have many methods too.
func guessReplica(p *types.Package) (best replica) {
	for _, obj := range objectsOf[*types.TypeName](p) {
		t, ok := obj.Type().(*types.Named)
		if !ok || t.Obj() != obj {
			continue
		}
		if _, ok := t.Underlying().(*types.Struct); !ok {
			continue
		}
		r := replica{Type: obj.Name(), Constructor: constructorOf(t), Generic: t.TypeParams().Len() > 0}
		for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
			if method.Obj().Exported() && method.Obj().Pkg() == p {
				r.score++
			}
		}
		if r.Constructor != "" {
			r.score *= 3
		}
		if r.score > best.score {
			best = r
		}
	}
	return best
}

// constructorOf returns the first exported function of t's package whose first result is t or *t, or "".
func constructorOf(t *types.Named) string {
	for _, f := range objectsOf[*types.Func](t.Obj().Pkg()) {
		if f.Signature().Results().Len() == 0 {
			continue
		}
		result := f.Signature().Results().At(0).Type()
		if pointer, ok := result.(*types.Pointer); ok {
			result = pointer.Elem()
		}
		if named, ok := result.(*types.Named); ok && named.Obj() == t.Obj() {
			return f.Name()
		}
	}
	return ""
}
