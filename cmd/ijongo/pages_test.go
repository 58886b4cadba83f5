package main

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/build"
)

// pages are the pages of the documentation, by their path from the root.
func pages(t *testing.T) map[string]string {
	t.Helper()
	text := map[string]string{}
	for _, pattern := range []string{
		"*.md", "docs/*.md", "docs/*/*.md", "bench/README.md", "bench/raftsim/README.md",
		"examples/README.md", "examples/*/README.md", "examples/*/nodes/README.md",
	} {
		files, err := filepath.Glob(filepath.Join("../..", pattern))
		if err != nil || len(files) == 0 {
			t.Fatalf("%s: %v, %v", pattern, files, err)
		}
		for _, file := range files {
			page, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			text[strings.TrimPrefix(filepath.ToSlash(file), "../../")] = string(page)
		}
	}
	return text
}

var (
	fenced  = regexp.MustCompile("(?ms)^```.*?^```$")
	heading = regexp.MustCompile(`(?m)^#+ (.+)$`)
	link    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	notSlug = regexp.MustCompile(`[^\w -]`)
)

// anchors are those of the headings of a page, as GitHub makes them.
func anchors(page string) map[string]bool {
	all := map[string]bool{"": true}
	for _, h := range heading.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
		all[strings.ReplaceAll(notSlug.ReplaceAllString(strings.ToLower(h[1]), ""), " ", "-")] = true
	}
	return all
}

// TestLinks follows every link from one page of the repository to another.
func TestLinks(t *testing.T) {
	all := pages(t)
	for name, page := range all {
		for _, l := range link.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
			file, anchor, _ := strings.Cut(l[1], "#")
			if strings.Contains(file, "://") {
				continue
			}
			to := name
			if file != "" {
				to = path.Join(path.Dir(name), file)
			}
			if _, err := os.Stat(filepath.Join("../..", to)); err != nil {
				t.Errorf("%s: %s: %v", name, l[1], err)
			} else if anchor != "" && !anchors(all[to])[anchor] {
				t.Errorf("%s: %s: no such heading", name, l[1])
			}
		}
	}
}

// isForUsers reports whether a page is one that users read, and not only those who work on ijongo.
func isForUsers(page string) bool {
	return page != "CONTRIBUTING.md" && !strings.HasPrefix(page, "docs/internals/") && !strings.HasPrefix(page, "bench/")
}

// mayBeLinked matches the paths to which a page for users may link: other pages, the examples, the benchmarks behind
// its figures, and the packages that docs/promises.md lists.
var mayBeLinked = regexp.MustCompile(
	`^([A-Z]+(\.md)?|(docs|examples|bench)/.*|runtime/(nodes|cluster|workload|calls|sim|history)/\w+\.go)$`)

// TestUsersSeeOnlyWhatIsPromised: a link from a page for users would make its target a part of the manual.
func TestUsersSeeOnlyWhatIsPromised(t *testing.T) {
	for _, inner := range []string{"annot/doc.go", "internal/cover/doc.go", "runtime/tool/wire/doc.go", "runtime/tool/probe/near.go"} {
		if mayBeLinked.MatchString(inner) {
			t.Fatalf("%s may be linked", inner)
		}
	}
	for name, page := range pages(t) {
		if !isForUsers(name) {
			continue
		}
		for _, l := range link.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
			file, _, _ := strings.Cut(l[1], "#")
			isLocal := file != "" && !strings.Contains(file, "://")
			if isLocal && !mayBeLinked.MatchString(path.Join(path.Dir(name), file)) {
				t.Errorf("%s: %s is not promised (say on the page what users need, or drop the link)", name, l[1])
			}
		}
	}
}

// TestLinesAreShort: prose ends at column 120. Tables and code cannot be wrapped.
func TestLinesAreShort(t *testing.T) {
	for name, page := range pages(t) {
		for line := range strings.Lines(fenced.ReplaceAllString(page, "")) {
			line = strings.TrimRight(line, "\n")
			if len([]rune(line)) > 120 && !strings.HasPrefix(line, "|") && !strings.HasPrefix(line, "    ") {
				t.Errorf("%s: %d columns: %s", name, len([]rune(line)), line)
			}
		}
	}
}

var namedFlag = regexp.MustCompile("`-([\\w-]+)[^`]*`")

// TestNamedFlags checks that the pages on the commands name no flag that no command has.
func TestNamedFlags(t *testing.T) {
	flags := map[string]bool{"h": true}
	for _, name := range commandNames() {
		flagsOf(t, name).VisitAll(func(f *flag.Flag) { flags[f.Name] = true })
	}
	for name, page := range pages(t) {
		if name != "docs/reference/commands.md" && path.Dir(name) != "docs/guides" {
			continue
		}
		for _, f := range namedFlag.FindAllStringSubmatch(page, -1) {
			if !flags[f[1]] {
				t.Errorf("%s: no command has a flag %s", name, f[0])
			}
		}
	}
}

// TestIndex checks that the README links to every page of the manual.
func TestIndex(t *testing.T) {
	all := pages(t)
	for name := range all {
		if strings.HasPrefix(name, "docs/") && !strings.Contains(all["README.md"], "]("+name+")") {
			t.Errorf("README.md does not link to %s", name)
		}
	}
}

