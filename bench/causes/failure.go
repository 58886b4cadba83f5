package causes

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// A Failure is a scenario whose cause is known. Its paths are relative to the root of the repository.
type Failure struct {
	Name     string
	Scenario string
	Page     string // in docs/found, or ""
}

// marker is the heading of a page below which all is generated.
const marker = "\n## What ijongo reports\n"

var scenarioLink = regexp.MustCompile(`\]\(([^)]+\.scenario)\)`)

// Failures returns those of the repository in a directory.
func Failures(root string) (all []Failure, err error) {
	glob := func(pattern string) []string {
		paths, _ := filepath.Glob(filepath.Join(root, pattern)) // the patterns are valid
		for i := range paths {
			paths[i], _ = filepath.Rel(root, paths[i]) // they are below it
		}
		return paths
	}
	for _, page := range glob("docs/found/*/report.md") {
		text, err := os.ReadFile(filepath.Join(root, page))
		if err != nil {
			return nil, err
		}
		head, _, generated := strings.Cut(string(text), marker)
		link := scenarioLink.FindStringSubmatch(head)
		if link == nil || !generated {
			return nil, fmt.Errorf("%s: no link to a scenario above the heading %q", page, strings.TrimSpace(marker))
		}
		all = append(all, Failure{filepath.Base(filepath.Dir(page)), filepath.Join(filepath.Dir(page), link[1]), page})
	}
	const own = "bench/causes/testdata/"
	for _, file := range append(glob(own+"*/failure.scenario"), glob(own+"*/harness/failure.scenario")...) {
		name, _, _ := strings.Cut(strings.TrimPrefix(filepath.ToSlash(file), own), "/")
		all = append(all, Failure{Name: name, Scenario: file})
	}
	return all, nil
}

// WithReport returns a page with a new bug report below its head. The head has the title, so the report loses its
// own, and its headings go down a level.
func WithReport(page, report string) string {
	head, _, _ := strings.Cut(page, marker)
	_, report, _ = strings.Cut(report, "\n")
	return head + marker + strings.ReplaceAll(report, "\n## ", "\n### ")
}
