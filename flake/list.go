package flake

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Tests lists the tests, examples and fuzz tests that run names and skip does
// not. The binary is asked in a world, where its TestMain is in nobody's way.
func (b *Binary) Tests(ctx context.Context, run, skip string) (tests []*Test, err error) {
	pattern, sub := cutPattern(run)
	b.Sub = sub
	left, below := cutPattern(skip)
	if below != "" {
		b.Args = append(b.Args, "-test.skip="+skip)
	}
	out, err := regexp.Compile(left)
	if err != nil {
		return nil, fmt.Errorf("-skip: %w", err)
	}
	dir, err := b.Scratch.Folder("list", b.Package)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, removeAll(dir)) }()
	p := process{binary: b, log: filepath.Join(dir, "log")}
	if pattern == "" {
		pattern = "."
	}
	env := append(World{Date: b.Date}.Environment(), "TMPDIR="+dir, "PWD="+b.Dir)
	if err := p.run(ctx, []string{"-test.list=" + pattern}, env); err != nil {
		return nil, err
	}
	log, err := readLog(p.log)
	if err != nil {
		return nil, err
	}
	if !p.state.Success() {
		return nil, fmt.Errorf("%s: cannot list the tests: %v\n%s", b.Package, p.state, log)
	}
	names := strings.Fields(log)
	slices.Sort(names)
	for _, name := range slices.Compact(names) { // a package and its _test package may both have a test of that name
		if isTest.MatchString(name) && (left == "" || below != "" || !out.MatchString(name)) {
			tests = append(tests, &Test{Binary: b, Name: name})
		}
	}
	return tests, nil
}

var isTest = regexp.MustCompile(`^(Test|Example|Fuzz)[\pL\p{Nd}_]*$`)

// cutPattern cuts the pattern of -run or -skip before that for subtests: at the
// first slash that is not in brackets.
func cutPattern(s string) (top, sub string) {
	depth := 0
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '\\':
			i++
		case '(', '[':
			depth++
		case ')', ']':
			depth--
		case '/':
			if depth == 0 {
				return s[:i], s[i+1:]
			}
		}
	}
	return s, ""
}
