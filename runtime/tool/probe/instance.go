//go:build go1.27

package probe

// sampleInstance counts what depends on the samples before: of the same
// instance, or of others. The group is locked.
func (g *Group) sampleInstance(by uint64, object any, events uint64, bins []int, bad binRef) binRef {
	if g.spec.By == "" {
		by, object = 0, nil
	}
	forgot, forgotInRun := g.live.forgot, g.live.forgotInRun
	i := g.live.find(by, object, g.mostInstances())
	if c := coverage; c != nil && g.live.forgot && !forgot {
		c.noteForgotten(g.instanced)
	}
	if g.live.forgotInRun && !forgotInRun {
		g.noteUnchecked()
	}
	words := g.live.of(i)
	for k := range g.trans {
		bad = g.trans[k].sample(words, bins, bad)
	}
	for k := range g.seqs {
		g.seqs[k].sample(words, events)
	}
	for k := range g.meetings {
		bad = g.meetings[k].sample(&g.live, i, bins, bad)
	}
	return bad
}
