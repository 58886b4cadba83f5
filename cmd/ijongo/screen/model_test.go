package screen

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var update = flag.Bool("update", false, "update the golden screens")

// progress is the progress of a campaign after n seconds.
func progressAt(n int) progress.Progress {
	return progress.Progress{
		Elapsed: time.Duration(n) * time.Second, Workers: 2, Runs: uint64(30000 * n), PerSec: uint64(30000 + 100*n), Events: uint64(5000000 * n),
		Corpus: 40 * n, Values: 100 * n, Cells: 20 * n, Edges: 400 + n, Bins: 60 * n, Wanted: 3903,
		Groups:  []progress.Group{{Covered: 121, Wanted: 122}, {Name: "cluster", Covered: 2857, Wanted: 3173}, {Name: "node", Covered: 364, Wanted: 423}},
		Best:    []progress.Best{{Verb: "max", Name: "termAtElection", Value: "2339"}, {Verb: "max", Name: "unapplied", Value: "769"}},
		Arms:    []wire.Arm{{Name: "random", Share: 1.0 / 3, Finds: 17}, {Name: "archive", Share: 0.5, Finds: 94}, {Name: "edges", Share: 1.0 / 6, Finds: 12}},
		Checked: 1000, Equal: 998, Unstable: []string{"set luck"}, Muted: []string{"set term, index"},
		Channels: []wire.Channel{{Name: "edges", Finds: 73}, {Name: "bins", Finds: 136}},
		KeptFor:  []string{"cross cluster.election", "point node.role"},
		LastFind: time.Duration(n)*time.Second - 2*time.Second, Failures: 1,
	}
}

func shown() *model {
	m := newModel("FuzzRaft of example.com/raft", "seed 1, 2 workers, .ijongo/FuzzRaft", func() {})
	for n := range 61 {
		m.Update(progressAt(n))
	}
	p := progressAt(61)
	p.Account = &wire.Account{Faults: []wire.FaultCount{{Name: "kill", Injected: 31}, {Name: "partition", Injected: 9}, {Name: "wipe"}}}
	p.Workloads = &wire.Workloads{Kinds: []wire.OpKind{{Workload: "Set", Name: "add", OK: 444, Rejected: 20}}}
	p.Sweep = &progress.Sweep{Lists: []cover.CrossTotal{{Name: "changes", Bins: 40, Hit: 10}}, Rest: 5 * time.Minute}
	m.Update(p)
	oneKill, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nat 1s: kill a for 1s\n"))
	if err != nil {
		panic(err)
	}
	for _, f := range []*folder.Failure{
		{Key: "out of memory in raft.grow", Text: "it holds 2 GB", Size: 7, Events: true, Hits: 12, Runs: 20},
		{Key: "reads are fresh", Size: 900},
		{Key: "reads are fresh", Text: "#38 lacks v16", Size: 1, Steps: true, Scenario: string(oneKill.Format()), Parsed: oneKill},
	} {
		m.Update(finding{f, report.Finding(f, nil)})
	}
	return m
}

// TestAFailureIsShownInFull scrolls through a long message on a small screen.
func TestAFailureIsShownInFull(t *testing.T) {
	m := newModel("", "", func() {})
	m.Update(tea.WindowSizeMsg{Width: 30, Height: 4})
	f := &folder.Failure{Key: strings.Repeat("lost ", 20), Text: strings.Repeat("\tdir/世界-a.go:1 ", 20) + strings.Repeat("x", 99) + "\x1b[2J"}
	text, read := report.Finding(f, nil), ""
	m.Update(finding{f, text})
	for range 100 {
		read += strings.Split(ansi.Strip(m.draw()), "\n")[2]
		m.Update(tea.KeyPressMsg{Code: tea.KeyDown})
	}
	if !strings.Contains(strings.Join(strings.Fields(read), ""), strings.Join(strings.Fields(text), "")) {
		t.Errorf("it shows\n%s\nof\n%s", read, text)
	}
	if m.Update(tea.KeyPressMsg{Code: tea.KeyHome}); m.top != 0 {
		t.Errorf("Home goes to line %d", m.top)
	}
}

