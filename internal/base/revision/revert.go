package revision

import (
	"fmt"
	"slices"
	"strings"

	"github.com/bluekeyes/go-gitdiff/gitdiff"
)

// revert returns what the file name was before the hunks were applied. Like
// git apply, and unlike gitdiff.Apply, it finds hunks that have moved.
func revert(name string, text []byte, hunks []*gitdiff.TextFragment) ([]byte, error) {
	lines := slices.Collect(strings.Lines(string(text)))
	end := len(lines) // hunks do not overlap
	for _, h := range slices.Backward(hunks) {
		at, ok := locate(lines, end, h)
		if !ok {
			return nil, fmt.Errorf("%s:%d: not as the patch leaves it (apply the patch first)", name, max(h.NewPosition, 1))
		}
		var old []string
		next := at
		for _, l := range h.Lines {
			switch l.Op {
			case gitdiff.OpDelete:
				old = append(old, l.Line)
			case gitdiff.OpContext:
				old = append(old, lines[next])
			}
			if l.New() {
				next++
			}
		}
		lines, end = slices.Replace(lines, at, next, old...), at
	}
	return []byte(strings.Join(lines, "")), nil
}

// locate finds the lines that a hunk leaves in lines[:end], as near as
// possible to where its header says.
func locate(lines []string, end int, h *gitdiff.TextFragment) (at int, ok bool) {
	var want []string
	for _, l := range h.Lines {
		if l.New() {
			want = append(want, l.Line)
		}
	}
	matches := func(at int) bool {
		return at >= 0 && at+len(want) <= end && slices.EqualFunc(lines[at:at+len(want)], want, sameLine)
	}
	at = int(min(h.NewPosition, int64(len(lines)+1)))
	if len(want) > 0 {
		at-- // an empty range names the line before it
	}
	switch {
	case h.LeadingContext == 0 && h.TrailingContext == 0: // -U0: a match elsewhere would be chance
		return at, matches(at)
	case h.LeadingContext == 0:
		return 0, matches(0)
	case h.TrailingContext == 0:
		return len(lines) - len(want), matches(len(lines) - len(want))
	}
	for offset := range len(lines) + 1 {
		if matches(at - offset) {
			return at - offset, true
		}
		if matches(at + offset) {
			return at + offset, true
		}
	}
	return 0, false
}

// sameLine ignores line ends and trailing blanks, which editors change.
func sameLine(a, b string) bool {
	const blank = " \t\r\n"
	return strings.TrimRight(a, blank) == strings.TrimRight(b, blank)
}
