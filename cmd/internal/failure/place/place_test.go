package place

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// surveyOf returns the survey for the last of some steps. The code and its run are a list of these items:
//
//	func NAME CALLEE...    a function that runs; "idle" is one that does not
//	site TEXT              a site of that function that is reached; "skip" is one that is not
//	cover NAME             an annotation before the calls of that function
//	state NAME VALUE       a visit; "guess" is one of a guessed state
//	acts                   the step is due
//	fsync CALLERS          a disk call
func surveyOf(t *testing.T, steps, code string) *Survey {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + steps + ": kill it\nexpect \"unreachable bad\""))
	if err != nil {
		t.Fatal(err)
	}
	o := wire.Outcome{Played: new(wire.Played), Touched: new(wire.Touched)}
	d := new(wire.Description)
	var program outline.Program
	var f *outline.Function
	for i, item := range strings.Split(code, "; ") {
		kind, text, _ := strings.Cut(item, " ")
		words := strings.Fields(text)
		record := func(kind wire.RecordKind, name, text string) {
			r := wire.Record{At: time.Duration(1+i) * time.Second, Machine: "a", Step: len(s.Steps) - 1, Kind: kind, Name: name, Text: text}
			o.Played.Records = append(o.Played.Records, r)
		}
		switch kind {
		case "func", "idle":
			f = &outline.Function{Name: words[0], File: words[0], First: 1, Last: 9, Counters: []uint32{uint32(i)}}
			for _, callee := range words[1:] {
				f.Calls = append(f.Calls, outline.Call{Name: callee, Line: 3})
			}
			program = append(program, f)
			if kind == "func" {
				o.Touched.Edges = append(o.Touched.Edges, uint32(i))
			}
		case "site":
			record(wire.Reached, f.Name, text)
			fallthrough
		case "skip":
			f.Sites = append(f.Sites, text)
		case "acts":
			record(wire.Acted, "", "")
		case "cover":
			d.Annotations = append(d.Annotations, probe.Annotation{Verb: probe.VerbCover, Name: text, Pos: f.File + ":2:1"})
		case "guess":
			d.Items = append(d.Items, probe.Item{Name: words[0], Pos: wire.GuessedFile})
			fallthrough
		case "state":
			record(wire.Changed, words[0], words[1])
		default:
			record(wire.Called, kind, text)
		}
	}
	return NewSurvey(s, len(s.Steps)-1, o, d, program)
}

