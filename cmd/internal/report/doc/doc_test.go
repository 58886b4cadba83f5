package doc

import (
	"slices"
	"strings"
	"testing"
)

func sample(d *Document) {
	d.Gap()
	d.Section("Lost by %s", "@me\nagain")
	d.Field("cause", "%s, %.3s", Name("a *b*"), "abcdef")
	d.Field("", "in %s", "f")
	d.Heading(3, "More")
	d.Fact("runs", "%d%s", 7, If(true, " of %q", Code("x")).If(false, " and more"))
	d.Quote("```\n\tgo\n")
	d.Table("NO\tROWS")
	d.Table("NAME\tN")
	d.Row("%s\t%3d", "a\tb", 1)
}

func TestText(t *testing.T) {
	const want = "Lost by @me\\nagain:\n\n    cause:    a *b*, abc…\n              in f\n\n" +
		"  runs        7 of \"x\"\n    ```\n    \tgo\n\nNAME  N\na\\tb    1\n"
	if got := Text(sample); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestMarkdown(t *testing.T) {
	const want = "## Lost by `@me\\nagain`\n\n**cause:** `a *b*`, `abc…`\n\n```text\nin f\n```\n\n### More\n\n" +
		"- runs: 7 of `\"x\"`\n\n````text\n```\n\tgo\n````\n\n```text\nNAME  N\na\\tb    1\n```\n"
	if got := Markdown(sample); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestScreenLowersDetailBeforeItCuts(t *testing.T) {
	for fixed, line := range map[int]string{8: "detail 3\n", 100: "detail 0\n"} {
		got := Screen(func(d *Document) {
			for range fixed + 10*d.Detail {
				d.Line("detail %d", d.Detail)
			}
		}, "more")
		if got != strings.Repeat(line, ScreenLines-2)+"\nmore\n" {
			t.Errorf("with %d fixed lines: got\n%s", fixed, got)
		}
	}
}

func TestScreenIsNarrow(t *testing.T) {
	got := split(Screen(func(d *Document) { d.Code(F("%s", strings.Repeat("größe ", 100))) }, "more"))
	wide := slices.ContainsFunc(got, func(line string) bool { return len([]rune(line)) > ScreenColumns })
	if wide || len(got) != 5 || !strings.HasPrefix(got[1], "      ") || !strings.HasSuffix(got[2], "…") {
		t.Errorf("got %q, want three indented lines that fit and end with an ellipsis", got)
	}
}

func TestScreenCutsAnEndlessWord(t *testing.T) {
	got := split(Screen(func(d *Document) { d.Code(F("%s", strings.Repeat("größe", 100))) }, "more"))
	if len(got) != 3 || len([]rune(got[0])) > 3*ScreenColumns || !strings.HasSuffix(got[0], "…") {
		t.Errorf("got %q, want as much as three lines hold, and an ellipsis", got)
	}
}

func TestWrap(t *testing.T) {
	for text, want := range map[string]string{
		"the search needs -keep-going":        "the search needs|-keep-going",
		"see a/very-long-path/to-a/file.go:3": "see|a/very-long-path/to-a/file.go:3",
		"faults: pause 1, kill 12, cut 3":     "faults: pause 1,|kill 12, cut 3",
		"one, and then a longer sentence":     "one, and then a longer|sentence",
	} {
		if got := strings.Join(wrap(text, 22), "|"); got != want {
			t.Errorf("wrap(%q) = %q, want %q", text, got, want)
		}
	}
}
