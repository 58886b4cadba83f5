//go:build go1.27

package timeline

import (
	"encoding/hex"
	"os"
	"reflect"
	"strings"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestJournal(t *testing.T) {
	wd, err := syscall.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	entry := func(kind, name, data, numbers string) string {
		fields := []string{"entry", kind, "", hex.EncodeToString([]byte(name)), "", hex.EncodeToString([]byte(data))}
		return strings.Join(append(fields, strings.Fields(numbers)...), "\t") + "\n"
	}
	dir, names := control.Dir(t.TempDir()), spec.Roster{spec.HarnessName, "a"}
	read := func(suffix, text string) *wire.Journal {
		if err := os.WriteFile(dir.Report()+suffix, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		j, err := Journal(dir, wd, names)
		if err != nil {
			t.Fatal(err)
		}
		return j
	}
	server := "callers\t77\tos.(*File).Write os/file.go:1;kv.put my kv/put.go:7\n" +
		entry("write", wd+"/log", "v1", "20 1 0 5 3 100 4 0 77") + entry("send", "", "", "30 1 0 9 0 0 0 32 0") + "entry\twrite\t\t6c"
	if j := read(".a.1", server); j != nil {
		t.Errorf("without values: %+v", j)
	}
	got := read("", entry("send", "", "v1", "10 0 1 9 0 0 2 0 0")+entry("value", "", `{"Values":[{"Text":"v1","Fate":"lost"}]}`, "40 0 0 0 0 0 0 0 0"))
	want := &wire.Journal{
		Values: []wire.Value{{Text: "v1", Fate: wire.Lost}},
		Stacks: [][]wire.Frame{{{Func: "kv.put", Pos: "my kv/put.go:7"}}},
		Entries: []wire.Entry{
			{At: 10, Kind: wire.EntrySend, Machine: spec.HarnessName, Peer: "a", ID: 9, Size: 2, Data: []byte("v1")},
			{At: 20, Kind: wire.EntryWrite, Machine: "a", ID: 5, Number: 3, Name: "log", Offset: 100, Size: 4, Data: []byte("v1"), Stack: 1},
			{At: 30, Kind: wire.EntrySend, Machine: "a", Peer: spec.HarnessName, ID: 9, Data: []byte{}, Err: "broken pipe"},
		},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
	got = read("", entry("value", "", `{"Cycle":{"Anomaly":"G0"}}`, "40 0 0 0 0 0 0 0 0"))
	if got == nil || !reflect.DeepEqual(got.Cycle, &wire.Cycle{Anomaly: "G0"}) {
		t.Errorf("with only a cycle: %+v", got)
	}
}
