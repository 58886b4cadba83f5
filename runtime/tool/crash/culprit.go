//go:build go1.27

package crash

import (
	"path"
	"slices"
	"strings"
)

// Culprit returns the function and line that caused the panic in a report, as in "example.com/m.F (f.go:12)", or "".
// That is the innermost call outside the standard library, ijongo, loggers and helpers such as must. Such code panics
// on behalf of many callers, so its own position would merge unrelated bugs into one failure.
func Culprit(report string) string {
	stacks := Stacks(report)
	if len(stacks) == 0 {
		return ""
	}
	frames := belowPanic(Frames(stacks[0]))
	// An invalid operation in a helper is the helper's own bug.
	deliberate := !containsAny(firstLine(report), "runtime error: ", "assignment to entry in nil map")
	if deliberate {
		frames = belowLogger(frames)
	}
	for _, f := range frames {
		isGenerated := strings.Contains(strings.ToLower(f.Func), ".ijongo_")
		isUserCode := !f.Standard() && !f.Own() && !isGenerated
		inHelperModule := containsAny(f.Func+f.Pos, helperModules[:]...)
		panicsForCaller := inHelperModule || (deliberate && f.isHelper())
		if isUserCode && !panicsForCaller && !f.Creator {
			return f.Func + " (" + path.Base(f.Pos) + ")"
		}
	}
	return ""
}

// helperModules are well-known loggers and libraries of assertions.
var helperModules = [...]string{
	"go.uber.org/zap", "github.com/sirupsen/logrus", "github.com/rs/zerolog", "k8s.io/klog", "github.com/golang/glog",
	"github.com/stretchr/testify", "pgregory.net/rapid",
}

// The name of a helper is a verb and any qualifiers, as in Panicf or assertNoError. A name that says what
// is checked, such as mustCheckOutOfBounds, belongs to a culprit and not to a helper.
const (
	loggerVerbs = "panic dpanic fatal logpanic logfatal"
	helperVerbs = loggerVerbs + " abort assert bug crash crit critical die fail invariant log must require throw unreachable"
	verifyVerbs = "check ensure expect verify" // a method or a harness with such a name usually has checks of its own
	qualifiers  = "f ln w _ 0 1 2 3 and be context ctx depth eq equal err error false if msg nil no not ok on panic that true unless"

	helperPackages = " assert invariant invariants must require "
)

// belowLogger returns the callers of the outermost function like Panicf, or of the standard loggers.
// Whatever such a function calls belongs to the logger, as a handler does.
func belowLogger(frames []Frame) []Frame {
	for i, f := range slices.Backward(frames) {
		isLogger := f.pkg() == "log" || f.pkg() == "log/slog" || isPhrase(f.name(), loggerVerbs)
		if isLogger && !f.Creator {
			return frames[i+1:]
		}
	}
	return frames
}

// isHelper reports whether the function's name or package says that it panics for its caller.
func (f Frame) isHelper() bool {
	name := f.name()
	isMethod := strings.Count(strings.TrimSuffix(f.lasting(), ".func"), ".") > 1 // as in "raft.Node.check"
	hasOwnChecks := isMethod || strings.Contains(f.Pos, "_test.go:")
	checksForCaller := isPhrase(name, verifyVerbs) && !hasOwnChecks
	inHelperPackage := strings.Contains(helperPackages, " "+path.Base(f.pkg())+" ")
	return isPhrase(name, helperVerbs) || checksForCaller || inHelperPackage
}

// name returns the bare name of the function in lower case. A closure has the name of the function around it.
func (f Frame) name() string {
	name := strings.TrimSuffix(f.lasting(), ".func")
	return strings.ToLower(name[strings.LastIndexByte(name, '.')+1:])
}

// isPhrase reports whether a name is one of the space-separated words, followed by nothing but qualifiers.
// For example, "assertnoerror" is the word "assert" with the qualifiers "no" and "error".
func isPhrase(name, words string) bool {
	for word := range strings.FieldsSeq(words) {
		if name == word || strings.HasPrefix(name, word) && isPhrase(name[len(word):], qualifiers) {
			return true
		}
	}
	return false
}
