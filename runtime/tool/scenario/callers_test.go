//go:build go1.27

package scenario

import (
	"strings"
	"testing"
)

func TestParseCallers(t *testing.T) {
	for trigger, want := range map[string]string{
		"syscall fsync in wal.sync": "",
		"syscall fsync in wal.sync from wal.(*Log).Append call 2 from kv.put line +7 on a, 2nd time": "",
		`syscall write in call call 1 from "from" from line`:                                         "",

		"syscall fsync in":                 "2:22: want a function",
		"syscall fsync in f from on a":     "2:30: want a function",
		`syscall fsync in "f call 2"`:      `2:23: "f call 2" is no function`,
		"syscall fsync in f call 0":        "2:30: want a number from 1",
		"syscall fsync in f call 1 call 2": `2:32: want ":"`,
		"syscall fsync in f line 7":        "2:30: want the distance from the first line",
	} {
		step := "when " + trigger + ": kill it"
		switch s, err := Parse([]byte("ijongo scenario 3 for a cluster\n" + step)); {
		case err != nil && (want == "" || !strings.HasPrefix(err.Error(), want)), err == nil && want != "":
			t.Errorf("%s: error %v, want %q", step, err, want)
		case err == nil && s.Steps[0].String() != step:
			t.Errorf("%s is written as %s", step, s.Steps[0])
		}
	}
}

const someCallers = "wal.sync from wal.(*Log).Append call 2 from kv/v2.put line +7"

func TestMatchCallers(t *testing.T) {
	for value, want := range map[string]bool{
		someCallers:                      true,
		"wal.sync from kv/v2.put":        true,
		"example.com/wal.(*Log).Append":  true,
		"Append call 2 from put line +7": true,
		"wal.sync call 1":                true,
		"wal.sync call 2":                false,
		"wal.(*Log).Append call 1":       false,
		"put line +8":                    false,
		"kv/v2.put from wal.sync":        false,
		"wal.sync from wal.sync":         false,
		"ync":                            false,
		someCallers + " from main.main":  false,
	} {
		if got := MatchCallers(value, someCallers); got != want {
			t.Errorf("MatchCallers(%q) = %v", value, got)
		}
	}
	if n := testing.AllocsPerRun(10, func() { MatchCallers(someCallers, someCallers) }); n != 0 {
		t.Errorf("MatchCallers allocates %v times", n)
	}
}

func BenchmarkMatchCallers(b *testing.B) {
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		MatchCallers("wal.sync from kv/v2.put", someCallers)
	}
}