// TestScreens compares screens of several sizes with testdata.
func TestScreens(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {80, 40}, {120, 30}, {40, 10}} {
		name := fmt.Sprintf("%dx%d", size[0], size[1])
		m := shown()
		m.Update(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		text := ansi.Strip(m.draw())
		lines := strings.Split(text, "\n")
		if len(lines) != size[1] {
			t.Errorf("%s: %d lines", name, len(lines))
		}
		for _, l := range lines {
			if ansi.StringWidth(l) > size[0] {
				t.Errorf("%s: too wide: %q", name, l)
			}
		}
		path := filepath.Join("testdata", name+".golden")
		if *update {
			if err := os.WriteFile(path, []byte(trim(text)), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if trim(text) != string(want) {
			t.Errorf("%s:\n%s\nwant\n%s", name, text, want)
		}
	}
}

// trim removes blanks at the ends of lines, which editors remove too.
func trim(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return strings.Join(lines, "\n") + "\n"
}

// TestInstancesOfAFL shows the statistics of afl-fuzz instead of those that only the native
// engine has.
func TestInstancesOfAFL(t *testing.T) {
	m := newModel("FuzzRaft", "", func() {})
	p := progressAt(1)
	p.Arms, p.Channels, p.Groups, p.Best = nil, nil, nil, nil
	p.AFL = &progress.Instances{Stability: 0.995, Crashes: 3, Hangs: 1, Imported: 12, Cycles: 4}
	m.Update(p)
	text := ansi.Strip(m.draw())
	for _, want := range []string{"stability", "99.50 %", "cycle 5", "crashes: 3, hangs: 1", "12 imported"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
	for _, no := range []string{"what the runs did", "values  "} {
		if strings.Contains(text, no) {
			t.Errorf("%q in\n%s", no, text)
		}
	}
}

// TestNothingKnownYet draws before the first report, also on a tiny screen.
func TestNothingKnownYet(t *testing.T) {
	m := newModel("FuzzRaft", "", func() {})
	for _, size := range [][2]int{{0, 0}, {1, 1}, {10, 3}, {200, 5}} {
		m.Update(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		m.draw()
		full := shown()
		full.Update(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		full.draw()
	}
}

// TestAKeyStopsInOrder presses q twice: the second one does not wait.
func TestAKeyStopsInOrder(t *testing.T) {
	stops := 0
	m := newModel("", "", func() { stops++ })
	press := func(key tea.KeyPressMsg) tea.Cmd {
		_, cmd := m.Update(key)
		return cmd
	}
	if cmd := press(tea.KeyPressMsg{Code: 'x', Text: "x"}); cmd != nil || stops != 0 {
		t.Errorf("x stops it")
	}
	if cmd := press(tea.KeyPressMsg{Code: 'q', Text: "q"}); cmd != nil || stops != 1 || m.state != "stopping" {
		t.Errorf("q: %d stops, %s", stops, m.state)
	}
	if cmd := press(tea.KeyPressMsg{Code: 'c', Mod: tea.ModCtrl}); cmd == nil || stops != 1 {
		t.Errorf("ctrl-c: %d stops", stops)
	} else if _, ok := cmd().(tea.InterruptMsg); !ok {
		t.Errorf("ctrl-c: %T", cmd())
	}
}

// TestTheHistoryIsBounded: a long campaign does not need more memory.
func TestTheHistoryIsBounded(t *testing.T) {
	m := newModel("", "", func() {})
	for n := range 100000 {
		m.Update(progress.Progress{Elapsed: time.Duration(n) * time.Second, Edges: n})
	}
	if len(m.past) >= samples || len(m.past) < samples/2 || m.past[0].elapsed > 1000*time.Second {
		t.Errorf("%d samples from %v on", len(m.past), m.past[0].elapsed)
	}
	for i := 1; i < len(m.past); i++ {
		if m.past[i].edges <= m.past[i-1].edges {
			t.Fatalf("%v after %v", m.past[i], m.past[i-1])
		}
	}
}

func TestSpark(t *testing.T) {
	for _, c := range []struct {
		values []float64
		width  int
		want   string
	}{
		{nil, 5, ""},
		{[]float64{871, 871}, 5, "▁▁"},
		{[]float64{100, 700, 1000, 1000, 1001, 1001}, 8, "▁█▅▁▂▁"},
		{[]float64{100, 700, 1000, 1000, 1001, 1001}, 3, "█▃▂"},
	} {
		if got := spark(c.values, c.width); got != c.want {
			t.Errorf("%v in %d: %s, want %s", c.values, c.width, got, c.want)
		}
	}
	if got := bar(99, 100, 3) + "|" + bar(0, 0, 2) + "|" + bar(7, 2, 2); got != "██░|░░|██" {
		t.Errorf("%q", got)
	}
}

func TestKeptInputIsNotTheLastNew(t *testing.T) {
	p := &progress.Progress{Elapsed: time.Minute, LastFind: time.Minute}
	p.Growth = &progress.Growth{Run: 7, When: time.Second, What: "cover elected"}
	if label, news := latest(p); label != "last new" || news != "59s ago, cover elected" {
		t.Errorf("got %s: %s", label, news)
	}
}
