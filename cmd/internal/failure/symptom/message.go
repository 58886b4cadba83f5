package symptom

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// AllCalls is as many calls of a stack as anybody reads.
const AllCalls = 16

// A Line is one of a message.
type Line struct {
	Text string
	Pos  string // if it is the innermost call of a stack
}

// Lines returns the text of a failure with a line for each call of a stack, and at most so many for each
// stack. It leaves out the calls of the standard library and of ijongo, and empty lines.
func Lines(text string, calls int) (lines []Line) {
	var stack []crash.Frame
	all := strings.Split(strings.TrimRight(text, "\n"), "\n")
	for i := 0; i < len(all); i++ {
		if frames := crash.Frames(strings.Join(all[i:min(i+2, len(all))], "\n")); len(frames) > 0 {
			stack, i = append(stack, frames...), i+1
			continue
		}
		lines, stack = append(lines, stackLines(stack, calls)...), nil
		switch h, isHeader := crash.ParseHeader(strings.TrimSpace(all[i])); {
		case isHeader && "A" <= h.Name && h.Name <= "J": // the name that sentences have for it
			lines = append(lines, Line{Text: "goroutine " + h.Name + ":"})
		case !isHeader && strings.TrimSpace(all[i]) != "":
			lines = append(lines, Line{Text: strings.ReplaceAll(all[i], "\t", "    ")})
		}
	}
	return append(lines, stackLines(stack, calls)...)
}

func stackLines(stack []crash.Frame, calls int) (lines []Line) {
	own := slices.DeleteFunc(slices.Clone(stack), func(f crash.Frame) bool {
		return f.Standard() || f.Own() || f.Func == "panic" || strings.HasPrefix(f.Pos, "_testmain.go") || strings.Contains(f.Func, ".ijongo_")
	})
	if len(own) == 0 {
		own = slices.DeleteFunc(stack, crash.Frame.Own)
		if calls < AllCalls { // where room is short, it is for the stacks of the system
			calls = 1
		}
	}
	for i, f := range ordered.Head(own, calls) {
		line := Line{Text: "from "}
		if f.Creator {
			line.Text = "started by "
		} else if i == 0 {
			line = Line{"in ", f.Pos}
		}
		line.Text = "    " + line.Text + strings.ReplaceAll(f.Short(), "%2e", ".") + "  " + f.Pos
		lines = append(lines, line)
	}
	return lines
}

// Text joins lines.
func Text(lines []Line) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(l.Text + "\n")
	}
	return b.String()
}
