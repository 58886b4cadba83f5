//go:build go1.27

package calls

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file has the arguments of the calls in a view.

// An argSort says where the values of a required argument come from in a view. Later sorts need more answers.
type argSort int

const (
	fixed      argSort = iota // the first value
	asLimit                   // a large number, since a server may choose which entries fit under a small one
	byName                    // the names that the run has used, and those in the answers
	byID                      // likewise
	byPosition                // the range of the counters in the answers
)

var limiting = vocabulary{"limit", "max", "maximum"}

const largeLimit = "100"

func (w *crawl) sortOf(m *op, a cluster.Arg) argSort {
	r, _ := w.referenceIn(a.Values[0]) // a text that is no reference has no pool
	switch _, err := strconv.Atoi(a.Values[0]); {
	case a.Optional:
		return fixed
	case r.pool != nil && !r.pool.counter:
		return byID
	case r.pool != nil, err == nil && counting.in(w.wordsOf(a.Name)):
		return byPosition
	case err == nil && limiting.in(w.wordsOf(a.Name)) && !slices.Contains(m.given, a.Name) && a.Check(largeLimit) == nil && !w.Wide:
		return asLimit
	case slices.Contains(a.Values, names[0]), err != nil && slices.Contains(m.given, a.Name):
		return byName
	}
	return fixed
}

func (w *crawl) lastSort(m *op) (last argSort) {
	for _, a := range m.args {
		last = max(last, w.sortOf(m, a))
	}
	return last
}

// findings are what answers offer as arguments.
type findings struct {
	names, ids  []string
	least, most int // of the counters, or 0
}

func (w *crawl) findingsIn(n *view.Node) *findings {
	f, names, ids := new(findings), view.Set{}, view.Set{}
	n.Walk(func(part *view.Node) {
		if part.Text == "" || part.Has(view.Zero|view.Failed|view.Silent) || w.Covers(part) {
			return
		}
		last := lastOf(w.wordsOf(view.PlainName(part.Field)))
		text, err := strconv.Unquote(part.Text)
		number, notNumber := strconv.Atoi(part.Text)
		switch {
		case opaque.has(last):
			ids[strings.Trim(part.Text, `"`)] = true
		case err == nil && (naming.has(last) || strings.HasSuffix(part.Field, "()[]")) && !slices.Contains(w.machines, text) && !strings.ContainsAny(text, "*>@"):
			names[text] = true
		case notNumber == nil && number > 0 && counting.has(last):
			if f.least == 0 || number < f.least {
				f.least = number
			}
			f.most = max(f.most, number)
		}
	})
	f.names, f.ids = names.Sorted(), ids.Sorted()
	return f
}

// numbers returns the range of the counters, or both ends of a long one.
func (f *findings) numbers() (all []string) {
	if f.least == 0 {
		return []string{"1"}
	}
	for n := f.least; len(all) < maxNumbers && n <= f.most && n > 0; n++ {
		if all = append(all, strconv.Itoa(n)); len(all) == maxNumbers/2 && n < f.most-maxNumbers/2 {
			n = f.most - maxNumbers/2
		}
	}
	return all
}

// valuesOf returns those that a view gives an argument of some sort.
func (w *crawl) valuesOf(m *op, a cluster.Arg, sort argSort, found *findings) (values []string) {
	switch {
	case sort == asLimit:
		return []string{largeLimit}
	case sort == byPosition:
		return found.numbers()
	case sort == byID:
		r, _ := w.referenceIn(a.Values[0]) // sortOf has found its pool
		values = union(w.identifiers[r.pool], found.ids...)
	case slices.Contains(m.given, a.Name): // those may be all that the harness allows, but a scenario may have others
		values = union(a.Values, w.usedGiven[givenKey(a)]...)
	default:
		values = union(union(names, found.names...), w.usedNames...)
	}
	var accepted []string
	for _, value := range values {
		if len(accepted) < maxNames && a.Check(value) == nil {
			accepted = append(accepted, value)
		}
	}
	return accepted
}

// A combination is the arguments of a call in a view, but for those that have their first value.
type combination []namedValue

type namedValue struct {
	name, value string
	sort        argSort
}

// combinations returns those with which a method is called. If there are too many, the last names are left out.
func (w *crawl) combinations(m *op, found *findings) []combination {
	all := []combination{nil}
	for _, a := range m.args {
		sort := w.sortOf(m, a)
		if sort == fixed {
			continue
		}
		values := w.valuesOf(m, a, sort, found)
		if sort == byName && len(all) > 1 { // a pair of names is mostly reached through a handle too
			values = w.valuesOf(m, a, sort, new(findings))
		}
		var longer []combination
		for _, c := range all {
			for i := 0; i < len(values) && len(longer) < maxCombinations; i++ {
				longer = append(longer, append(slices.Clip(c), namedValue{a.Name, values[i], sort}))
			}
		}
		all = longer
	}
	return all
}

func (c combination) lookup(name string) (string, bool) {
	for _, a := range c {
		if a.name == name {
			return a.value, true
		}
	}
	return "", false
}

func (c combination) namesObject() bool {
	return slices.ContainsFunc(c, func(a namedValue) bool { return a.sort != asLimit })
}

// describe returns a call as "Get(key=n0)". The kind of a handle is left out, as the call before names it.
func (c combination) describe(m *op) string {
	name, args := m.name, make([]string, len(c))
	if m.kind != nil {
		name = strings.TrimPrefix(name, m.kind.name+".")
	}
	for i, a := range c {
		value := a.value
		if text := strconv.Quote(value); text != `"`+value+`"` {
			value = text
		}
		args[i] = nameAfterDot(a.name) + "=" + value
	}
	return name + "(" + strings.Join(args, ", ") + ")"
}
