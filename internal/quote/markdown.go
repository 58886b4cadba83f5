package quote

import "strings"

// Code returns s as a Markdown code span on one line. It is the form for
// text within a heading, a list item or a paragraph: unlike backslashes it
// also keeps a forge from linking @names, #numbers and URLs.
func Code(s string) string {
	s = Line(s)
	if s == "" {
		s = " "
	}
	// One space at both ends is dropped, unless there is nothing else.
	if strings.ContainsAny(s[:1]+s[len(s)-1:], "` ") && strings.Trim(s, " ") != "" {
		s = " " + s + " "
	}
	ticks := backticks(s, 1)
	return ticks + s + ticks
}

// Fence returns text as a fenced Markdown code block that the text cannot
// close. The result has no final newline.
func Fence(language, text string) string {
	text = Terminal(strings.TrimRight(text, "\n"))
	ticks := backticks(text, 3)
	return ticks + language + "\n" + text + "\n" + ticks
}

// backticks returns a run of at least n backticks that is longer than any in s.
func backticks(s string, n int) string {
	run := 0
	for i := range len(s) {
		if run++; s[i] != '`' {
			run = 0
		}
		n = max(n, run+1)
	}
	return strings.Repeat("`", n)
}
