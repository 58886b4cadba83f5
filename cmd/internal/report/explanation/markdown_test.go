package explanation

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// reportOf returns one that has a text wherever the user's can be, so many times in each list.
func reportOf(text string, n int) *explain.Report {
	r := &explain.Report{Engine: engines.Cluster, Test: text, Key: text, Text: strings.Repeat(text+"\n", n)}
	r.Replay = explain.Replay{Test: text, Package: text, Checkout: &revision.Checkout{Dir: text}, File: text, Input: r.Text, Commands: []string{text}}
	events := make([]life.Event, n)
	for i := range n {
		events[i] = life.Event{Machine: "a", Text: text}
		r.Summary, r.Replay.Files = append(r.Summary, text), append(r.Replay.Files, text)
		r.Shared = append(r.Shared, trait.Shared{Machine: "a", Text: text, Func: text, Pos: text})
		r.Records = append(r.Records, wire.Record{Kind: wire.Violation, Text: text})
		r.Versions, r.Dependencies = append(r.Versions, explain.Version{Name: text, Version: text}), append(r.Dependencies, explain.Version{Name: text, Version: text})
	}
	r.Cycle = &wire.Cycle{Anomaly: text}
	for range n {
		r.Cycle.Transactions = append(r.Cycle.Transactions, wire.Transaction{Machine: text, Ops: []wire.MicroOp{{Text: text}}, Next: wire.Dependency{Kind: text, Key: text, Why: text}})
	}
	for range 3 {
		r.Lives = append(r.Lives, life.Life{Value: text, Conclusion: text, Doubts: r.Summary, Events: events})
	}
	return r
}

// keyLinesOf returns the code in the section on the lines that matter.
func keyLinesOf(r *explain.Report) string {
	_, code, _ := strings.Cut(doc.Markdown(sections{r}.keyLines), "```text\n")
	return strings.TrimSuffix(code, "```\n")
}

var ticks = regexp.MustCompile("`+")

// outsideCode returns Markdown without its fenced blocks and code spans, as CommonMark finds them.
func outsideCode(t *testing.T, markdown string) (prose string) {
	t.Helper()
	fence := ""
	for line := range strings.Lines(markdown) {
		trimmed := strings.TrimSpace(line)
		info := strings.TrimLeft(trimmed, "`")
		switch run := strings.TrimSuffix(trimmed, info); {
		case fence != "" && info == "" && len(run) >= len(fence):
			fence = ""
		case fence != "":
		case len(run) >= 3 && !strings.Contains(info, "`"):
			fence = run
		default:
			open, from := "", 0
			for _, at := range ticks.FindAllStringIndex(line, -1) {
				if run := line[at[0]:at[1]]; open == "" {
					prose, open, from = prose+line[from:at[0]], run, at[0]
				} else if run == open {
					open, from = "", at[1]
				}
			}
			prose += line[from:]
		}
	}
	if fence != "" {
		t.Errorf("the fence %s is not closed", fence)
	}
	return prose
}

func TestMarkdownKeepsText(t *testing.T) {
	const text = "ask @someone of #12 or GH-3\n```\n````\n# title <img src=x> [a](http://example.com) ` *b* \x1b[2J"
	markdown := BugReport(reportOf(text, 2))
	prose := outsideCode(t, markdown)
	for _, markup := range []string{"@", "#12", "GH-3", "# title", "<img", "[a]", "*b*", "`"} {
		if strings.Contains(prose, markup) || !strings.Contains(markdown, markup) {
			t.Errorf("%q is missing, or outside code in\n%s", markup, prose)
		}
	}
	if strings.Contains(markdown, "\x1b") {
		t.Error("it has a control character")
	}
}

func TestMarkdownFitsIssue_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, text := range []string{"a", strings.Repeat("`", 2000), strings.Repeat("\u202e @ a", 400)} {
		markdown := BugReport(reportOf(text, 120))
		outsideCode(t, markdown)
		if len(markdown) > doc.MaxIssue || !strings.Contains(markdown, "## To replay it") {
			t.Errorf("%.10q: %d bytes, which end in %q", text, len(markdown), markdown[len(markdown)-100:])
		}
		if lacks := strings.Contains(markdown, "too many for this report"); lacks != (text != "a") {
			t.Errorf("%.10q: the input is left out: %v", text, lacks)
		}
	}
}

