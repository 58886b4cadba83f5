package shrinker

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file has the cuts of [shrinker.thin].

const leavingOut = "leaving out steps"

// cuts returns all cuts for the best scenario.
func (t *thinner) cuts() (all []*cut) {
	for size := 1; size < len(t.pieces); size *= 2 {
		all = append(all, t.sweep(size, t.triggersInUse))
		if size >= 4 { // the next two disturb the rest of the run less, which matters in a long span
			all = append(all, t.sweep(size, t.cuesOf), t.sweep(size, t.waitFor))
		}
	}
	once := func() float64 { return 1 }
	kinds := 0 // that have had their turn
	return append(all,
		&cut{doing: leavingOut, hope: once, try: func() { kinds++; t.dropKind(kinds) }},
		&cut{doing: shorteningWaits, hope: once, try: t.shortenSomeWaits},
		&cut{doing: "trying the last steps alone", hope: func() float64 { return float64(t.steps()) / 30 }, try: t.keepEnd},
		&cut{doing: "seeking a shorter run", hope: t.hopeOfRedraw, try: t.redraw},
	)
}

// cutEnd finds by bisection how many of the first pieces a failure needs, if it comes after the steps. They run as
// they did before, so no other cut is as likely to work.
func (t *thinner) cutEnd() {
	t.Lab.Doing = leavingOut
	t.pieces = split(t.parts())
	acted := t.Best.Played.Acted
	if len(acted) == 0 || t.Best.Played.Lasted <= acted[len(acted)-1] {
		return
	}
	for least, most := 0, len(t.pieces); least < most; most = min(most, len(t.pieces)) {
		middle := (least + most) / 2
		if t.tryPieces(t.Best.Scenario, t.pieces[:middle]) {
			most = middle
		} else {
			least = middle + 1
		}
	}
}

// sweep returns a cut that replaces one span of pieces after the other by what rest returns for it. It begins at the
// end, because a cut changes only the run after it.
func (t *thinner) sweep(size int, rest func(from, to int) []part) *cut {
	behind := 0 // the number of pieces after the next span
	hope := func() float64 {
		if size > len(t.pieces)*2/3 {
			return 0
		}
		return math.Cbrt(float64(size)) / 2
	}
	try := func() {
		if behind >= len(t.pieces) {
			behind = t.IntN(size)
		}
		to := len(t.pieces) - behind
		from := max(to-size, 0)
		if t.tryPieces(t.Best.Scenario, slices.Concat(t.pieces[:from], rest(from, to), t.pieces[to:])) {
			behind = max(len(t.pieces)-from, 0)
		} else {
			behind += size
		}
	}
	return &cut{doing: leavingOut, hope: hope, try: try}
}

// triggersInUse returns the trigger of a span that gives "it" its meaning in later pieces. A span of one piece has
// none, so that such a trigger can go too.
func (t *thinner) triggersInUse(from, to int) (kept []part) {
	for _, p := range t.pieces[from:to] {
		usesTrigger := func(later part) bool { return later.trigger == p.When && edit.UsesIt(later.Action) }
		if to-from > 1 && p.hasTrigger() && slices.ContainsFunc(t.pieces[to:], usesTrigger) {
			kept = append(kept, p.withoutAction())
		}
	}
	return kept
}

// cuesOf returns the waits and the triggers of a span.
func (t *thinner) cuesOf(from, to int) (cues []part) {
	for _, p := range t.pieces[from:to] {
		if p.hasTrigger() || p.Step.IsWait() {
			cues = append(cues, p.withoutAction())
		}
	}
	return cues
}

// waitFor returns one wait for the time that a span has taken, and its triggers in use.
func (t *thinner) waitFor(from, to int) []part {
	var took time.Duration
	for _, p := range t.pieces[from:to] {
		took += p.took
	}
	triggers := t.triggersInUse(from, to)
	for _, p := range triggers {
		took -= p.took
	}
	if took == 0 {
		return triggers
	}
	return append([]part{waitPart(took)}, triggers...)
}

// dropKind tries to do without the nth kind of action, counting round.
func (t *thinner) dropKind(n int) {
	if kinds := kindsOf(t.pieces); len(kinds) > 0 {
		t.tryPieces(t.Best.Scenario, kinds[n%len(kinds)].removedFrom(t.pieces))
	}
}

// shortenSomeWaits shortens the long waits of a random span.
func (t *thinner) shortenSomeWaits() {
	pieces := slices.Clone(t.pieces)
	size := 1 + t.IntN(len(pieces))
	from := t.IntN(len(pieces) - size + 1)
	for i := from; i < from+size; i++ {
		pieces[i].At = t.shorterWait(pieces[i].At)
	}
	t.tryPieces(t.Best.Scenario, pieces)
}

// keepEnd tries the last few pieces after a calm start. They may well be all that the failure needs, even if nothing
// before them can go with this seed. Other nodes may then have their roles, so the triggers accept any node.
func (t *thinner) keepEnd() {
	const (
		fewest, most = 3, 90 // pieces
		longestCalm  = 4     // timeouts
	)
	limit := max(min(len(t.pieces)*3/5, most), fewest)
	size := int(fewest * math.Pow(float64(limit)/fewest, t.Float64()))
	from := len(t.pieces) - size
	pieces := slices.Concat(t.triggersInUse(0, from), t.pieces[from:])
	onAnyNode(pieces)
	timeout := t.Best.Played.NodesTimeout.Truncate(time.Millisecond)
	if first := slices.IndexFunc(pieces, part.hasTrigger); first >= 0 {
		pieces[first].took += longestCalm * timeout
	}
	if calm := time.Duration(t.IntN(longestCalm)) * timeout; calm > 0 {
		pieces = slices.Insert(pieces, 0, waitPart(calm))
	}
	if t.oneIn(2) {
		t.exchangeNodes(pieces)
	}
	header := edit.Prefix(t.Best.Scenario, 0)
	header.Seed = t.seed()
	t.isNew = t.tryPieces(header, pieces)
}

// onAnyNode lets the triggers of some parts come on any node.
func onAnyNode(parts []part) {
	wider := map[*scenario.Trigger]*scenario.Trigger{}
	for i := range parts {
		p := &parts[i]
		if p.hasTrigger() {
			anywhere := *p.When
			anywhere.On = scenario.Target{}
			wider[p.When] = &anywhere
			p.When = &anywhere
		}
		if trigger, isKept := wider[p.trigger]; isKept {
			p.trigger = trigger
		}
	}
}
