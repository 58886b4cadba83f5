//go:build go1.27

package crash

import (
	"slices"
	"strings"
)

// Report returns the part of the output in which the Go runtime says why it ends the process,
// or "". A program may also print panics that it recovered, so the part begins with the last
// such line above the stack of a goroutine, or the last of all if there is no stack.
func Report(output string) string {
	last, above := -1, -1
	for at := 0; at < len(output); {
		line := firstLine(output[at:])
		if beginsReport(line) {
			last = at
		} else if _, ok := ParseHeader(line); ok {
			above = last
		}
		at += len(line) + 1
	}
	switch {
	case above >= 0:
		return output[above:]
	case last >= 0:
		return output[last:]
	}
	return ""
}

func beginsReport(line string) bool {
	if name, ok := strings.CutPrefix(line, "SIG"); ok {
		rest := strings.TrimLeft(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")
		return rest != name && strings.HasPrefix(rest, ": ")
	}
	return hasPrefix(line, "panic: ", "fatal error: ", "runtime: goroutine stack exceeds", "WARNING: DATA RACE")
}

// Stacks returns the stack of each goroutine in a text, with its header. In a report the first
// is the one that has failed. The Go runtime's own, goroutine 0, is left out.
func Stacks(text string) (stacks []string) {
	for at := 0; at < len(text); {
		part := firstLine(text[at:])
		if h, ok := ParseHeader(part); ok && h.Name != "0" {
			part = before(text[at:], "\n\n")
			stacks = append(stacks, part)
		}
		at += len(part) + 1
	}
	return stacks
}

// A Frame is a call in a stack.
type Frame struct {
	Func    string // with its import path: example.com/m.(*T).F
	Pos     string // file:line
	Creator bool   // it is the go statement that started the goroutine
}

// Frames returns the calls of a stack as the Go runtime and the race detector print it,
// innermost first:
//
//	example.com/m.(*T).F(0xc000012345)
//		/home/me/m/t.go:12 +0x1d
func Frames(stack string) (frames []Frame) {
	lines := strings.Split(stack, "\n")
	for i := 1; i < len(lines); i++ {
		if f, ok := frameOf(lines[i-1], lines[i]); ok {
			frames = append(frames, f)
		}
	}
	return frames
}

// frameOf parses the two lines of a call.
func frameOf(first, second string) (f Frame, ok bool) {
	call, pos := strings.TrimSpace(first), position(second)
	if pos == "" {
		return Frame{}, false
	}
	if name, ok := strings.CutPrefix(call, "created by "); ok {
		return Frame{before(name, " in goroutine "), pos, true}, true
	}
	if open := strings.LastIndexByte(call, '('); open > 0 && strings.HasSuffix(call, ")") {
		return Frame{call[:open], pos, false}, true
	}
	return Frame{}, false
}

// position returns the file and line in the second line of a frame, or "".
func position(line string) string {
	pos := before(before(strings.TrimSpace(line), " +0x"), " fp=0x")
	file := strings.TrimRight(pos, digits)
	if !hasPrefix(line, " ", "\t") || file == pos || !strings.HasSuffix(file, ":") {
		return ""
	}
	return pos
}

// pkg returns the import path of the frame's package.
func (f Frame) pkg() string {
	name := before(f.Func, "[")
	slash := strings.LastIndexByte(name, '/') + 1
	return name[:slash] + before(name[slash:], ".")
}

func firstLine(text string) string { return before(text, "\n") }

// before returns the text before sep, or all of it.
func before(text, sep string) string {
	text, _, _ = strings.Cut(text, sep)
	return text
}

func hasPrefix(text string, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(text, p) })
}
