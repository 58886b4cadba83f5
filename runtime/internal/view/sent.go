package view

import (
	"strconv"
	"strings"
	"time"
)

// This file keeps the numbers that calls have sent out of the masks. Unlike a text, a number does not show where it
// comes from, so only many runs can tell it from a counter.

// A Scalar is a value in a view, or the key of an element.
type Scalar struct {
	Path, Text string
	Sent       bool `json:",omitempty"` // a call about the object of its place has sent an equal value
}

// mostScalars bounds the scalars of one difference.
const mostScalars = 32

// Lost returns the scalars of the first view at the place of a difference, or else those of the second view. It
// leaves out bools and the numbers up to 2, which nearly every run sends and nearly every counter passes.
func (d *Difference) Lost() (all []Scalar) {
	add := func(path, text string) {
		switch strings.Trim(text, `"`) {
		case "", "0", "1", "2", "true", "false":
		default:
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
		isOwnKey := n == d.holder && d.inBoth // which both views have
		if strings.HasPrefix(n.Key, "[") && !n.Has(Keyed) && !isOwnKey {
			add(n.Path+" key", n.Key[1:len(n.Key)-1])
		}
	})
	return all
}

// hasLostSent reports whether the lost scalars at some path have equaled sent values too often for chance. H may be nil.
func (h *history) hasLostSent() bool {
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
		isRule := len(texts) > 1 && 10*len(texts) >= 9*total[path]
		mayBeConstant := len(SetOf(texts)) == 1 && !isLarge(texts[0]) // as are 3 replicas, or a pause of 1s
		if isRule && !mayBeConstant {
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

// Suspects returns the masks in a valid file that may hide sent numbers, because they were learnt for version 2.
// The comment of a mask shows that it was learnt. What the user has masked is never a suspect.
func Suspects(text []byte) Set {
	lines := linesOf(text)
	suspects := Set{}
	if strings.Join(lines[0].words, " ") != narrowHeader {
		return suspects
	}
	for _, l := range lines[1:] {
		isPath := l.words[0] == "mask" && l.words[1] != methodOf(l.words[1])
		isLearnt := strings.Contains(l.text, "# differed in ") || strings.Contains(l.text, "# too few runs ")
		if isPath && isLearnt && !strings.Contains(l.text, reasons[Time]) {
			suspects[l.words[1]] = true
		}
	}
	return suspects
}

// Revise returns a valid file of version 2 as one of version 3. The suspects that hide sent values become comments,
// and all else stays as it is.
func (l *Learner) Revise(text []byte) []byte {
	suspects := Suspects(text)
	paths := l.histories(byPath, mayBeNoise)
	elements := l.histories(byElements, mayBeNoise)
	all := splitLines(text)
	for i, line := range all {
		switch words := wordsOf(line); {
		case len(words) == 0:
		case words[0] == "ijongo":
			all[i] = header
		case words[0] == "mask" && suspects[words[1]] && (paths[words[1]].hasLostSent() || elements[words[1]].hasLostSent()):
			all[i] = "# " + words[1] + " is no longer masked, since calls have sent its values."
		}
	}
	return []byte(strings.Join(all, "\n"))
}
