package symptom

import (
	"regexp"
	"strings"
)

// One check may fail for unrelated reasons, such as lost data and a refused connection. All have its key, so only their
// messages tell them apart.

// ViolationPanic begins the report of a violated annotation.
const ViolationPanic = "panic: ijon: violated: "

var (
	quotedData  = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
	messageWord = regexp.MustCompile(`[\pL\pN_]+`)
	plainWord   = regexp.MustCompile(`^\pL{3,}$`)
)

// FirstLine returns the first line of a failure's text that says more than its key.
func FirstLine(key, text string) string {
	if _, rest, ok := strings.Cut(text, "\n"+ViolationPanic); ok { // stored texts have the exit of the machine before it
		text = ViolationPanic + rest
	}
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "violated: ") && len(wordsIn(key, line)) > 0 {
			return strings.TrimSpace(line)
		}
	}
	return ""
}

// Words are those of a message, without its key and without what varies from run to run: numbers, identifiers with
// digits, short names and quoted data.
type Words map[string]bool

// WordsOf returns the words of the [FirstLine] of a failure's text.
func WordsOf(key, text string) Words { return wordsIn(key, FirstLine(key, text)) }

func wordsIn(key, line string) Words {
	line = quotedData.ReplaceAllString(strings.Replace(line, key, "", 1), "")
	words := Words{}
	for _, w := range messageWord.FindAllString(line, -1) {
		if plainWord.MatchString(w) {
			words[w] = true
		}
	}
	return words
}

// Like reports whether two messages share more than half of the words of the shorter one. They need not be equal: a
// list of lost keys gets shorter with the input.
func (w Words) Like(other Words) bool {
	shared := 0
	for word := range w {
		if other[word] {
			shared++
		}
	}
	return 2*shared > min(len(w), len(other)) || len(w) == 0 || len(other) == 0
}

// inflected are words that come and go with the number of things in a message.
var inflected = Words{"and": true, "are": true, "has": true, "have": true, "was": true, "were": true, "does": true}

// Stems returns the words without what only says whether there is one thing or several.
func (w Words) Stems() Words {
	stems := Words{}
	for word := range w {
		if !inflected[word] {
			stems[strings.TrimRight(word, "eisy")] = true // entry and entries, miss and misses
		}
	}
	return stems
}
