package flake

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/testpattern"
)

// A filter is the pattern of -run or -skip. As in package testing, | divides it into
// alternatives, and / each of those into levels of subtests.
type filter []alternative

type alternative struct {
	top *regexp.Regexp
	sub string // the other levels, with the slash before them
}

// parseFilter parses the value of a flag. An empty pattern has no alternatives.
func parseFilter(flag, pattern string) (f filter, err error) {
	if pattern == "" {
		return nil, nil
	}
	for _, text := range testpattern.Split(pattern, '|') {
		levels := testpattern.Split(text, '/')
		a := alternative{sub: text[len(levels[0]):]}
		for _, level := range slices.Backward(levels) {
			if a.top, err = regexp.Compile(level); err != nil {
				return nil, fmt.Errorf("-%s %s: %w", flag, pattern, err)
			}
		}
		f = append(f, a)
	}
	return f, nil
}

// subtests returns the patterns for subtests of the alternatives that match a top-level test.
// That of an alternative that takes the whole test is empty.
func (f filter) subtests(test string) (subs []string) {
	for _, a := range f {
		if a.top.MatchString(test) {
			subs = append(subs, a.sub)
		}
	}
	return subs
}

// Pattern is what go test -run wants to run one test, or one subtest.
func Pattern(test string) string { return "^" + strings.ReplaceAll(test, "/", "$/^") + "$" }

// pattern is the value of -run for these tests, and those of their subtests that are selected.
func (b *Binary) pattern(tests ...string) string {
	var whole, list []string
	for _, test := range tests {
		subs := b.filter.subtests(test)
		if b.filter == nil && b.Sub != "" {
			subs = []string{"/" + b.Sub}
		}
		if subs == nil || slices.Contains(subs, "") {
			whole = append(whole, test)
			continue
		}
		for _, sub := range subs {
			list = append(list, Pattern(test)+sub)
		}
	}
	if len(whole) == 1 {
		list = append(list, Pattern(whole[0]))
	} else if len(whole) > 1 {
		list = append(list, "^("+strings.Join(whole, "|")+")$") // package testing compiles each alternative for each test
	}
	return strings.Join(list, "|")
}
