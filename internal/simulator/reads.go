package simulator

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"go/scanner"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// The anchors of the edits still match when Go gains a read of the real clock or of randomness
// beside them, and runs then differ without a word. So the reads in the patched files are counted.
// The counts hold for Go 1.27.0 to 1.27.5.

// sources matches the functions that read the real clock or randomness.
var sources = regexp.MustCompile(`^(runtime_|legacy_)?(nanotime1?|walltime|time_now|cputicks|gettimeofday|` +
	`(cheap|fast)?rand(n|32|u?64)?|bootstrapRand|read(Time)?Random|v?getrandom|urandomRead|getEntropy)$`)

// knownReads has a line for each patched file, followed by one for each read in it: a tab, the
// function, the source, and how often it is called there in any tested release.
//
//go:embed reads.txt
var knownReads string

// A tally counts the reads of a file, by "FUNCTION SOURCE".
type tally map[string]int

// parseReads returns the tallies in the format of knownReads, by file.
func parseReads(text string) (map[string]tally, error) {
	all := map[string]tally{}
	var current tally
	for line := range strings.Lines(text) {
		switch {
		case line[0] == '#':
		case line[0] != '\t':
			current = tally{}
			all[strings.TrimSpace(line)] = current
		default:
			var function, source string
			var n int
			if _, err := fmt.Sscan(line, &function, &source, &n); err != nil || current == nil {
				return nil, fmt.Errorf("reads.txt: %q is no read of a file", line)
			}
			current[function+" "+source] = n
		}
	}
	return all, nil
}

// checkReads returns an error if the sources have reads beyond the known ones.
func (tc *toolchain) checkReads() error {
	known, err := parseReads(knownReads)
	if err != nil {
		return err
	}
	var unknown []error
	for _, file := range slices.Sorted(maps.Keys(known)) {
		found, err := tc.reads(file)
		if err != nil {
			return err
		}
		for _, read := range slices.Sorted(maps.Keys(found)) {
			if function, source, _ := strings.Cut(read, " "); found[read] > known[file][read] {
				unknown = append(unknown, fmt.Errorf("%s: %s calls %s (calls: %d, known: %d)", file, function, source, found[read], known[file][read]))
			}
		}
	}
	if unknown != nil {
		return fmt.Errorf("the sources of %s read the real clock or randomness where the simulator does not expect it (%s)\n%w", tc.GOVERSION, tc.remedy(), errors.Join(unknown...))
	}
	return nil
}

// linkname matches the directives by which other packages reach the runtime under names of their own.
var linkname = regexp.MustCompile(`//go:linkname (\w+) runtime\.(\w+)`)

// header matches the beginning of a declaration, with the receiver and name of a function.
var header = regexp.MustCompile(`^func (?:\((?:\w+ )?\*?(\w+)[^)]*\) )?(\w+)|^var `)

// reads counts those of a file below GOROOT/src. It goes by tokens, as the parser of one Go refuses
// the syntax of the next.
func (tc *toolchain) reads(name string) (tally, error) {
	text, err := os.ReadFile(filepath.Join(tc.GOROOT, "src", name))
	if err != nil {
		return nil, err
	}
	aliases := map[string]bool{}
	for _, m := range linkname.FindAllSubmatch(text, -1) {
		aliases[string(m[1])] = sources.Match(m[2])
	}
	var s scanner.Scanner
	file := token.NewFileSet().AddFile(name, -1, len(text))
	s.Init(file, text, nil, 0) // the compiler reports errors
	found, function, callee, body := tally{}, "", "", 0
	for previous := token.ILLEGAL; previous != token.EOF; {
		pos, tok, word := s.Scan()
		at := file.Offset(pos)
		if (tok == token.FUNC || tok == token.VAR) && (at == 0 || text[at-1] == '\n') {
			if m := header.FindSubmatch(text[at:]); m != nil {
				function, body = cmp.Or(strings.TrimPrefix(string(m[1])+"."+string(m[2]), "."), "init"), at+len(m[0])
			}
		}
		if tok == token.LPAREN && callee != "" && (aliases[callee] || sources.MatchString(callee)) {
			found[function+" "+callee]++
		}
		if callee = ""; tok == token.IDENT && previous != token.PERIOD && at >= body {
			callee = word
		}
		previous = tok
	}
	return found, nil
}
