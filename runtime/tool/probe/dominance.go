//go:build go1.27

package probe

import "slices"

// A dominance says when one attempt that waits for a stage makes another needless: the first passes that stage and each
// later one whenever the other does, and is ended only when the other is. For
//
//	applies(before) on n ~> applies(after) on n if after <= before
//
// that is so if both have the same n, and the first has the higher before. Whole terms such as before-1 are compared,
// and not the values in them, since a term may wrap around.
type dominance struct {
	same          [MaxKept]bool // the kept values that have to be equal
	higher, lower []Term        // these read only what is kept
}

// A preference says which value of a term takes an attempt further. True is higher than false.
type preference int

const (
	prefersLower preference = iota - 1
	prefersSame
	prefersHigher
)

// dominanceAt returns the dominance of a stage, given that of the next one.
func dominanceAt(s *Stage, next *dominance) (d dominance) {
	d.addConditions(s, prefersHigher)
	for i := range s.Unless {
		d.addConditions(&s.Unless[i], prefersLower)
	}
	for i, kept := range s.Keep {
		if next.same[i] {
			d.add(kept, prefersSame)
		}
	}
	for _, t := range next.higher {
		d.add(beforeKeeping(t, s.Keep), prefersHigher)
	}
	for _, t := range next.lower {
		d.add(beforeKeeping(t, s.Keep), prefersLower)
	}
	return d
}

// beforeKeeping returns a term of the next stage as one of the stage that keeps some terms for it.
func beforeKeeping(t Term, keep []Term) Term {
	if t.Op == TermKept {
		return keep[t.N]
	}
	t.Args = slices.Clone(t.Args)
	for i, arg := range t.Args {
		t.Args[i] = beforeKeeping(arg, keep)
	}
	return t
}

func (d *dominance) addConditions(s *Stage, prefers preference) {
	for _, part := range slices.Concat(s.Where, s.Parts) {
		d.add(part.Term, prefers)
	}
}

// add demands that the dominating attempt has the preferred value of a term, whatever the passage is.
func (d *dominance) add(t Term, prefers preference) {
	switch {
	case !t.has(TermKept):
	case prefers == prefersHigher && !t.readsPassage():
		d.higher = append(d.higher, t)
	case prefers == prefersLower && !t.readsPassage():
		d.lower = append(d.lower, t)
	case t.Op == TermKept:
		d.same[t.N] = true
	case t.Op == TermNot:
		d.add(t.Args[0], -prefers)
	case t.Op == TermLess || t.Op == TermAtMost:
		d.add(t.Args[0], -prefers)
		d.add(t.Args[1], prefers)
	case t.Type == TypeBool && (t.Op == TermAnd || t.Op == TermOr):
		d.add(t.Args[0], prefers)
		d.add(t.Args[1], prefers)
	default:
		for _, arg := range t.Args {
			d.add(arg, prefersSame)
		}
	}
}

// dominates reports whether the attempt a makes b needless.
func (d *dominance) dominates(a, b *attempt) bool {
	for i, isSame := range d.same {
		if isSame && a.kept[i] != b.kept[i] {
			return false
		}
	}
	return allAtMost(d.higher, b, a) && allAtMost(d.lower, a, b)
}

// allAtMost reports whether no term is higher for the attempt a than for b.
func allAtMost(terms []Term, a, b *attempt) bool {
	for i := range terms {
		switch t := &terms[i]; {
		case t.Type.IsFloat():
			isAtMost := t.float(nil, &a.kept) <= t.float(nil, &b.kept) // which is false for a NaN
			if !isAtMost {
				return false
			}
		case t.integer(nil, &a.kept).compare(t.integer(nil, &b.kept)) > 0:
			return false
		}
	}
	return true
}

// A standing says whether an attempt has been compared with the others.
type standing uint8

const (
	uncompared standing = iota
	needed
	needless
)

// prune removes the attempts that others dominate. It leaves those of the current moment alone, because the rest of their
// event treats them differently.
func (d *dominance) prune(attempts []attempt, moment int32) []attempt {
	if len(d.higher)+len(d.lower) == 0 {
		return attempts
	}
	for i := range attempts {
		a := &attempts[i]
		if a.standing != uncompared || a.renewed == moment {
			continue
		}
		standing := needed
		for k := 0; k < len(attempts) && standing == needed; k++ {
			switch other := &attempts[k]; {
			case other.standing != needed || other.renewed == moment:
			case d.dominates(other, a):
				standing = needless
			case d.dominates(a, other):
				other.standing = needless
			}
		}
		a.standing = standing
	}
	return slices.DeleteFunc(attempts, func(a attempt) bool { return a.standing == needless })
}
