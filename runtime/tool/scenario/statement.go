//go:build go1.27

package scenario

import (
	"strconv"
	"strings"
	"unicode"
)

// NthStatement returns the Value of a [Func] state for one of the statements of a function that
// have the same text, counted from 1: "mu.Unlock() // 2nd". The text alone stands for all of them.
func NthStatement(text string, n int) string { return text + " // " + ordinal(n) }

// SplitStatement is the inverse of [NthStatement]. For a text alone n is 0.
func SplitStatement(value string) (text string, n int) {
	text, nth, _ := strings.CutLast(value, " // ")
	n, err := strconv.Atoi(strings.TrimRight(nth, "stndrh"))
	if err != nil || n < 1 || value != NthStatement(text, n) {
		return value, 0
	}
	return text, n
}

// quoteStatement sets code apart from the words of a step.
func quoteStatement(text string) string {
	if strconv.CanBackquote(text) && strings.IndexFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) < 0 {
		return "`" + text + "`"
	}
	return strconv.Quote(text)
}
