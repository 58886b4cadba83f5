package quote

import (
	"regexp"
	"strings"
)

// Markdown returns s for a heading, a list item or a paragraph: unchanged if
// it has nothing that could be markup, and as a code span otherwise.
func Markdown(s string) string {
	if prose.MatchString(s) && !strings.Contains(s, "://") && !strings.Contains(s, "www.") {
		return s
	}
	return Code(s)
}

// prose matches text that begins with a letter and has underscores only
// within words, where they are no emphasis.
var prose = regexp.MustCompile(`^\pL(?:_*[\pL\pN]|[ .,:;/()'"=%+?-]+[\pL\pN])*[.:)'"?]*$`)

// Sentence is like [Markdown] for a long text: only the words that could be markup become code spans.
// Words in backquotes stay one span.
func Sentence(s string) string { return sentence(s, true) }

// Words is like [Sentence] for a text that is not ijongo's, so that its backquotes are shown too.
func Words(s string) string { return sentence(s, false) }

func sentence(s string, hasSpans bool) string {
	var parts, code []string
	flush := func() {
		if len(code) > 0 {
			text, mark := strings.Join(code, " "), ""
			if clause.MatchString(text) { // the mark is the sentence's
				text, mark = text[:len(text)-1], text[len(text)-1:]
			}
			opening := ""
			if strings.HasPrefix(text, "(-") { // a flag begins a remark
				opening = "("
			}
			parts = append(parts, opening+Code(text[len(opening):])+mark)
			code = nil
		}
	}
	for i, w := range field.FindAllString(Line(s)+" ", -1) {
		w = strings.TrimSuffix(w, " ")
		if m := backquoted.FindStringSubmatch(w); m != nil && hasSpans {
			flush()
			parts = append(parts, Code(m[1])+m[2])
			continue
		}
		if !word.MatchString(w) || linked.MatchString(w) || i == 0 && listMarker.MatchString(w) {
			code = append(code, w)
			continue
		}
		flush()
		parts = append(parts, w)
	}
	stop := ""
	if last := len(code) - 1; last >= 0 && ended.MatchString(code[last]) { // the period is the sentence's
		code[last], stop = strings.TrimSuffix(code[last], "."), "."
	}
	flush()
	return strings.Join(parts, " ") + stop
}

const span = "`([^`]+)`([.,:;)]*)"

var (
	field      = regexp.MustCompile(span + " |[^ ]+ ")
	backquoted = regexp.MustCompile("^" + span + "$")
	word       = regexp.MustCompile(`^(?:[("']*[\pL\pN](?:_*[\pL\pN]|[.,/'=%+-]+[\pL\pN])*%?[.,:;)'"?]*|[=%])$`)
	linked     = regexp.MustCompile(`(?i)www\.|gh-[0-9]`)
	ended      = regexp.MustCompile(`[^.]\.$`)
	clause     = regexp.MustCompile(`[\pL\pN)][,:]$`)
	listMarker = regexp.MustCompile(`^[0-9]+[.)]$`)
)

// Code returns s as a Markdown code span on one line. Unlike backslashes,
// that also keeps a forge from linking @names, #numbers and URLs.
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
		run++
		if s[i] != '`' {
			run = 0
		}
		n = max(n, run+1)
	}
	return strings.Repeat("`", n)
}
