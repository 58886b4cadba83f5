package flake

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// String is the function without its package and type parameters, and the file
// without its folder: (*Raft).run (raft.go:169).
func (f Frame) String() string {
	name := path.Base(typeArguments.ReplaceAllString(f.Func, ""))
	if _, short, ok := strings.Cut(name, "."); ok {
		name = short
	}
	return fmt.Sprintf("%s (%s)", name, path.Base(f.Pos))
}

// typeArguments are [...] in a traceback, and spelled out by the race detector.
var typeArguments = regexp.MustCompile(`\[.*\]`)

// frames are the calls of a stack, innermost first.
func frames(stack string) (list []Frame) {
	for _, f := range crash.Frames(stack) {
		list = append(list, Frame{f.Func, f.Pos})
	}
	return list
}

// isOwn reports whether a call is outside of the standard library.
func (b *Binary) isOwn(f Frame) bool {
	return !strings.HasPrefix(f.Pos, b.GOROOT+"/") && !strings.HasPrefix(f.Pos, "_testmain.go")
}

// own is the innermost call that is not in the standard library, or the zero Frame.
func (b *Binary) own(stack []Frame) Frame {
	return ordered.Find(stack, b.isOwn)
}

// yours is the innermost call in the module that is tested, or else in one that it uses.
func (b *Binary) yours(stack []Frame) Frame {
	tested := slices.DeleteFunc(slices.Clone(stack), func(f Frame) bool {
		return strings.Contains(f.Pos, "@v") || strings.Contains(f.Pos, "/vendor/")
	})
	return cmp.Or(b.own(tested), b.own(stack))
}

// blocked is where the test waits, in a log that shows all goroutines. A test that waits for
// its subtests or its turn to run in parallel is not the one, unless there is no other.
func (b *Binary) blocked(log string) (pos string) {
	for _, g := range crash.Stacks(log) {
		stack := frames(g)
		at := b.yours(stack)
		isTest := strings.Contains(g, "\ntesting.tRunner(")
		if at.Pos == "" || !isTest && !strings.Contains(g, "\nmain.main(") {
			continue
		}
		inner := stack[:slices.Index(stack, at)]
		if !slices.ContainsFunc(inner, func(f Frame) bool { return strings.HasPrefix(f.Func, "testing.") }) {
			return at.Pos
		}
		if pos == "" || isTest {
			pos = at.Pos
		}
	}
	return pos
}

// blamed is where the goroutine is that has panicked: the first one shown.
func (b *Binary) blamed(log string) string {
	if all := crash.Stacks(log); len(all) > 0 {
		return b.own(frames(all[0])).Pos
	}
	return ""
}
