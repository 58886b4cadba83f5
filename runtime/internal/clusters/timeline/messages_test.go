//go:build go1.27

package timeline

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

const workDir = "/src/kv"

// timelineOf returns the records of a report with these lines, whose fields are separated by commas.
func timelineOf(t *testing.T, protocols []spec.Protocol, lines ...string) string {
	t.Helper()
	f := control.Dir(t.TempDir())
	if err := os.WriteFile(f.Report(), []byte(strings.ReplaceAll(strings.Join(lines, "\n"), ",", "\t")), 0o600); err != nil {
		t.Fatal(err)
	}
	records, err := Packets(f, workDir, spec.Roster{spec.HarnessName, "a", "b"}, protocols)
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for _, r := range records {
		texts = append(texts, fmt.Sprintf("%d %s>%s %s", r.At, r.Machine, r.To, r.Text))
	}
	return strings.Join(texts, "\n")
}

func TestMessages(t *testing.T) {
	// A message is a length and so many bytes.
	name := func(t spec.Segment) (string, int) {
		switch size := 1 + int(t.Data[0]); {
		case size == 1:
			return "", size
		case size > 100:
			return "", -1
		case size > len(t.Data):
			return "", 0
		default:
			return fmt.Sprintf("%d at %d, %v", 6/t.Data[1], t.Offset, t.Reply), size
		}
	}
	got := timelineOf(t, []spec.Protocol{{Port: 7, Name: name}},
		"connect,,,,1,2,0,9,4000,7",
		"packet,1,2,1,9,0,0,1,0,01,",
		"packet,1,2,2,9,0,0,5,0,0100010202,", // ends one, has two, and begins one
		"packet,2,1,3,9,0,0,3,0,0103ff,",
		"packet,2,1,4,9,0,0,2,0,0103,",
		"packet,2,1,5,0,7,4000,2,0,0100,", // a datagram
		"packet,1,2,6,8,0,0,40,0,"+strings.Repeat("00", 16)+",",
		"packet,1,2,7,8,0,0,5,0,6b65793100, key1",
		"packet,1,2,8,8,0,0,5,0,6b6",
	)
	want := `2 a>b 6 at 0, false
2 a>b 3 at 3, false
2 a>b incomplete message, 1 byte: 02
3 b>a 2 at 0, true
3 b>a unknown message, 1 byte: ff
4 b>a 2 bytes: 01 03
5 b>a the function of Messages panics (runtime error: integer divide by zero), 2 bytes: 01 00
6 a>b 40 bytes:` + strings.Repeat(" 00", 16) + ` …
7 a>b 5 bytes: key1`
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestLosses(t *testing.T) {
	line := func(fate, call, name, to string, at, size int) string {
		return fmt.Sprintf("%s,%s,%x,%x,1,5,%d,%d", fate, call, name, to, at, size)
	}
	lines := []string{
		line("last", "rename", workDir+"/next", workDir+"/MANIFEST", 0, 0),
		line("lost", "create", "/a\tb", "", 0, 0),
		line("lost", "write", "/wal", "", 100, 10),
		line("torn", "write", "/wal", "", 110, 900),
		line("lost", "write", "/wal", "", 1010, 20),
		line("lost", "unwritten", "/wal", "", 40, 60),
	}
	want := `5 a> the power fails after rename next to MANIFEST
5 a> the power cut loses 2 writes to /wal: 30 bytes between 100 and 1030
5 a> the power cut tears write /wal: 900 bytes at 110
5 a> the power cut loses what a failed fsync left in the page cache of /wal: 60 bytes between 40 and 100
5 a> the power cut loses create "/a\tb"`
	if got := timelineOf(t, nil, lines...); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	for n := range 30 {
		lines = append(lines, line("lost", "unlink", fmt.Sprint("/", n), "", 0, 0))
	}
	if got := timelineOf(t, nil, lines...); strings.Count(got, "\n") != maxLosses-1 || !strings.HasSuffix(got, "loses 16 more") {
		t.Errorf("got\n%s\nwant %d lines, the last for 16 more", got, maxLosses)
	}
}

func TestTextIsShownAsText(t *testing.T) {
	for data, want := range map[string]string{
		"*2\r\n$3\r\nv17\r\n$3\r\nv18\r\n": "*2 $3 v17 $3 v18",
		"VALUE k 0 2\r\nv1\r\nEND\r\n":     "VALUE k 0 2 v1 END",
		"ok":                               "ok",
		"größe\t7\n":                       "größe 7",
		"HTTP/1.1 200 OK\r\nA: b\r\n\r\n[\n 7\n]": "HTTP/1.1 200 OK [ 7 ]",
		strings.Repeat("€", 400):                  strings.Repeat("€", shownRunes) + " …",
		"\r\n":                                    "2 bytes: 0d 0a",
		"\x1b[m":                                  "3 bytes: 1b 5b 6d",
		"a\xff":                                   "2 bytes: 61 ff",
	} {
		if got := (packet{size: len(data), data: []byte(data[:min(len(data), 1024)])}).describe(); got != want {
			t.Errorf("%q is shown as %q, want %q", data, got, want)
		}
	}
}
