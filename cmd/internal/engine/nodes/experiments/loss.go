package experiments

import (
	"cmp"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes/causes"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds the write that a power cut of nodes has to lose. It lets the power cut lose one file at a time.

// A change is the latest write of a node to one file, or to one directory entry, before a power cut.
type change struct {
	wire.Point
	later []wire.Point // the calls of the node from then until the power cut
	sync  *wire.Point  // the first of them that would make the change durable, or nil

	// isSynced is set if that sync has probably ended. The trail does not show when a slow one does.
	isSynced bool

	isInherited bool // its process has ended without that sync, and without a loss
}

// changesBefore returns the changes of the node whose power cut is the mark at an index of the trail, the latest first.
func changesBefore(p *wire.Played, mark int) (all []change) {
	cut := p.Trail[mark]
	calls := ordered.Filter(p.Trail[:mark], func(c wire.Point) bool { return c.Machine == cut.Machine && (c.Number != 0 || isKill(c)) })
	for i, call := range slices.Backward(calls) {
		isRepeated := slices.ContainsFunc(all, func(c change) bool { return c.Name == call.Name && c.OfName == call.OfName })
		if call.Kind != "write" || call.Name == "" || isRepeated {
			continue
		}
		c := change{Point: call, later: calls[i+1:]}
		c.findSync(p, cut)
		all = append(all, c)
	}
	return all
}

func isKill(p wire.Point) bool { return p.Kind == wire.PointKilled }

// findSync looks for the sync of a change before the power cut. One that a kill may have interrupted does not count.
func (c *change) findSync(p *wire.Played, cut wire.Point) {
	for i, call := range c.later {
		c.isInherited = c.isInherited || isKill(call)
		// As on ext4, the sync of any file makes a directory entry durable.
		if call.Kind != "sync" || !c.OfName && call.Name != c.Name {
			continue
		}
		rest := c.later[i+1:]
		if len(rest) > 0 && isKill(rest[0]) {
			continue
		}
		c.sync = &c.later[i]
		c.isSynced = len(rest) > 0 || !slices.Equal(p.CallersOf(call), p.CallersOf(cut))
		return
	}
}

// rank orders the changes that are tried. Data comes before directory entries, because to lose a rename is also to lose
// the data of its file.
func (c change) rank() int {
	switch {
	case c.isSynced:
		return 2
	case c.OfName:
		return 1
	}
	return 0
}

// newName returns the name to which a file has probably been renamed, or "". The trail has only the new name of a
// rename.
func (c change) newName() string {
	names := causes.NamesOf(ordered.Filter(c.later, func(p wire.Point) bool { return p.OfName && p.Name != "" }))
	if len(names) == 0 {
		return ""
	}
	return names[max(0, slices.IndexFunc(names, func(name string) bool { return strings.Contains(c.Name, name) }))] // as in state.tmp
}

// loss returns the cause of a failure that needs the power cut of a step, and the variant that loses only what the
// cause names. The cause is nil if all writes are synced.
func (q *inquiry) loss(p *wire.Played, step int) (*experiment.Cause, experiment.Variant) {
	var changes []change
	for _, mark := range slices.Backward(cause.MarksOf(p, step)) {
		changes = append(changes, changesBefore(p, mark)...)
	}
	slices.SortStableFunc(changes, ordered.By(change.rank))
	c := &experiment.Cause{Kind: experiment.Loss, Step: step, Change: "with a kill in place of the power cut"}
	for _, lost := range changes {
		if only, fails := q.losing(step, lost, changes); fails {
			lost.describe(c, p)
			return c, only
		}
	}

	// The failure needs a torn write, or losses in several files.
	unsynced := slices.DeleteFunc(changes, func(c change) bool { return c.isSynced })
	switch len(unsynced) {
	case 0:
		return nil, experiment.Variant{}
	case 1:
		unsynced[0].describe(c, p)
	default:
		c.Sentence = "a power cut has to lose some of these changes, which are not synced; no file was found whose loss is enough"
		slices.SortStableFunc(unsynced, func(a, b change) int { return cmp.Or(cmp.Compare(a.At, b.At), a.Number-b.Number) })
		for _, lost := range unsynced {
			c.Places = append(c.Places, placeAt(p, lost.Point, "unsynced", callWords(lost.Point)))
		}
	}
	return c, q.Unchanged()
}

// losing returns a variant whose power cut loses only one of all changes, and reports whether that fails.
func (q *inquiry) losing(step int, c change, all []change) (only experiment.Variant, fails bool) {
	try := func(losing, file string) bool {
		only = experiment.Variant{Scenario: causes.LosingOnly(q.Scenario, losing, file, step)}
		return q.FailsOnce(only)
	}
	if c.OfName { // to lose a tail spares all directory entries
		fails = !try("tail", c.Name) && try("writes", c.Name)
		return only, fails
	}
	if try("writes", c.Name) || try("tail", c.Name) {
		return only, true
	}
	// The disk knows a file by its latest name. If the old one has nothing to lose although it is not synced, it is
	// gone.
	name := c.newName()
	if name == "" || c.isSynced || q.hasTail(step, c.Name) {
		return only, false
	}
	isNameDurable := slices.ContainsFunc(all, func(rename change) bool { return rename.OfName && rename.Name == name && rename.isSynced })
	fails = try("tail", name) || isNameDurable && try("writes", name)
	return only, fails
}

// hasTail reports whether a file in the directory of a node has data that the power cut of a step can lose.
func (q *inquiry) hasTail(step int, file string) bool {
	p, _ := q.Lab.Trail(q.Unchanged().Edited(step, func(s *scenario.Step) { s.Losing, s.LosingOf = "tail", file }).InLab())
	return slices.ContainsFunc(cause.MarksOf(p, step), func(mark int) bool {
		return mark+1 < len(p.Trail) && p.Trail[mark+1].Kind == wire.PointLost
	})
}

// describe words a cause that needs the loss of c.
func (c change) describe(to *experiment.Cause, p *wire.Played) {
	to.Places = []experiment.Place{placeAt(p, c.Point, "lost", callWords(c.Point))}
	switch {
	case c.isInherited && c.sync == nil:
		to.Sentence = fmt.Sprintf("a power cut of %s has to lose a change of %s from before its restart, which neither start has synced", c.Machine, c.Name)
	case c.sync != nil:
		to.Sentence = fmt.Sprintf("node %s has to lose power after it %s, and before it has synced that", c.Machine, callWords(c.Point))
		to.Places = append(to.Places, placeAt(p, *c.sync, "would sync", callWords(*c.sync)))
	case c.OfName:
		to.Sentence = fmt.Sprintf("a power cut of %s has to lose its change of the directory entry %s, which it has not synced", c.Machine, c.Name)
	default:
		to.Sentence = fmt.Sprintf("a power cut of %s has to lose what it has written to %s and not synced", c.Machine, c.Name)
	}
}