func TestFollow(t *testing.T) {
	const (
		inSave   = "when syscall fsync in kv.save from kv.put"
		truncate = "when syscall truncate in kv.save"
		unlock   = "when func kv.put after `s.mu.Unlock()`"
		logs     = "; func kv.log Sync; fsync kv.log from kv.put"
		none     = ""
	)
	for _, test := range []struct{ name, steps, code, replacements string }{
		{"renamed caller", inSave, "func kv.save Sync; func kv.set save; fsync kv.save from kv.set", "syscall fsync in kv.save"},
		{"moved line", inSave + " line +3", "func kv.save; func kv.put; fsync kv.save from kv.put line +4", "syscall fsync in kv.save from kv.put"},
		{"renumbered literal", "when syscall fsync in kv.save.func1", "func kv.save Sync; fsync kv.save.func2" + logs, "syscall fsync in kv.save.func2"},
		{"renamed function", inSave, "func kv.put; func kv.keep Sync; fsync kv.keep from kv.put" + logs, "syscall fsync in kv.keep; syscall fsync in kv.log"},
		{"moved function", inSave, "func kv.put" + logs + "; fsync disk.Save from kv.put", "syscall fsync in disk.Save; syscall fsync in kv.log"},
		{"as a search wrote it", "machines a\nwatch all\nwhen syscall rename: wait\n" + inSave,
			"func kv.put; func kv.keep; fsync kv.dir from kv.log from kv.put; fsync kv.keep from kv.put", "syscall fsync in kv.keep"},
		{"inlined function", inSave, "func kv.put Sync; fsync kv.put", "syscall fsync in kv.put"},
		{"caller beyond the record", inSave, "func kv.put d; func kv.save Sync; fsync kv.save from kv." + strings.Repeat("long", 30) + " from kv.d", "syscall fsync in kv.save"},
		{"other caller", inSave, "func kv.put; site; func kv.save Sync; fsync kv.save from kv.loop", "after func kv.put; syscall fsync in kv.save"},
		{"former caller without sites", inSave, "func kv.put del; func kv.del; site; func kv.save Sync; fsync kv.save from kv.loop", "after func kv.del"},
		{"other goroutine", inSave + " from kv.move", "func kv.move put; site; site n++; func kv.put; site; func kv.save Sync; fsync kv.save from kv.loop",
			"after func kv.move; after func kv.put; syscall fsync in kv.save"},
		{"unreached function", inSave, "func kv.put save; idle kv.save Sync" + logs, none},
		{"renamed and unreached", inSave, "func kv.put keep; idle kv.keep Sync" + logs, none},
		{"unreached under its caller", inSave, "func kv.put save; func kv.save Sync; fsync kv.save from kv.open", none},
		{"unreached call site", inSave + " call 2", "func kv.put save; func kv.save Sync; fsync kv.save from kv.put call 1", none},
		{"package without outline", "when syscall fsync in wal.cut", "fsync wal.sync", none},
		{"too few visits", inSave + ", 9th time", "func kv.put; func kv.save; fsync kv.save from kv.put", none},

		{"removed call", truncate, "func kv.save Create Rename; create kv.save; rename kv.save" + logs, "syscall create in kv.save; syscall rename in kv.save"},
		{"removed bare call", "when syscall truncate", "func kv.save Rename; rename kv.save", "syscall rename in kv.save"},
		{"literal of inlined function", "when syscall truncate", "func kv.save; unlink kv.save.Remove.func1 from kv.save", "syscall unlink in kv.save"},
		{"removed only call", truncate, "func kv.save; site", "func kv.save"},
		{"skipped call", truncate, "func kv.save Truncate Write; write kv.save", none},
		{"skipped bare call", "when syscall truncate", "idle kv.save WriteFile" + logs, none},
		{"extracted and skipped call", truncate, "func kv.save clear; idle kv.clear Truncate; write kv.save", none},

		{"reworded statement", unlock, "func kv.put; site n++; site s.state.Unlock()", "func kv.put after `s.state.Unlock()`"},
		{"extracted statement", unlock, "func kv.put read; site n++; func kv.read; site s.mu.Unlock()", "func kv.read after `s.mu.Unlock()`"},
		{"deleted statement", unlock, "func kv.put; site; site n++", "func kv.put; func kv.put after `n++`"},
		{"statement in renamed function", unlock, "func kv.set; site n++; site s.mu.Unlock()", "func kv.set after `s.mu.Unlock()`"},
		{"unreached statement", unlock, "func kv.put; site n++; skip s.mu.Unlock()", none},
		{"reworded and unreached", unlock, "func kv.put; site n++; skip s.state.Unlock()", none},
		{"statement in unreached function", unlock, "func kv.get; site s.mu.Unlock(); idle kv.set; skip s.mu.Unlock()", none},
		{"method to function", "when func kv.(*DB).put", "func kv.(*DB).get; site; func kv.put; site", "func kv.put"},
		{"renamed aim", "aim kv.put\nfrom 1s to 2s when aimed on a", "func kv.set; site; site n++", "func kv.set on a; func kv.set after `n++` on a"},

		{"the violation", "when bad", "func kv.open", "needless"},
		{"removed state", "when torn", "func kv.open; cover torn; site", "func kv.open"},
		{"removed repair", "at 1s: kill a\nwhen torn", "func kv.open repair; cover torn; site", "func kv.open"},
		{"work that is not done", "when compacts", "func kv.put compact; cover compacts; site", none},
		{"unreached annotation", "when torn", "idle kv.open; cover torn; skip", none},
		{"deleted annotation", "when torn", "func kv.open; site", none},
		{"renamed value", "when role = Leader", "state node.role Primary", "node.role = Primary"},
		{"renamed annotation", "when node.role = Leader", "state node.kind Leader", none},
		{"renamed field", "when node.role = Leader", "guess node.kind Leader", "node.kind = Leader"},
	} {
		result := surveyOf(t, test.steps, test.code).Follow()
		var replacements []string
		for _, entry := range result.After {
			replacements = append(replacements, "after "+entry.String())
		}
		for _, trigger := range result.Triggers[:result.Replacements] {
			replacements = append(replacements, trigger.String())
		}
		if result.Needless {
			replacements = append(replacements, "needless")
		}
		if got := strings.Join(replacements, "; "); got != test.replacements {
			t.Errorf("%s: the replacements are %q, want %q", test.name, got, test.replacements)
		}
	}
}

func TestLaterWork(t *testing.T) {
	const code = "func kv.move del; cover moves; site; acts; site n++; func kv.del; site; func kv.get; site"
	for _, cue := range []string{"when syscall fsync in kv.move", "when func kv.move", "when moves"} {
		if got, want := fmt.Sprint(surveyOf(t, cue, code).LaterWork()), "[func kv.move after `n++` func kv.del]"; got != want {
			t.Errorf("%s: got %s, want %s", cue, got, want)
		}
	}
}

func TestUnlocks(t *testing.T) {
	const code = "func kv.put save; site n++; site mu.Unlock(); func kv.get; site mu.Unlock(); fsync kv.save from kv.put"
	for _, cue := range []string{"when syscall fsync in kv.save", "when func kv.put"} {
		if got, want := fmt.Sprint(surveyOf(t, cue, code).Unlocks()), "[func kv.put after `mu.Unlock()`]"; got != want {
			t.Errorf("%s: got %s, want %s", cue, got, want)
		}
	}
}

func TestLostStages(t *testing.T) {
	suspicion := probe.Item{Kind: "seq", Name: "twice", Bins: []probe.Bin{{Name: "1/3 a"}, {Name: "2/3 b"}, {Name: "3/3 c"}}}
	for _, test := range []struct {
		trigger, code string
		isFixed       bool
	}{
		{"twice/3", "state twice/1 x; state twice/2 x", true},
		{"twice/3", "state twice/1 x; state near(twice/2) 1", true},
		{"twice/2", "state twice/1 x; state near(twice/2) 1", true},
		{"twice/3", "state twice/1 x", false},
		{"twice/1", "state near(twice/1) 1", false},
		{"twice/2", "state twice/1 x; state twice/2 x; acts", false},
		{"twice/4", "state twice/1 x; state twice/2 x", false},
		{"other/3", "state twice/1 x; state twice/2 x", false},
	} {
		v := surveyOf(t, "when "+test.trigger, test.code)
		v.harness.Items = append(v.harness.Items, suspicion)
		if got := v.Follow().Needless; got != test.isFixed {
			t.Errorf("%s with %s: needless is %v", test.trigger, test.code, got)
		}
	}
}
