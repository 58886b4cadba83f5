package scaffold

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/target"
)

const (
	head      = "package h\n\nimport (\n\t\"testing\"\n\t\"time\"\n\n\t\"" + clusterPackage + "\"\n)\n\n"
	startup   = "c.Startup = 1300 * time.Millisecond // measured: 1.21s"
	recovered = "c.Recovery = 151 * time.Second      // measured: 50.1s, plus a margin"
)

var measured = Times{Startup: 1210 * time.Millisecond, Recovery: 50100 * time.Millisecond}

// fuzz returns a file with a fuzz function whose description has some lines.
func fuzz(lines ...string) string {
	return head + "func FuzzA(f *testing.F) {\n\tcluster.Fuzz(f, func(c *cluster.Cluster) {\n\t\t" + strings.Join(lines, "\n\t\t") + "\n\t})\n}\n"
}

// writeTimes returns a file after Write, and what that has said.
func writeTimes(t *testing.T, times Times, src string, mode os.FileMode) (after, said string) {
	p := &build.Package{Dir: t.TempDir(), TestGoFiles: []string{"h_test.go"}}
	name := filepath.Join(p.Dir, "h_test.go")
	if err := os.WriteFile(name, []byte(src), mode); err != nil {
		t.Fatal(err)
	}
	changes, err := times.Write(target.Function{Package: p, Name: "FuzzA"})
	for _, c := range changes {
		said += fmt.Sprintf("%d %v %s\n", c.Line, c.Written, c.Text)
	}
	data, unread := os.ReadFile(name)
	if unread != nil {
		t.Fatal(unread)
	}
	return string(data), fmt.Sprint(said, err)
}

func TestWriteTimes(t *testing.T) {
	const old, unknown = "c.Startup = 100 * time.Millisecond // measured: 2ms", "c.Recovery = 5 * time.Minute       // " + notMeasured
	const other = "\nfunc FuzzB(f *testing.F) {\n\tcluster.Fuzz(f, func(c *cluster.Cluster) { c.Startup = time.Hour })\n}\n"
	helper := func(lines ...string) string {
		return head + "func FuzzA(f *testing.F) { cluster.Fuzz(f, describe) }\n\nfunc describe(c *cluster.Cluster) { // mine\n\t" + strings.Join(lines, "\n\t") + "\n}\n"
	}
	windows := func(src string) string { return "\ufeff" + strings.ReplaceAll(src, "\n", "\r\n") }
	alias := strings.NewReplacer(`"time"`, `clock "time"`, "time.", "clock.").Replace
	added := []string{startup, recovered, "use(c)"}
	for name, c := range map[string]struct{ src, want, said string }{
		"as written":     {fuzz(old, unknown), fuzz(startup, recovered), "12 true c.Startup = 1300 * time.Millisecond, was 100 * time.Millisecond\n"},
		"again":          {fuzz(startup, recovered), "", "13 true c.Recovery = 151 * time.Second, as before\n"},
		"more comment":   {fuzz(old+"; see NOTES", unknown), fuzz(startup+"; see NOTES", recovered), "12 true"},
		"BOM and CRLF":   {windows(fuzz(old, unknown)), windows(fuzz(startup, recovered)), "13 true"},
		"alias":          {alias(fuzz(old, unknown)), alias(fuzz(startup, recovered)), "13 true"},
		"not formatted":  {fuzz(old, "c.Recovery=1"), fuzz(startup, "c.Recovery=1"), "13 false Recovery stays as it was set by hand"},
		"edited value":   {fuzz("c.Startup = 900 * time.Millisecond // measured: 2ms", "c.Recovery = 0"), "", "12 false Startup stays as it was set by hand"},
		"one statement":  {fuzz("c.Startup, c.Recovery = 1, 2"), "", "12 false Recovery stays"},
		"twice":          {fuzz(old, "c.Startup += 1", "c.Recovery = 0"), "", "12 false Startup stays: it is set in 2 places"},
		"missing":        {fuzz("use(c)") + other, fuzz(added...) + other, "13 true c.Recovery = 151 * time.Second, added\n"},
		"missing, CRLF":  {windows(helper("use(c)")), windows(helper(added...)), "true c.Startup"},
		"missing import": {strings.Replace(fuzz("use(c)"), "\t\"time\"\n", "", 1), fuzz(added...), "added"},
		"in a helper":    {helper(old, unknown), helper(startup, recovered), "14 true"},
		"one line":       {head + "func FuzzA(f *testing.F) {\n\tcluster.Fuzz(f, func(c *cluster.Cluster) { use(c) })\n}\n", fuzz(added...), "added"},
		"nowhere":        {head + "func FuzzA(f *testing.F) { cluster.Fuzz(f, shared.Describe) }\n", "", "10 false Startup is not written"},
	} {
		if c.want == "" {
			c.want = c.src
		}
		if got, said := writeTimes(t, measured, c.src, 0o644); got != c.want || !strings.Contains(said, c.said) || !strings.HasSuffix(said, "<nil>") {
			t.Errorf("%s: got\n%s\nwant\n%s\nit said\n%s\nwant %q", name, got, c.want, said, c.said)
		}
	}
}

// TestWriteTimesAgain: a time that was written is not taken for one set by hand, however it was rounded.
func TestWriteTimesAgain(t *testing.T) {
	for _, d := range []time.Duration{300 * time.Microsecond, 100300 * time.Microsecond, 61*time.Second + 333400*time.Microsecond} {
		first, _ := writeTimes(t, Times{d, d}, fuzz("use(c)"), 0o644)
		if got, said := writeTimes(t, measured, first, 0o644); got != fuzz(startup, recovered, "use(c)") {
			t.Errorf("%v: got\n%s\n%s", d, got, said)
		}
	}
}

func TestWriteTimesKeeps(t *testing.T) {
	src := fuzz(startup, recovered)
	if got, said := writeTimes(t, Times{Startup: measured.Startup}, src, 0o644); got != src || !strings.Contains(said, "13 false") {
		t.Errorf("without a run that recovers: got\n%s\n%s", got, said)
	}
	if got, said := writeTimes(t, Times{1, 1}, src, 0o444); got != src || !strings.Contains(said, "read-only") {
		t.Errorf("read-only: got\n%s\n%s", got, said)
	}
}