var (
	fuzzCommand = regexp.MustCompile(`ijongo fuzz (?:[^\n\x60]*\\\n)*[^\n\x60]*?(\./examples/[\w./-]+)`)
	runFlag     = regexp.MustCompile(`-run '?([^' ]+)`)
)

// TestFuzzCommands: each documented search of an example names one fuzz function.
func TestFuzzCommands(t *testing.T) {
	n := 0
	for name, page := range pages(t) {
		for _, c := range fuzzCommand.FindAllStringSubmatch(page, -1) {
			p, err := build.Find(t.Context(), filepath.Join("../..", c[1]))
			if err != nil {
				t.Errorf("%s: %s: %v", name, c[0], err)
				continue
			}
			pattern := ""
			if run := runFlag.FindStringSubmatch(c[0]); run != nil {
				pattern = run[1]
			}
			if _, err := p.Select(pattern); err != nil {
				t.Errorf("%s: %s: %v", name, c[0], err)
			}
			n++
		}
	}
	if n < 15 {
		t.Errorf("only %d commands found", n)
	}
}

// TestExcerpts checks that the code that pages quote is that of the examples.
func TestExcerpts(t *testing.T) {
	for _, c := range []struct {
		page, language string
		blocks         int
		examples       []string
	}{
		{"README.md", "go", 3, []string{"first/node_test.go"}},
		{"docs/guides/dependencies.md", "go", 2, []string{"dependencies/service_test.go", "mysql/harness_test.go"}},
	} {
		var source strings.Builder
		for _, name := range c.examples {
			data, err := os.ReadFile("../../examples/" + name)
			if err != nil {
				t.Fatal(err)
			}
			source.Write(data)
		}
		blocks := strings.Split(pages(t)[c.page], "```"+c.language+"\n")[1:]
		for _, block := range blocks {
			if block, _, _ = strings.Cut(block, "```"); !strings.Contains(source.String(), block) {
				t.Errorf("%s: not in %s:\n%s", c.page, strings.Join(c.examples, " or "), block)
			}
		}
		if len(blocks) < c.blocks {
			t.Errorf("%s: %d blocks, want at least %d", c.page, len(blocks), c.blocks)
		}
	}
}

// TestFoundBugs checks that each report in docs/found is listed once, and that the pages have the number of those that count.
func TestFoundBugs(t *testing.T) {
	all := pages(t)
	reports, err := fs.Glob(os.DirFS("../../docs"), "found/*/report.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, report := range reports {
		if n := strings.Count(all["docs/found.md"]+all["examples/README.md"], report); n != 1 {
			t.Errorf("%s is listed %d times", report, n)
		}
	}
	count := fmt.Sprint(strings.Count(all["docs/found.md"], "/report.md)"), " bugs")
	for _, name := range []string{"README.md", "docs/found.md"} {
		if !strings.Contains(all[name], count) {
			t.Errorf("%s does not say %q", name, count)
		}
	}
}

// hexWord matches a word of 7 to 40 hex digits that is not part of a path or a version.
var hexWord = regexp.MustCompile(`(?:^|[^\w./-])([0-9a-f]{7,40})\b`)

// commitHashes returns the words of text that look like commit hashes: those with both digits and letters.
func commitHashes(text string) (hashes []string) {
	for _, m := range hexWord.FindAllStringSubmatch(text, -1) {
		if strings.ContainsAny(m[1], "0123456789") && strings.ContainsAny(m[1], "abcdef") {
			hashes = append(hashes, m[1])
		}
	}
	return hashes
}

// TestNoCommitHashes checks that pages describe the present. Only the changelog names commits.
func TestNoCommitHashes(t *testing.T) {
	const sample = "commit 6af1f14 (`c21abd8`), -events 3000000, defaced, failures/stale-d968c703/input"
	if got, want := commitHashes(sample), []string{"6af1f14", "c21abd8"}; !slices.Equal(got, want) {
		t.Fatalf("commitHashes(%q) = %q, want %q", sample, got, want)
	}
	for name, page := range pages(t) {
		if hashes := commitHashes(fenced.ReplaceAllString(page, "")); len(hashes) > 0 && name != "CHANGELOG.md" {
			t.Errorf("%s names commits %q", name, hashes)
		}
	}
}

var (
	code     = regexp.MustCompile("`([^`]+)`")
	fileName = regexp.MustCompile(`^[\w.-]+(/[\w.-]+)*$`)
)

// TestPathsExist checks the paths that the pages for contributors name. A path begins with a directory of the
// repository, of the runtime or of the command's packages.
func TestPathsExist(t *testing.T) {
	existsInSomeBase := func(name string) bool {
		return slices.ContainsFunc([]string{".", "runtime", "cmd/internal"}, func(base string) bool {
			_, err := os.Stat(filepath.Join("../..", base, name))
			return err == nil
		})
	}
	all := pages(t)
	for _, page := range []string{"CONTRIBUTING.md", "docs/internals/README.md"} {
		for _, c := range code.FindAllStringSubmatch(all[page], -1) {
			name := strings.TrimSuffix(strings.TrimPrefix(c[1], "./"), "/...")
			first, _, _ := strings.Cut(name, "/")
			if fileName.MatchString(name) && existsInSomeBase(first) && !existsInSomeBase(name) {
				t.Errorf("%s: %s does not exist", page, name)
			}
		}
	}
}