func TestMarkdownHidesPaths(t *testing.T) {
	r := reportOf("open /home/me/kv/a.go", 2)
	r.Paths.Add("/home/me", "$HOME")
	r.Paths.Add("/home/me/kv", "example.com/kv")
	if markdown := BugReport(r); strings.Contains(markdown, "/home/me") {
		t.Errorf("a path is in\n%s", markdown)
	}
	r.Paths.Add("/kv", "$PWD")
	r.Paths.Add("/", "$HOME")
	for text, want := range map[string]string{
		"\t/home/me/kv/kv/a.go:7 /home/me/kv2": "\texample.com/kv/kv/a.go:7 $HOME/kv2",
		"/home/mean GET /x/kv example.com/kv":  "/home/mean GET /x/kv example.com/kv",
		`"/home/me":/home/me,file:///kv/x`:     `"$HOME":$HOME,file://$PWD/x`,
	} {
		if got := r.Paths.Hide(text); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
}

func TestTitleKeepsBackquotes(t *testing.T) {
	r := reportOf("the `lock` is held", 2)
	if title, _, _ := strings.Cut(BugReport(r), "\n"); !strings.Contains(title, "`` `lock` ``") {
		t.Errorf("got %s", title)
	}
}

func TestMarkdownClones(t *testing.T) {
	r := reportOf("a", 1)
	r.Replay.Checkout = &revision.Checkout{Commit: "1234abc", Dir: "test/my harness", Remote: "https://example.com/kv"}
	const want = "```sh\ngit clone https://example.com/kv harness\ngit -C harness checkout 1234abc\ncd 'harness/test/my harness'\n```"
	if markdown := BugReport(r); !strings.Contains(markdown, want) {
		t.Errorf("no commands in\n%s", markdown)
	}
	r.Replay.Local = []string{"example.com/server"}
	if markdown := BugReport(r); strings.Contains(markdown, "git clone") || !strings.Contains(markdown, "does not have `example.com/server`") {
		t.Errorf("a harness is cloned without its server in\n%s", markdown)
	}
	r.Replay.Checkout.Dirty = true
	if markdown := BugReport(r); strings.Contains(markdown, "git clone") || !strings.Contains(markdown, "with changes since the commit `1234abc`") {
		t.Errorf("a changed harness is cloned in\n%s", markdown)
	}
}

// Among many steps, losses and lines of output, the key lines have the few that matter most.
func TestKeyLines(t *testing.T) {
	r := &explain.Report{Engine: engines.Cluster, Text: "lost\n#1 add v1 at a: ok", Study: &cause.Study{Needs: []cause.Need{{Step: 0, Needed: true}, {Step: 1}}}}
	add := func(kind wire.RecordKind, step int, text string) {
		r.Records = append(r.Records, wire.Record{At: time.Duration(1+len(r.Records)) * time.Second, Kind: kind, Machine: "a", Step: step, Text: text})
	}
	add(wire.Printed, 0, "#1 add v1 at a: ok")
	add(wire.Injected, 0, "kill a")
	add(wire.Printed, 0, "torn tail")
	for i := range 100 {
		add(wire.Injected, 1+i, "pause a")
		add(wire.Printed, 0, fmt.Sprint("tick ", i))
		add(wire.Disk, 0, "the power cut loses a write")
	}
	add(wire.Violation, 0, "lost\nmore")
	r.Records = append(r.Records, wire.Record{At: 304*time.Second + time.Nanosecond, Kind: wire.Printed, Machine: "harness", Text: "lost"})
	r.Shared = []trait.Shared{{At: 3001 * time.Millisecond, Machine: "a", Text: "prints torn tail", Printed: "torn tail", Likeliest: true}}
	r.Lives = []life.Life{{Value: "v1", Events: []life.Event{
		{At: 3500 * time.Millisecond, Machine: "a", Text: "truncates it", Callers: []wire.Frame{{Func: "kv.open", Pos: "kv/log.go:7"}}, Decisive: true},
	}}}
	got := keyLinesOf(r)
	const first = "1.000000 a| #1 add v1 at a: ok\n2.000000 a| step 0: kill a\n3.000000 a| torn tail\n3.500000 a| [v1] kv.open (log.go:7): truncates it\n"
	if strings.Count(got, "\n") != explain.KeyLines || !strings.HasPrefix(got, first) || !strings.HasSuffix(got, "304.000000 harness| lost\n304.000000 a| violated: lost\n") {
		t.Errorf("got\n%s", got)
	}

	// What another run has shown has no place among them, unless that run is nearly the same.
	r.Shared[0].Text, r.Shared[0].Printed, r.OtherRun = "takes the error path", "", true
	for _, r.NearRun = range []bool{false, true} {
		if got := keyLinesOf(r); strings.Contains(got, "3.001000 a| [finding] takes the error path\n") != r.NearRun {
			t.Errorf("near: %v; got\n%s", r.NearRun, got)
		}
	}
	r.Shared[0].Printed, r.Shared[0].At, r.NearRun = "tick 7", 152*time.Second, false
	if got := keyLinesOf(r); !strings.Contains(got, "152.000000 a| tick 49\n") {
		t.Errorf("the line of another run is not found: got\n%s", got)
	}
}
