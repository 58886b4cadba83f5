package view

import (
	"fmt"
	"sort"
	"strings"
)

// A Difference is a place at which two views differ.
type Difference struct {
	Place   string   // "Stream(name=n0).Info().State.Msgs"
	Fields  []string // of the nodes on the way there, of which the last one differs
	Path    string   // of the node that differs
	Method  string   // of the last call on the way
	Was, Is string

	SentWas, SentIs string `json:"-"` // what calls have sent of Was and of Is

	About  bool // a call on the way names an object
	Data   bool // it is in what calls have sent, or in whether a named object exists, and so is no noise
	Around bool // it is between two texts, which have the same of what calls have sent
	Failed bool // only one of the views has an error there
	Silent bool // the second view has no answer there

	holder *Node // that differs: of the first view, unless that has nothing or zero there
	inBoth bool  // both views have the place
}

// Field returns the one that differs.
func (d *Difference) Field() string { return d.Fields[len(d.Fields)-1] }

// Group returns the method and the field, by which failures are told apart.
func (d *Difference) Group() string {
	switch field := d.Field(); {
	case d.Silent:
		return d.Method + " has no answer"
	case strings.HasPrefix(field, d.Method+"()"):
		return field
	default:
		return d.Method + "() " + field
	}
}

// Diff returns the places at which two views differ, but for those that a filter leaves out. Those that say
// most come first.
//
// Lists have no order. A call that only one view has is no difference: its arguments come from other
// answers, which differ too.
func Diff(a, b *Node, f *Filter) []Difference {
	d := differ{Filter: f}
	d.parts(a, b, Difference{})
	rank := func(d *Difference) int { return 4*oneIf(d.Silent) + 2*oneIf(d.Data) + oneIf(d.About) }
	sort.SliceStable(d.found, func(i, j int) bool { return rank(&d.found[i]) > rank(&d.found[j]) })
	return d.found
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

type differ struct {
	*Filter
	inNoise bool // a mask has a path on the way
	found   []Difference
}

// nodes compares two parts of what is at some place. One may be nil.
func (d *differ) nodes(a, b *Node, at Difference) {
	n := b
	if n == nil {
		n = a
	}
	at.Place = strings.TrimPrefix(at.Place+n.Key, ".")
	if d.Expired[at.Place] || n.Has(Call) && (a == nil || b == nil) && !n.Has(Silent) || d.hides(n) {
		return
	}
	if !d.inNoise && d.Covers(n) {
		d.inNoise = true
		defer func() { d.inNoise = false }()
	}
	if at.Fields = append(at.Fields[:len(at.Fields):len(at.Fields)], n.Field); n.Has(Call) {
		at.Method, at.About = strings.TrimSuffix(n.Field, "()"), at.About || n.Has(About)
	}
	switch {
	case a != nil && b != nil && a.Text == b.Text && !b.Has(Silent):
		d.parts(a, b, at)
	case a != nil && b != nil && (isClockNoise(a, b) || isClockNoise(b, a)) && a.Sent == b.Sent:
	default:
		at.Was, at.Is, at.Silent = a.show(0), b.show(0), b != nil && b.Has(Silent)
		at.SentWas, at.SentIs = a.sent(), b.sent()
		at.Path, at.Data = n.Path, n.Has(About) || at.SentWas != at.SentIs
		at.Failed = a != nil && b != nil && a.Has(Failed) != b.Has(Failed)
		at.Around = a.hasText() && b.hasText() && a.Sent == b.Sent
		at.inBoth = a != nil && b != nil
		at.holder = n
		if a != nil && !a.Has(Zero) {
			at.holder = a
		}
		if at.Data && !at.Around || at.Silent || !d.inNoise {
			d.found = append(d.found, at)
		}
	}
}

// isClockNoise reports whether a is a reading of a clock, and b another one or none. A deadline that is lost
// counts, but the time of a past event is seldom kept.
func isClockNoise(a, b *Node) bool {
	return a.Has(Clock) && (b.Has(Clock) || b.Has(Zero) && !a.Has(Deadline))
}

// parts compares the parts of two nodes that have the same key.
func (d *differ) parts(a, b *Node, at Difference) {
	if sameKeys(a.Parts, b.Parts) {
		before := len(d.found)
		for i := range a.Parts {
			d.nodes(a.Parts[i], b.Parts[i], at)
		}
		if len(d.found) == before || !sharesKeys(a.Parts) {
			return
		}
		d.found = d.found[:before] // they may be in another order
	}
	var keys []string
	ofA, ofB := map[string][]*Node{}, map[string][]*Node{}
	for _, side := range []struct {
		*Node
		of map[string][]*Node
	}{{a, ofA}, {b, ofB}} {
		for _, part := range side.Parts {
			if ofA[part.Key] == nil && ofB[part.Key] == nil {
				keys = append(keys, part.Key)
			}
			side.of[part.Key] = append(side.of[part.Key], part)
		}
	}
	for _, key := range keys {
		d.elements(ofA[key], ofB[key], at)
	}
}

func sameKeys(a, b []*Node) bool {
	for i := 0; len(a) == len(b) && i < len(a); i++ {
		if a[i].Key != b[i].Key {
			return false
		}
	}
	return len(a) == len(b)
}

func sharesKeys(parts []*Node) bool {
	seen := Set{}
	for _, part := range parts {
		seen[part.Key] = true
	}
	return len(seen) < len(parts)
}

// elements compares nodes that all have one key. It pairs those that are equal, and then the others in order.
func (d *differ) elements(as, bs []*Node, at Difference) {
	if len(as) > 1 || len(bs) > 1 {
		as, bs = d.unequal(as, bs, at)
	}
	for i := 0; i < len(as) || i < len(bs); i++ {
		var a, b *Node
		if i < len(as) {
			a = as[i]
		}
		if i < len(bs) {
			b = bs[i]
		}
		d.nodes(a, b, at)
	}
}

// unequal returns the nodes of two lists for which the other list has no equal one.
func (d *differ) unequal(as, bs []*Node, at Difference) (restOfA, restOfB []*Node) {
	restOfB = bs
next:
	for _, a := range as {
		for i, b := range restOfB {
			trial := differ{Filter: d.Filter, inNoise: d.inNoise}
			if trial.nodes(a, b, at); len(trial.found) == 0 {
				restOfB = append(restOfB[:i:i], restOfB[i+1:]...)
				continue next
			}
		}
		restOfA = append(restOfA, a)
	}
	return restOfA, restOfB
}

// shownGroups bounds the methods and fields that a failure lists.
const shownGroups = 6

// Format writes differences like a diff, after the captions of the two views. It shows one place for each
// method and field.
func Format(before, after string, all []Difference) string {
	var firsts []Difference
	count := map[string]int{}
	for _, d := range all {
		if count[d.Group()]++; count[d.Group()] == 1 {
			firsts = append(firsts, d)
		}
	}
	lines := []string{"--- " + before, "+++ " + after}
	for i, d := range firsts {
		if i == shownGroups {
			lines = append(lines, fmt.Sprintf("(further fields that differ: %d)", len(firsts)-i))
			break
		}
		place := d.Place
		if n := count[d.Group()]; n > 1 {
			place += fmt.Sprintf(" (the first of %d such places)", n)
		}
		lines = append(lines, place, "- "+d.Was, "+ "+d.Is)
	}
	return strings.Join(lines, "\n")
}
