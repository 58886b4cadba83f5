package scaffold

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestExpression(t *testing.T) {
	for arg, want := range map[string]string{
		"":               `""`,
		"{name}":         `name`,
		"-bind={name}:1": `"-bind="+name+":1"`,
		"{name}{name}":   `name+name`,
		"a\"`\n{{.}}":    `"a\"` + "`" + `\n{{.}}"`,
	} {
		if got := expression(arg); got != want {
			t.Errorf("expression(%q) = %s, want %s", arg, got, want)
		}
	}
}

func TestLongArguments(t *testing.T) {
	c := Config{Machines: MaxMachines, Server: &Server{Path: "example.com/kv"}, Args: slices.Repeat([]string{"-peer", "{name}:7000"}, 20)}
	src, err := c.harness(unmeasured)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(src) {
		if len(line) > 120 {
			t.Errorf("a long line: %s", line)
		}
	}
}

func TestStartup(t *testing.T) {
	line := func(ms time.Duration, machine, text string) wire.Record {
		return wire.Record{At: ms * time.Millisecond, Kind: wire.Printed, Machine: machine, Text: text}
	}
	ready := wire.Record{At: 8 * time.Second, Kind: wire.Lifecycle, Text: "b is ready"}
	for name, c := range map[string]struct {
		records []wire.Record
		want    time.Duration
	}{
		"silent":       {nil, 0},
		"election":     {[]wire.Record{line(1, "a", "listening"), line(1900, "a", "leader of term 1")}, 1900},
		"heartbeats":   {[]wire.Record{line(1, "a", "00:01 beat 7f3a"), line(1000, "a", "00:02 beat 9c01")}, 1},
		"later upkeep": {[]wire.Record{line(1, "a", "listening"), line(15000, "a", "compacting")}, 1},
		"early upkeep": {[]wire.Record{line(1, "a", "listening"), line(1859, "a", "compacted at 20"), line(1900, "b", "installed a snapshot")}, 1},
		"clients":      {[]wire.Record{line(1, "a", "listening"), line(900, "harness", "add")}, 1},
		"slow start":   {[]wire.Record{line(1, "a", "loading"), ready, line(9000, "a", "leader")}, 9000},
	} {
		if got := Startup(c.records); got != c.want*time.Millisecond {
			t.Errorf("%s: %v, want %dms", name, got, c.want)
		}
	}
}

func TestStatements(t *testing.T) {
	got := strings.Join(Times{Startup: 1210 * time.Millisecond, Recovery: 50100 * time.Millisecond}.Statements(), "\n")
	want := "c.Startup = 1300 * time.Millisecond // measured: 1.21s\nc.Recovery = 151 * time.Second // measured: 50.1s, plus a margin"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestSchedules: a kind of fault that the harness leaves out is not used.
func TestSchedules(t *testing.T) {
	l := wire.Layout{Header: 3, Record: 2, Kinds: []probe.Kind{{Name: "wait"}, {Name: "kill", Weight: -1}, {Name: "cut", Weight: 2}}}
	var uses [3]int
	for _, input := range Schedules(l) {
		for record := range slices.Chunk(input[l.Header:], l.Record) {
			uses[record[0]]++
		}
	}
	if uses[0] == 0 || uses[1] != 0 || uses[2] <= uses[0] {
		t.Errorf("wait, kill and cut are used %v times", uses)
	}
}
