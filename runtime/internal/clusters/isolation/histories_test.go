//go:build go1.27

package isolation

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var histories = flag.String("histories", "", "a directory of Jepsen's histories, as .edn and .json files")

// TestHistories logs the verdict on each history at each level:
//
//	go test ./runtime/internal/clusters/isolation -v -run Histories -histories DIR
func TestHistories(t *testing.T) {
	if *histories == "" {
		t.Skip("needs -histories")
	}
	files, err := os.ReadDir(*histories)
	if err != nil {
		t.Fatal(err)
	}
	read := 0
	for _, file := range files {
		if ext := filepath.Ext(file.Name()); ext != ".edn" && ext != ".json" {
			continue
		}
		read++
		t.Run(file.Name(), func(t *testing.T) {
			data, err := os.ReadFile(filepath.Join(*histories, file.Name()))
			if err != nil {
				t.Fatal(err)
			}
			h, err := readJepsen(string(data))
			if err != nil {
				t.Fatal(err)
			}
			for _, level := range allLevels {
				t.Logf("%d transactions, %v: %s", len(h), level, text(Check(h, level)))
			}
		})
	}
	if read == 0 {
		t.Fatalf("%s has no .edn or .json file", *histories)
	}
}

// A form is an atom, or the items of a vector or map. That is all of EDN and JSON that histories need.
type form struct {
	atom  string // "" for nil
	items []form
}

// Commas and colons separate tokens, so :ok and "ok" are the same atom.
var token = regexp.MustCompile(`"(\\.|[^"\\])*"|;.*|[\[\]{}()]|[^\s,:;"\[\]{}()]+`)

func readForms(text string) ([]form, error) {
	open := []form{{}}
	for _, s := range token.FindAllString(text, -1) {
		var f form
		switch {
		case s[0] == ';' || s[0] == '#': // a comment or a tag
			continue
		case strings.Contains("[{(", s):
			open = append(open, f)
			continue
		case strings.Contains("]})", s):
			if len(open) == 1 {
				return nil, fmt.Errorf("unexpected %s", s)
			}
			f, open = open[len(open)-1], open[:len(open)-1]
		case s != "nil" && s != "null":
			f.atom = strings.Trim(s, `"`)
		}
		top := &open[len(open)-1]
		top.items = append(top.items, f)
	}
	if len(open) > 1 {
		return nil, fmt.Errorf("a bracket is not closed")
	}
	return open[0].items, nil
}

func (f form) get(name string) form {
	for i := 0; i+1 < len(f.items); i += 2 {
		if f.items[i].atom == name {
			return f.items[i+1]
		}
	}
	return form{}
}

// readJepsen pairs invocations with their completions, and numbers the transactions from 1.
func readJepsen(text string) ([]Txn, error) {
	events, err := readForms(text)
	if err != nil {
		return nil, err
	}
	if len(events) == 1 && events[0].get("type").atom == "" {
		events = events[0].items
	}
	var h []Txn
	pending := map[string]int{}
	for i, e := range events {
		process, kind := e.get("process").atom, e.get("type").atom
		if process == "nemesis" {
			continue
		}
		t, invoked := pending[process]
		outcome, known := map[string]Outcome{"invoke": Indeterminate, "ok": Committed, "fail": Aborted, "info": Indeterminate}[kind]
		if !known || invoked == (kind == "invoke") {
			return nil, fmt.Errorf("event %d: unexpected %q of process %s", i, kind, process)
		}
		if invoked {
			delete(pending, process)
		} else {
			t, pending[process] = len(h), len(h)
			h = append(h, Txn{Number: t + 1, Call: int64(i)})
		}
		h[t].Outcome, h[t].Return = outcome, int64(i)
		if !invoked || outcome == Committed {
			if h[t].Ops, err = readOps(e.get("value")); err != nil {
				return nil, fmt.Errorf("event %d: %v", i, err)
			}
		}
	}
	if len(h) == 0 {
		return nil, fmt.Errorf("no transactions")
	}
	markListReads(h)
	return h, nil
}

func readOps(value form) (ops []Op, err error) {
	for _, f := range value.items {
		if len(f.items) != 3 {
			return nil, fmt.Errorf("an operation has %d parts, not 3", len(f.items))
		}
		kind, ok := map[string]Kind{"r": Read, "w": Write, "append": Append}[f.items[0].atom]
		if !ok {
			return nil, fmt.Errorf("unknown operation %q", f.items[0].atom)
		}
		op := Op{Kind: kind, Key: f.items[1].atom, Value: f.items[2].atom}
		for _, element := range f.items[2].items {
			op.List = append(op.List, element.atom)
		}
		ops = append(ops, op)
	}
	return ops, nil
}

// markListReads makes a ReadList of each Read if h is of lists: Jepsen has one name for both.
func markListReads(h []Txn) {
	lists := false
	for _, txn := range h {
		for _, op := range txn.Ops {
			lists = lists || op.Kind == Append || op.List != nil
		}
	}
	for _, txn := range h {
		for i, op := range txn.Ops {
			if lists && op.Kind == Read {
				txn.Ops[i].Kind = ReadList
			}
		}
	}
}

func TestReadJepsen(t *testing.T) {
	for _, test := range [][2]string{
		{`; a comment
		{:type :invoke, :process 0, :value [[:append :x 1] [:r :x nil]]}
		{:type :invoke, :process 1, :value [[:append :x 2]]}
		{:type :info, :process :nemesis, :value "a ] b"}
		{:type :ok, :process 0, :value [[:append :x 1] [:r :x [2 1]]]}`, "#1 @0-3 x+1 x[2,1];\n#2 @1-1 indeterminate x+2"},
		{`[{"type":"invoke","process":0,"value":[["r",7,null],["w",7,1]]},{"type":"fail","process":0}]`, "#1 @0-1 aborted 7: 7=1"},
		{`{:type :ok :process 0}`, `event 0: unexpected "ok" of process 0`},
		{`{:type :invoke :value [[:cas 1 2]]}`, `event 0: unknown operation "cas"`},
		{`[{`, "a bracket is not closed"},
	} {
		h, err := readJepsen(test[0])
		got := format(h)
		if err != nil {
			got = err.Error()
		}
		if got != test[1] {
			t.Errorf("%s: got %s, want %s", test[0], got, test[1])
		}
	}
}
