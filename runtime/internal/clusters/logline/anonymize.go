//go:build go1.27

package logline

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// A name of a machine may be an English word too, such as a or leader. The words around it
// tell which it is. A name taken for a word only keeps two equal failures apart.
const (
	// determiners precede a noun, and no name.
	determiners = " a an the no any some each every another this that its new old current "
	// roles precede a name.
	roles = " node peer machine member server host replica leader follower id name "
	// connectives follow a name, and no article.
	connectives = " a an the is was has had does did can cannot could will would must should may lost left went got sent took" +
		" won became shut ran gave said saw and or but because as at by for from in into of on to with without after before" +
		" since until while when again already not no now still never out up down its "
)

// anonymize replaces the names of machines by M, in a line whose numbers are N already.
func anonymize(line string, names spec.Roster) string {
	return ReplaceNames(line, names, func(before, name, after string) bool {
		// To replace fewer longer names would move the place where a long key is cut.
		return len(name) > 1 && len(line) > maxKey || namesMachine(before, name, after)
	})
}

// ReplaceNames replaces those occurrences of the names by M for which isName reports true.
func ReplaceNames(line string, names spec.Roster, isName func(before, name, after string) bool) string {
	for _, name := range names[1:] {
		name = regexp.MustCompile(`\d+(-\d+)*`).ReplaceAllString(name, "N")
		var b strings.Builder
		done := 0
		for _, at := range regexp.MustCompile(`\b`+name+`\b`).FindAllStringIndex(line, -1) {
			if isName(line[:at[0]], name, line[at[1]:]) {
				b.WriteString(line[done:at[0]] + "M")
				done = at[1]
			}
		}
		line = b.String() + line[done:]
	}
	return line
}

// namesMachine reports whether an occurrence of a machine's name stands for that machine.
func namesMachine(before, name, after string) bool {
	previous := strings.ToLower(regexp.MustCompile(`\pL+ $|$`).FindString(before))
	switch {
	case name == "N": // a number
		return false
	case hasPattern(`\pL'$`, before), hasPattern(`(?i)\bi/$`, before), name == "i" && strings.HasPrefix(after, "/o"): // can't, i/o
		return false
	case name == "a" || name == "A":
		return !isArticle(previous, after)
	}
	return len(name) == 1 || !hasPattern(`^[A-Z]?[a-z]+$`, name) || !among(previous, determiners)
}

// isArticle reports whether the word a is one, by the word before it and the text after it.
func isArticle(previous, after string) bool {
	if !strings.HasPrefix(after, " ") {
		return false
	}
	next := regexp.MustCompile(`^(?: ["']?(\pL[\pL-]*))?(?: (\pL+))?`).FindStringSubmatch(after)
	switch word, second := next[1], next[2]; {
	case among(previous, " is not "):
		return true
	case word == "", among(word, connectives), among(previous, roles):
		return false
	case strings.HasSuffix(word, "ed"): // a failed to start, or a failed write
		return second != "" && !among(second, connectives)
	default: // a exits
		return !hasPattern(`[^siu]s$`, word)
	}
}

func among(word, list string) bool { return strings.Contains(list, " "+strings.TrimSpace(word)+" ") }
