//go:build go1.27

package calls

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// A pattern selects methods, parameters or fields by the end of their names.
type pattern struct {
	text     string
	elements []string
	values   []string // of Client.Values
	literal  bool     // it has no wildcard
	matched  bool
}

// patterns are those of one field of a Client, the most specific first.
type patterns struct {
	field string
	list  []*pattern
}

// add adds the patterns in a line.
func (ps *patterns) add(line string, values []string) error {
	if strings.TrimSpace(line) == "" {
		return fmt.Errorf("%s has an empty pattern (name a method, a parameter or a field)", ps.field)
	}
	for text := range strings.FieldsSeq(line) {
		p := &pattern{text: text, elements: strings.Split(text, "."), values: values, literal: !strings.ContainsAny(text, `*?[\`)}
		for _, e := range p.elements {
			if _, err := path.Match(e, ""); err != nil || e == "" {
				return fmt.Errorf("%s: malformed pattern %q (write names with dots between them, and * for any letters)", ps.field, text)
			}
		}
		ps.list = append(ps.list, p)
	}
	slices.SortStableFunc(ps.list, func(a, b *pattern) int { return cmp.Compare(b.specificity(), a.specificity()) })
	return nil
}

func (p *pattern) specificity() int { return len(p.text) - 2*strings.Count(p.text, "*") }

// match returns the first pattern that matches one of the names of something, or nil.
func (ps *patterns) match(names ...string) (first *pattern) {
	for _, p := range ps.list {
		for _, name := range names {
			if p.matches(name) {
				if p.matched = true; first == nil {
					first = p
				}
			}
		}
	}
	return first
}

func (p *pattern) matches(name string) bool {
	for i := len(p.elements) - 1; i >= 0; i-- {
		dot := strings.LastIndexByte(name, '.')
		if name == "" || !p.matchesElement(i, name[dot+1:]) {
			return false
		}
		name = name[:max(dot, 0)]
	}
	return true
}

func (p *pattern) matchesElement(i int, element string) bool {
	if p.literal {
		return p.elements[i] == element
	}
	ok, _ := path.Match(p.elements[i], element) // add has checked it
	return ok
}

// unmatched returns an error for a pattern that has matched none of some names.
func (ps *patterns) unmatched(names func() []string) error {
	for _, p := range ps.list {
		if p.matched {
			continue
		}
		var ends []string
		for _, name := range names() {
			// The pattern may be a name that it does not apply to, which is no hint.
			if elements := strings.Split(name, "."); len(elements) >= len(p.elements) && !p.matches(name) {
				ends = append(ends, strings.Join(elements[len(elements)-len(p.elements):], "."))
			}
		}
		return fmt.Errorf("%s: %q matches nothing (%sname a method, a parameter or a field that is not skipped otherwise)",
			ps.field, p.text, spell.Hint(p.text, ends))
	}
	return nil
}
