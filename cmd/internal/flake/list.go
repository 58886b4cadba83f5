package flake

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Tests lists the tests, examples and fuzz tests that run names and skip does
// not. The binary is asked in a world, where its TestMain is in nobody's way.
func (b *Binary) Tests(ctx context.Context, run, skip string) (tests []*Test, err error) {
	if b.filter, err = parseFilter("run", run); err != nil {
		return nil, err
	}
	if len(b.filter) == 1 {
		b.Sub = strings.TrimPrefix(b.filter[0].sub, "/")
	}
	skipped, err := parseFilter("skip", skip)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(skipped, func(a alternative) bool { return a.sub != "" }) {
		b.Args = append([]string{"-test.skip=" + skip}, b.Args...) // an operand among the others ends the flags
	}
	names, err := b.list(ctx)
	if err != nil {
		return nil, err
	}
	for _, name := range ordered.Distinct(names) { // a package and its _test package may both have a test of that name
		if isTest.MatchString(name) && (run == "" || b.filter.subtests(name) != nil) && !slices.Contains(skipped.subtests(name), "") {
			tests = append(tests, &Test{Binary: b, Name: name})
		}
	}
	return tests, nil
}

var isTest = regexp.MustCompile(`^(Test|Example|Fuzz)[\pL\p{Nd}_]*$`)

// list returns the lines that the binary prints for -test.list.
func (b *Binary) list(ctx context.Context) (lines []string, err error) {
	dir, err := b.Scratch.Folder("list", b.Package)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, lease.RemoveAll(dir)) }()
	p := process{binary: b, log: filepath.Join(dir, "log")}
	env := append(World{Date: b.Date}.Environment(), "TMPDIR="+dir)
	if err := p.run(ctx, append([]string{"-test.list=."}, b.Args...), env); err != nil {
		return nil, err
	}
	text, err := os.ReadFile(p.log)
	if err != nil {
		return nil, err
	}
	log := string(text)
	if bad := lineWith(log, "flag provided but not defined", "flag needs an argument", "invalid value", "invalid boolean"); bad != "" && p.status.ExitStatus() != 0 {
		return nil, fmt.Errorf("%s: %s (neither ijongo test, go test nor these tests accept it)", b.Package, bad)
	}
	if p.status.ExitStatus() != 0 {
		return nil, fmt.Errorf("%s: cannot list the tests: %s\n%s", b.Package, p.ending(), log)
	}
	return strings.Split(log, "\n"), nil
}
