package view

import (
	"strconv"
	"strings"
	"time"
)

// This file keeps the learner from masking a number that a client has stored. Suppose that a call sets a limit to 50,
// and a restart resets it. In one run that looks like a counter of requests, which is noise. But if the lost number
// equals an argument of a call in run after run, the server loses data, and the path must not be masked.

// A Scalar is a value in a view, or the key of an element.
type Scalar struct {
	Path, Text string
	Sent       bool `json:",omitempty"` // a call on the same object had this value as an argument
}

// mostScalars bounds the scalars of one difference.
const mostScalars = 32

// Lost returns the scalars at and below the place where two views differ. They come from the first view, so they are
// the values that the change may have lost. If that view has nothing or zero there, they come from the second view.
// Trivial scalars, such as 1 and true, are omitted, and the list ends at about mostScalars.
func (d *Difference) Lost() (all []Scalar) {
	add := func(path, text string) {
		if !isTrivial(text) {
			all = append(all, Scalar{Path: withoutKeys(path), Text: text})
		}
	}
	d.holder.Walk(func(n *Node) {
		if len(all) >= mostScalars {
			return
		}
		if !n.Has(Zero) {
			add(n.Path, n.Text)
		}
		// The key of an element, as in "[50]", may be a sent number too.
		isElement := strings.HasPrefix(n.Key, "[")
		keyIsName := n.Has(Keyed)
		keyIsInBothViews := n == d.holder && d.inBoth
		if isElement && !keyIsName && !keyIsInBothViews {
			withoutBrackets := n.Key[1 : len(n.Key)-1]
			add(n.Path+" key", withoutBrackets)
		}
	})
	return all
}

// isTrivial reports whether a scalar is so common that nearly every run sends it, which therefore proves nothing.
func isTrivial(text string) bool {
	switch strings.Trim(text, `"`) {
	case "", "0", "1", "2", "true", "false":
		return true
	}
	return false
}

// losesSentValues reports whether the lost scalars at any path have equaled the arguments of calls too often for
// chance. The history may be nil.
func (h *history) losesSentValues() bool {
	if h == nil {
		return false
	}
	total := map[string]int{}
	sent := map[string][]string{}
	for _, s := range h.lost {
		total[s.Path]++
		if s.Sent {
			sent[s.Path] = append(sent[s.Path], s.Text)
		}
	}
	for path, texts := range sent {
		const leastPercent = 90
		nearlyAlwaysSent := len(texts) > 1 && 100*len(texts) >= leastPercent*total[path]
		// A single small value may be a constant of the server, such as 3 replicas or a pause of 1s.
		mayBeConstant := len(SetOf(texts)) == 1 && !isLarge(texts[0])
		if nearlyAlwaysSent && !mayBeConstant {
			return true
		}
	}
	return false
}

// isLarge reports whether a scalar is a number of at least 10, or a duration of as many seconds.
func isLarge(text string) bool {
	const large = 10
	text = strings.Trim(text, `"`)
	if d, err := time.ParseDuration(text); err == nil {
		return d.Seconds() >= large
	}
	n, err := strconv.ParseFloat(text, 64)
	return err == nil && n >= large
}

// Revise returns a valid file of masks without its lines "unchecked". Those that hide sent values become comments,
// and the others become masks.
func (l *Learner) Revise(text []byte) []byte {
	paths := l.histories(byPath, mayBeNoise)
	elements := l.histories(byElements, mayBeNoise)
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		words := wordsOf(line)
		if len(words) == 0 || words[0] != "unchecked" {
			continue
		}
		if path := words[1]; paths[path].losesSentValues() || elements[path].losesSentValues() {
			lines[i] = "# " + path + " is no longer masked, since calls have sent its values."
		} else {
			lines[i] = strings.Replace(line, "unchecked", "mask", 1)
		}
	}
	return []byte(strings.Join(lines, "\n"))
}
