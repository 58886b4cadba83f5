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

// Suspects returns the masks in a valid file that may hide sent numbers. Only a file of version 2 has such masks,
// because its learner took every differing number for noise. A learnt mask is recognized by its comment, so a mask that
// the user has written is never a suspect.
func Suspects(text []byte) Set {
	lines := linesOf(text)
	suspects := Set{}
	isVersion2 := strings.Join(lines[0].words, " ") == narrowHeader
	if !isVersion2 {
		return suspects
	}
	for _, l := range lines[1:] {
		if l.words[0] != "mask" {
			continue
		}
		path := l.words[1]
		isWholeMethod := path == methodOf(path) // as in "Status()"
		isLearnt := strings.Contains(l.text, "# differed in ") || strings.Contains(l.text, "# too few runs ")
		changesByItself := strings.Contains(l.text, reasons[Time]) // so no restart is to blame
		if isLearnt && !isWholeMethod && !changesByItself {
			suspects[path] = true
		}
	}
	return suspects
}

// Revise converts a valid file from version 2 to version 3. The suspects that hide sent values become comments,
// and all else stays as it is.
func (l *Learner) Revise(text []byte) []byte {
	suspects := Suspects(text)
	paths := l.histories(byPath, mayBeNoise)
	elements := l.histories(byElements, mayBeNoise)
	hidesSentValues := func(path string) bool {
		return suspects[path] && (paths[path].losesSentValues() || elements[path].losesSentValues())
	}
	all := splitLines(text)
	for i, line := range all {
		words := wordsOf(line)
		if len(words) == 0 {
			continue
		}
		switch {
		case words[0] == "ijongo":
			all[i] = header
		case words[0] == "mask" && hidesSentValues(words[1]):
			all[i] = "# " + words[1] + " is no longer masked, since calls have sent its values."
		}
	}
	return []byte(strings.Join(all, "\n"))
}
