package flake

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	colour      = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	specHeader  = regexp.MustCompile(`^\S+ (?:\[\w+\] )*\[(?:FAILED|PANICKED|TIMEDOUT)\] \[[0-9.]+ seconds\]$`)
	specMessage = regexp.MustCompile(`^\[(?:FAILED|PANICKED|TIMEDOUT)\] (.*)`)
	specPlace   = regexp.MustCompile(`^In \[[^]]+\] at: (.+\.go:\d+)`)
	specFrame   = regexp.MustCompile(`^(\S.*\.go:\d+)(?: \+0x[0-9a-f]+)?$`)
	specNode    = regexp.MustCompile(`\[(?:It|(?:Just)?(?:Before|After)\w+)\] ?`)
)

// specs returns the failures of Ginkgo specs, which all run in one test and are
// reported on standard output:
//
//   - [FAILED] [0.001 seconds]
//     Reader [It] reads
//     /src/reader_test.go:9
//
//     [FAILED] Expected
//     <bool>: false
//     to be true
//     In [It] at: /src/reader_test.go:12 @ 01/01/26 00:00:00
func specs(log, test string) (list []Failure) {
	if !strings.Contains(log, " at: ") { // colors may stand between this and the bracket
		return nil
	}
	name, named, said := "", true, []string(nil)
	lines := strings.Split(colour.ReplaceAllString(log, ""), "\n")
	for i, line := range lines {
		line = strings.TrimSpace(line)
		if specHeader.MatchString(line) {
			named = false
		} else if !named {
			name, named = specNode.ReplaceAllString(line, ""), true
		} else if m := specMessage.FindStringSubmatch(line); m != nil {
			said = []string{m[1]}
		} else if m := specPlace.FindStringSubmatch(line); m != nil && said != nil {
			f := Failure{Outcome: Fail, Pos: path.Base(m[1]), Message: strings.Join(said, " "), Test: test, Path: m[1]}
			if f.Message == "Test Panicked" {
				specPanic(&f, lines[i+1:])
			}
			if name != "" {
				f.Test += "/" + strings.Join(strings.Fields(name), "_")
			}
			if said = nil; !slices.ContainsFunc(list, f.Same) {
				list = append(list, f)
			}
		} else if said != nil && line != "" && len(said) < 6 {
			said = append(said, line)
		}
	}
	return list
}

// specPanic takes the value and the place of a panic from the lines that follow its report, which
// only names the runtime.
func specPanic(f *Failure, lines []string) {
	const trace = "Full Stack Trace"
	inTrace, value := false, ""
	for _, line := range lines {
		switch line = strings.TrimSpace(line); {
		case strings.HasPrefix(line, "---"):
			return
		case line == trace:
			inTrace = true
		case !inTrace:
			value = cmp.Or(value, line)
		case specFrame.MatchString(line):
			f.Path = specFrame.FindStringSubmatch(line)[1]
			f.Pos, f.Message = path.Base(f.Path), "panic: "+value
			return
		}
	}
}
