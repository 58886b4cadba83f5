//go:build go1.27

package secret

import (
	"cmp"
	"slices"
	"strings"
)

const (
	// shortest is the length below which a part would match unrelated numbers and words.
	shortest = 6

	// shortestFragment is how many bytes of a longer part are enough to recognize it.
	shortestFragment = 8
)

// A Hider finds secrets in texts, whatever the case of their letters. A nil Hider finds none. After the last secret
// has been added, it is safe for concurrent use.
type Hider struct {
	isPublic func(text string) bool

	anchors map[gram][]anchor
	mayHave [1 << filterBits]bool // by the slots of those grams; it spares most positions of a text the map
}

// A pattern is a form of a part of a variable.
type pattern struct {
	form
	part  part
	name  string // of the variable
	least int    // the length of the shortest match
}

// An anchor is a place in a pattern. Every match that is long enough contains one.
type anchor struct {
	*pattern
	at int
}

// A gram is the last few bytes of a text, in lower case. It has as many as the shortest part.
type gram uint64

const filterBits = 16

func (g gram) then(c byte) gram { return (g<<8 | gram(lower(c))) & (1<<(8*shortest) - 1) }

func (g gram) slot() uint64 { return uint64(g) * 0x9e3779b97f4a7c15 >> (64 - filterBits) }

func lower(c byte) byte {
	if 'A' <= c && c <= 'Z' {
		return c + 'a' - 'A'
	}
	return c
}

// NewHider returns a Hider without secrets. It never hides a text for which isPublic reports true; see [Public].
func NewHider(isPublic func(text string) bool) *Hider {
	return &Hider{isPublic: isPublic, anchors: map[gram][]anchor{}}
}

// Add makes the value of a variable a secret, with all its parts.
func (h *Hider) Add(name, value string) { h.add(name, partsOf(name, value)) }

// AddCredentials is like [Hider.Add], but only for what is evidently a password, a token or a key.
func (h *Hider) AddCredentials(name, value string) {
	h.add(name, slices.DeleteFunc(partsOf(name, value), func(p part) bool { return p.kind != credential }))
}

func (h *Hider) add(name string, parts []part) {
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(b.kind, a.kind) })
	seen := map[string]bool{}
	for _, p := range parts {
		if len(p.text) < shortest || seen[p.text] {
			continue
		}
		for _, f := range p.forms() {
			if len(f.text) >= shortest && !seen[f.text] {
				seen[f.text] = true
				h.index(&pattern{form: f, part: p, name: name, least: leastMatch(p, f)})
			}
		}
	}
}

// leastMatch returns how much of a form has to match.
func leastMatch(p part, f form) int {
	if p.kind == whole {
		return len(f.text)
	}
	return min(len(f.text), max(shortestFragment, len(f.text)*shortestFragment/len(p.text)))
}

func (h *Hider) index(p *pattern) {
	for at := 0; at+shortest <= len(p.text); at += p.least - shortest + 1 {
		var g gram
		for i := range shortest {
			g = g.then(p.text[at+i])
		}
		h.anchors[g] = append(h.anchors[g], anchor{p, at})
		h.mayHave[g.slot()] = true
	}
}

// A match is where a text has a pattern, or a fragment of it.
type match struct {
	*pattern
	start, end int
}

// extend returns the longest match around an anchor that a text has at start.
func (a anchor) extend(text string, start int) match {
	m, shift := match{a.pattern, start, start}, a.at-start
	isEqual := func(i int) bool {
		return 0 <= i && i < len(text) && 0 <= i+shift && i+shift < len(a.text) && lower(text[i]) == lower(a.text[i+shift])
	}
	for isEqual(m.start - 1) {
		m.start--
	}
	for isEqual(m.end) {
		m.end++
	}
	return m
}

// widen adds the characters around a match that belong to the same encoded text.
func (m match) widen(text string) match {
	if m.alphabet != "" {
		m.start = len(strings.TrimRight(text[:m.start], m.alphabet))
		m.end = len(text) - len(strings.TrimLeft(text[m.end:], m.alphabet))
	}
	return m
}

// isSecret reports whether a text that matches a pattern has to be hidden.
func (h *Hider) isSecret(p *pattern, found string) bool {
	isSmallFragment := 2*len(found) <= len(p.text)
	if isSmallFragment && !p.isEncoded && isOrdinary(found) {
		return false
	}
	return !h.isPublic(p.part.text) && !h.isPublic(found)
}

// find returns the secrets in a text, in order, and the longest first. They may overlap.
func (h *Hider) find(text string) (matches []match) {
	if h == nil || len(h.anchors) == 0 {
		return nil
	}
	var g gram
	var examined map[*pattern]int // the end of the latest match, whose other anchors need no look
	for i := range len(text) {
		if g = g.then(text[i]); !h.mayHave[g.slot()] || i+1 < shortest {
			continue
		}
		for _, a := range h.anchors[g] {
			if i < examined[a.pattern] {
				continue
			}
			m := a.extend(text, i+1-shortest)
			if m.end-m.start < a.least || !h.isSecret(a.pattern, text[m.start:m.end]) {
				continue
			}
			if examined == nil {
				examined = map[*pattern]int{}
			}
			m = m.widen(text)
			examined[a.pattern] = m.end
			matches = append(matches, m)
		}
	}
	slices.SortFunc(matches, func(a, b match) int { return cmp.Or(a.start-b.start, b.end-a.end, cmp.Compare(a.name, b.name)) })
	return matches
}

// Hide replaces each secret in a text by the name of its variable, as in $DB_PASS.
func (h *Hider) Hide(text string) string {
	matches := h.find(text)
	if matches == nil {
		return text
	}
	var b strings.Builder
	done := 0
	for _, m := range matches {
		if m.start >= done {
			b.WriteString(text[done:m.start] + "$" + m.name)
		}
		done = max(done, m.end)
	}
	return b.String() + text[done:]
}

// Blank overwrites each secret in some data, so that all other bytes keep their offsets.
func (h *Hider) Blank(data []byte) {
	for _, m := range h.find(string(data)) {
		for i := m.start; i < m.end; i++ {
			data[i] = '*'
		}
	}
}

// Credential returns the name of a variable whose password, token or key is in a text, or "".
func (h *Hider) Credential(text string) string {
	for _, m := range h.find(text) {
		if m.part.kind == credential {
			return m.name
		}
	}
	return ""
}

// LongestPublic returns the longest piece of a text that has no secret.
func (h *Hider) LongestPublic(text string) (longest string) {
	done := 0
	for _, m := range append(h.find(text), match{start: len(text)}) {
		if m.start-done > len(longest) {
			longest = text[done:m.start]
		}
		done = max(done, m.end)
	}
	return longest
}
