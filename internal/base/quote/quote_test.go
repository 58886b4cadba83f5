package quote

import (
	"encoding/json"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

var awkward = []string{
	"", "plain", "my results", "it's", `"q"`, `back\slash`, "$(echo no)", "`echo no`", "$HOME", "~", "*", "a;b|c&d", "#", "{a,b}", "!",
	"=ls", "line\nbreak\n", "tab\t", "\x1b[2J", "cr\r\n", "\xff\xc3", "\u009b\u202e\x7f", "Größe/試験", "no\u00a0break", "%s\x01%d",
	"a\n \u00a0::error:::b", "###[error]", "[::1]:80",
}

func TestShellRoundTrip(t *testing.T) {
	line := `printf '%s\0' ` + Shell(awkward...)
	if Workflow(Terminal(line)) != line {
		t.Errorf("printing changes %q", line)
	}
	for _, shell := range []string{"sh", "bash", "zsh"} {
		if _, err := exec.LookPath(shell); err != nil && shell != "sh" {
			continue
		}
		out, err := exec.Command(shell, "-c", line).Output()
		if err != nil {
			t.Fatalf("%s: %v", shell, err)
		}
		if got := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00"); !slices.Equal(got, awkward) {
			t.Errorf("%s reads\n%q, want\n%q", shell, got, awkward)
		}
	}
}

func TestSpelling(t *testing.T) {
	for _, c := range [][2]string{
		{Shell("go", "test", "-run=FuzzGröße/a-1", "./p"), "go test -run=FuzzGröße/a-1 ./p"},
		{Shell("my results", "it's", ""), `'my results' 'it'\''s' ''`},
		{Assignments("A=1", "B=b c=d"), "A=1 B='b c=d'"},
		{Terminal("a\tb\nü\ufffd"), "a\tb\nü\ufffd"},
		{Terminal("\x1b]0;title\a\x00\r\xff\u009b\u202e"), `\x1b]0;title\x07\x00\r\xff\u009b\u202e`},
		{Workflow("::error::a\n \t\u00a0::b\r::c"), `:\u003aerror::a` + "\n \t\u00a0" + `:\u003ab` + "\r" + `:\u003ac`},
		{Workflow("a ##[error]b ###[c]"), `a ##\u005berror]b ###\u005bc]`},
		{Workflow("a ::b\n: :\n:\n: #[ # #["), "a ::b\n: :\n:\n: #[ # #["},
		{Line("a\tb\nc\x1b"), `a\tb\nc\x1b`},
		{Code("<img src=x> *a*\n# b"), "`<img src=x> *a*\\n# b`"},
		{Markdown("failed sum_test.go:9 (größe)"), "failed sum_test.go:9 (größe)"},
		{Markdown("a _b_"), "`a _b_`"},
		{Markdown("1. a"), "`1. a`"},
		{Markdown("ask @a"), "`ask @a`"},
		{Markdown("see http://example.com"), "`see http://example.com`"},
		{Sentence("With \"kill a\", 3 of 20 fail (15%): x = 1."), "With \"kill a\", 3 of 20 fail (15%): x = 1."},
		{Sentence("1. ask @a #2 or GH-3 of (*T).m at http://a.b, www.a.b\n# :x:"), "`1.` ask `@a #2` or `GH-3` of `(*T).m` at `http://a.b, www.a.b\\n# :x`:"},
		{Sentence("It is in (*T).m."), "It is in `(*T).m`."},
		{Sentence("(*T).m takes `if err != nil {`, and `a`<b> `c"), "`(*T).m` takes `if err != nil {`, and `` `a`<b> `c ``"},
		{Words("the `a b` lock"), "the `` `a b` `` lock"},
		{Sentence("It has ended (-time sets it)."), "It has ended (`-time` sets it)."},
		{Sentence("Run ./..."), "Run `./...`"},
		{Sentence("- <b> a`b [c](d)"), "``- <b> a`b [c](d)``"},
		{Code("a ``b`` c"), "```a ``b`` c```"},
		{Code("`a"), "`` `a ``"},
		{Code(" a "), "`  a  `"},
		{Code(""), "` `"},
		{Fence("text", "a\n"), "```text\na\n```"},
		{Fence("", "a\n````\r# b"), "`````\na\n````\\r# b\n`````"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}

func TestTerminalKeepsJSON(t *testing.T) {
	const want = "\x00\x1b\x7f\u0085\u009b\u202e\\ü\n::a \\##[b]"
	text, err := json.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}
	var got string
	if err := json.Unmarshal([]byte(Workflow(Terminal(string(text)))), &got); err != nil || got != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestWriterJoinsCharacters(t *testing.T) {
	text := strings.Join(awkward, "") + "😀\xf0\x9f"
	for size := 1; size <= 5; size++ {
		var got strings.Builder
		w := NewWriter(&got)
		for chunk := range slices.Chunk([]byte(text), size) {
			if n, err := w.Write(chunk); n != len(chunk) || err != nil {
				t.Fatalf("Write(%q) = %d, %v", chunk, n, err)
			}
		}
		if err := w.Flush(); err != nil || got.String() != Workflow(Terminal(text)) {
			t.Errorf("in writes of %d bytes: %q, %v, want %q", size, got.String(), err, Workflow(Terminal(text)))
		}
	}
}

func TestCut(t *testing.T) {
	for s, want := range map[string]string{"": "", "größe": "größe", "größer": "größe…"} {
		if got := Cut(s, 5); got != want {
			t.Errorf("%q: got %q, want %q", s, got, want)
		}
	}
}
