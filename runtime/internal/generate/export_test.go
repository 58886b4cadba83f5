//go:build go1.26

package generate

// Learnt returns what the generator knows of an operation: whether it changes state, whether it removes its
// object, and the operations of its recipe. The cluster has no settings.
func (g *Generator) Learnt(name string) (changes, removes bool, recipe []string) {
	o := g.variants[""].named[name]
	for _, c := range o.recipe.calls {
		recipe = append(recipe, c.name)
	}
	return g.changes(o.method), o.removes(), recipe
}
