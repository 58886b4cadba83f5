package dictionary

import (
	"fmt"
	"go/token"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/textfile"
)

// Read adds the words of a dictionary of AFL++ or libFuzzer. A file has one
// entry a line, and comments that begin with #:
//
//	"word"
//	name="word"
//	name@LEVEL="word"
//
// In a word, \xNN, \\ and \" are one byte each. FILE@N selects the entries up
// to level N. In a directory, each file is one word.
//
// Like afl-fuzz, Read skips a bad entry and adds a warning to d.Warnings. If
// there is no good one, it returns them as errors instead.
func (d *Dictionary) Read(path string) error {
	path, level := SplitLevel(path)
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	r := reader{Dictionary: d, level: level}
	if info.IsDir() {
		err = r.readDir(path)
	} else {
		err = r.readFile(path)
	}
	if err != nil {
		return err
	}
	if r.good == 0 && len(r.errs) > 0 {
		return r.errs
	}
	for _, e := range r.errs {
		e.Warning = true
	}
	d.Warnings = append(d.Warnings, r.errs...)
	return nil
}

// SplitLevel splits FILE@LEVEL, unless a file has that name. Without a level
// it returns the highest.
func SplitLevel(name string) (path string, level int) {
	path, number, _ := strings.CutLast(name, "@")
	level, err := strconv.Atoi(number)
	if _, missing := os.Stat(name); err != nil || missing == nil {
		return name, math.MaxInt
	}
	return path, level
}

// A reader reads one dictionary.
type reader struct {
	*Dictionary
	level int
	good  int  // entries that have a word
	full  bool // maxWords was reported
	errs  annot.Errors
}

func (r *reader) failAt(pos token.Position, hint, format string, args ...any) {
	r.errs = append(r.errs, annot.ErrorAt(pos, hint, format, args...))
}

func (r *reader) readDir(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if !e.Type().IsRegular() {
			continue
		}
		name := filepath.Join(dir, e.Name())
		word, err := textfile.Read(name, textfile.MaxSize)
		if err != nil {
			return err
		}
		if len(word) > 0 {
			r.word(token.Position{Filename: name}, string(word))
		}
	}
	return nil
}

// entry matches a line: the level, and the word up to the last quote. AFL++
// documents names of letters, digits and underscores; libFuzzer takes any.
var entry = regexp.MustCompile(`^[^"@]*(?:@(\d*))?[^"]*"(.*)"$`)

func (r *reader) readFile(name string) error {
	text, err := textfile.Read(name, textfile.MaxSize)
	if err != nil {
		return err
	}
	for i, line := range strings.Split(string(textfile.Decode(text)), "\n") {
		body := strings.TrimSpace(line)
		if body == "" || body[0] == '#' {
			continue
		}
		pos := token.Position{Filename: name, Line: i + 1, Column: 1 + strings.Index(line, body)}
		m := entry.FindStringSubmatch(body)
		if m == nil {
			r.failAt(pos, `write "text" or name="text"`, "no word in double quotes")
			continue
		}
		if level, _ := strconv.Atoi(m[1]); level > r.level { // none is 0
			continue
		}
		pos.Column += strings.IndexByte(body, '"')
		r.word(pos, r.unquote(pos, m[2]))
	}
	return nil
}

// unquote replaces the escapes in the word whose opening quote is at pos.
func (r *reader) unquote(pos token.Position, s string) string {
	var b strings.Builder
	for i := 0; i < len(s); {
		c, size := s[i], 1
		if c == '\\' {
			c, size = unescape(s[i:])
		}
		if size == 0 { // afl-fuzz drops the backslash
			at := pos
			at.Column += 1 + i
			r.failAt(at, `write \xNN, \\ or \"`, "an unknown escape")
			i++
			continue
		}
		b.WriteByte(c)
		i += size
	}
	return b.String()
}

// unescape returns the byte that the escape at the start of s stands for, and
// the length of the escape, which is 0 if there is none.
func unescape(s string) (c byte, size int) {
	switch {
	case len(s) >= 2 && (s[1] == '\\' || s[1] == '"'):
		return s[1], 2
	case len(s) >= 4 && s[1] == 'x':
		if v, err := strconv.ParseUint(s[2:4], 16, 8); err == nil {
			return byte(v), 4
		}
	}
	return 0, 0
}

func (r *reader) word(pos token.Position, word string) {
	switch {
	case word == "":
		r.failAt(pos, "leave the line out", "an empty word")
	case len(word) > maxFileWord:
		r.failAt(pos, fmt.Sprintf("the limit is %d", maxFileWord), "a word of %d bytes", len(word))
	case len(r.Words) == maxWords && !r.seen[word] && !r.full:
		r.full = true
		r.failAt(pos, "put the important ones first", "only the first %d words are used", maxWords)
	default:
		r.good++
		r.insert(word)
	}
}
