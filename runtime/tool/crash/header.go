//go:build go1.27

package crash

import (
	"fmt"
	"runtime"
	"strconv"
	"strings"
)

// This file is the only place that knows the line above the stack of a goroutine. TestEveryPartOfATraceIsKnown
// fails if the installed Go can print something else.

// A Header is the line above the stack of a goroutine:
//
//	goroutine 7 gp=0xc000002380 m=nil [chan receive, 2 minutes] {task: flush}:
type Header struct {
	Name      string // the number, or the capital letter that stands for it in the text of a failure
	State     string // such as "chan receive", without remarks like "2 minutes"
	OffThread bool   // the line says that no thread runs the goroutine

	tail string // from the bracket on
}

// ParseHeader parses the first line of a text. It reports false for anything but a header of a known format.
func ParseHeader(text string) (h Header, ok bool) {
	name, rest, ok := cutName(firstLine(text))
	open := strings.IndexByte(rest, '[')
	if !ok || open < 0 {
		return Header{}, false
	}
	threads := rest[:open]
	for word := range strings.FieldsSeq(threads) {
		if !hasPrefix(word, "gp=", "m=", "mp=") {
			return Header{}, false
		}
	}
	status, end, _ := strings.Cut(rest[open+1:], "]")
	hasLabels := strings.HasPrefix(end, " {") && strings.HasSuffix(end, "}:") // those of runtime/pprof
	if end != ":" && !hasLabels {
		return Header{}, false
	}
	parts := strings.Split(status, ", ")
	for _, remark := range parts[1:] {
		if words := strings.Trim(remark, digits); words != " minutes" && words != "locked to thread" && words != "synctest bubble " {
			return Header{}, false
		}
	}
	state := parts[0]
	for _, mark := range [...]string{" (durable)", " (scan)", " (leaked)"} {
		state = strings.ReplaceAll(state, mark, "")
	}
	return Header{Name: name, State: state, OffThread: strings.Contains(threads, " m=nil "), tail: rest[open:]}, true
}

const digits = "0123456789"

// cutName splits a line like "goroutine 7 [running]:" after the name.
func cutName(line string) (name, rest string, ok bool) {
	line, isGoroutine := strings.CutPrefix(line, "goroutine ")
	name, rest, hasMore := strings.Cut(line, " ")
	isNumber := name != "" && strings.Trim(name, digits) == ""
	isLetter := len(name) == 1 && 'A' <= name[0] && name[0] <= 'Z'
	return name, rest, isGoroutine && hasMore && (isNumber || isLetter)
}

// Number returns that of the goroutine, or 0 if a letter stands for it.
func (h Header) Number() int {
	n, _ := strconv.Atoi(h.Name)
	return n
}

// Named returns the line with another name for the goroutine, and without addresses.
func (h Header) Named(name string) string { return "goroutine " + name + " " + h.tail }

// CurrentGoroutine returns the number of the caller's goroutine.
func CurrentGoroutine() int {
	var head [32]byte
	text := string(head[:runtime.Stack(head[:], false)])
	name, _, ok := cutName(text)
	if !ok {
		panic(Prefix + UnknownFormat(text).Error())
	}
	return Header{Name: name}.Number()
}

// UnknownFormat returns the error for a line of a stack trace that ijongo cannot read.
func UnknownFormat(line string) error {
	return fmt.Errorf("%s has printed a stack trace in an unknown format: %q", runtime.Version(), line)
}

// AllStacks is [Stacks] for a text that has nothing else, as that of [runtime.Stack]. It returns an error for a line
// that it does not know, because a verdict must not rest on the stacks that happen to be readable. The text may be
// cut short.
func AllStacks(text string) ([]string, error) {
	text = text[:strings.LastIndexByte(text, '\n')+1]
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for i := 0; i < len(lines); i++ {
		line, isKnown := lines[i], true
		switch {
		case line == "":
		case i == 0 || lines[i-1] == "":
			_, isKnown = ParseHeader(line)
		case isRemark(line):
		case i == len(lines)-1: // a call whose position is cut off
		default:
			i++
			_, isCall := frameOf(line, lines[i])
			isC := strings.HasPrefix(lines[i], "\t") && strings.Contains(lines[i], "pc=0x")
			line, isKnown = line+"\n"+lines[i], isCall || isC
		}
		if !isKnown {
			return nil, UnknownFormat(line)
		}
	}
	return Stacks(text), nil
}

// isRemark reports whether a line of a stack stands alone, unlike the two lines of a call.
func isRemark(line string) bool {
	isElision := strings.HasPrefix(line, "...") && strings.HasSuffix(line, " frames elided...")
	return isElision || hasPrefix(line, "[originating from goroutine ", "non-Go function at pc=", "\tgoroutine running on other thread;")
}
