package trait

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// run makes a run of machine a from words, 10 ms apart. A word is a function that is entered, or one
// with a prefix: ! for its error path, @ for the call of the latest step, and ^ for a stack that a crash
// interrupts. Some words are events.
func run(words string) Run {
	p := &wire.Played{Machines: []string{"a"}}
	events := map[string]wire.RecordKind{
		"step": wire.Injected, "end": wire.Ended, "restart": wire.Restarted, "over": wire.Recovering, "check": wire.Checking, "checked": wire.Checked,
	}
	at, steps := time.Duration(0), 0
	for word := range strings.FieldsSeq(words) {
		name, atOnce := strings.CutPrefix(word, "+")
		if !atOnce {
			at += 10 * time.Millisecond
		}
		r := wire.Record{At: at, Kind: events[name], Machine: "a", Step: steps}
		switch {
		case r.Kind == wire.Injected:
			steps++
		case r.Kind != "":
		case name == "exit":
			r.Kind, r.Name = wire.Ended, name
		case name[0] == '^':
			r.Kind, r.Stack = wire.Interrupted, addStack(p, name[1:])
		case name[0] == '@':
			r.Kind, r.Name, r.Request = wire.Reached, name[1:], steps
		case name[0] == '!':
			r.Kind, r.Name, r.Text, r.Site = wire.Reached, name[1:], "if err != nil {", probe.SiteError
			if function, _, called := strings.Cut(r.Name, "<"); called {
				r.Name, r.Stack = function, addStack(p, r.Name)
			}
		default:
			r.Kind, r.Name = wire.Reached, name
		}
		p.Records = append(p.Records, r)
	}
	p.Digest.Length = int64(at)
	return Of(wire.Outcome{Played: p})
}

// addStack adds a stack such as f<g, and returns its number.
func addStack(p *wire.Played, calls string) int {
	var stack []wire.Frame
	for f := range strings.SplitSeq(calls, "<") {
		stack = append(stack, wire.Frame{Func: f, Pos: f + ".go:1"})
	}
	p.Stacks = append(p.Stacks, stack)
	return len(p.Stacks)
}

// runs returns 8 runs, of each text in turn.
func runs(texts string) (all []Run) {
	list := strings.Split(texts, "|")
	for i := range 8 {
		all = append(all, run(list[i%len(list)]))
	}
	return all
}

func TestContrast(t *testing.T) {
	for _, c := range []struct{ name, failing, passing, want string }{
		{"nothing differs", "f g", "f g", ""},
		{"the first difference", "f g h i", "f x x i", ">g h"},
		{"not in most failing runs", "g f|x f", "x f", ""},
		{"an error path in the same burst", "g +!h x", "x x x", "g >h"},
		{"one error on its way up", "!f<g.func1<h +!g<h +!h +!other x", "x x x", ">f other"},
		{"a later error of a caller", "!f<g !g x", "x x x", ">f g"},
		{"an error in the failing check", "over check !get<serve checked", "over check x checked", ">get"},
		{"again in another call", "step @f step @f", "step @f step x", ">f(in the call of step 1)"},
		{"needed, but not enough", "!f x", "!f x|x x|x x", ">f"},
		{"in most passing runs", "!f x", "!f x|!f x|!f x|x x", ""},
		{"a final check", "over check g checked h", "over check x checked x", ">h"},
		{"a check of the passing runs", "x over g x x", "x over check g checked", ""},
		{"a longer recovery", "over x x x timer", "over x x", ""},
		{"a longer life", "step restart x timer", "x x step restart x", ""},
		{"any restart", "step restart replay", "step restart replay|step x x|step x x", ""},
		{"no passing run restarts", "step restart replay !load x", "step x x x x", ">load"},
		{"no passing run has a step", "step !write retry", "x x x", ">write"},
		{"again after a step", "f step f", "f step x", ">f(after the first step)"},
		{"again after a restart", "f step f restart f", "f step f restart x", ">f(after a restart)"},
		{"the exit is a symptom", "!write x !open +end", "!write x x x|x x x x|x x x x|x x x x|x x x x|x x x x|x x x x", ">write open"},
		{"the frame that all crashes share", "step ^a<compact<loop restart|step ^b<compact<loop restart", "step ^loop restart", ">compact"},
		{
			"a later crash is stronger by chance", strings.Repeat("step ^compact restart ^lock restart|", 7) + "step ^compact restart ^loop restart",
			strings.Repeat("step ^loop restart x x|", 5) + "step ^compact restart ^lock restart|step ^compact restart x x|step x x x x", ">compact",
		},
	} {
		var got []string
		for _, s := range Contrast(runs(c.failing), runs(c.passing)) {
			text := s.Func
			if s.Phase != Always {
				text += fmt.Sprintf("(%s)", s.Phase)
			}
			if s.Likeliest {
				text = ">" + text
			}
			got = append(got, text)
		}
		if got := strings.Join(got, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestContrastIsShort(t *testing.T) {
	var failing, passing string
	for i := range 3 * Most {
		failing, passing = fmt.Sprint(failing, " f", i), passing+" x"
	}
	got := Contrast(runs(failing+" !last"), runs(passing+" x"))
	if len(got) != Most || got[Most-1].Func != "last" || !slices.IsSortedFunc(got, byTime) {
		t.Errorf("got %v, want %d traits in order, with the error path", got, Most)
	}
}

func TestSignificant(t *testing.T) {
	for _, c := range []struct {
		Shared
		want bool
	}{
		{Shared{Failing: 1, OfFailing: 1, OfPassing: 8}, false},
		{Shared{Failing: 3, OfFailing: 3, OfPassing: 2}, false},
		{Shared{Failing: 4, OfFailing: 4, OfPassing: 4}, true},
		{Shared{Failing: 7, OfFailing: 8, Passing: 1, OfPassing: 8}, true},
		{Shared{Failing: 8, OfFailing: 8, Passing: 5, OfPassing: 8}, false},
		{Shared{Failing: 8, OfFailing: 8, Passing: 5, OfPassing: 13}, true},
	} {
		if c.Significant() != c.want {
			t.Errorf("%d of %d against %d of %d: got %v", c.Failing, c.OfFailing, c.Passing, c.OfPassing, !c.want)
		}
	}
}

func TestLossName(t *testing.T) {
	for _, text := range []string{
		"the power cut loses write wal/00000012: 4 bytes at 0",
		"the power cut tears write wal/00000003: 1 byte at 70",
		"the power cut loses 3 writes to wal/0000001f: 40 bytes between 2 and 42",
	} {
		if got := lossName(text); got != "wal/N" {
			t.Errorf("lossName(%q) = %q, want wal/N", text, got)
		}
	}
}

// A state is the same trait on any machine, and a line has the position of the call that prints it.
func TestOf(t *testing.T) {
	r := Of(wire.Outcome{Played: &wire.Played{Records: []wire.Record{
		{At: 1000, Kind: wire.Changed, Machine: "b", Name: "role", Text: "Leader"},
		{At: 2000, Kind: wire.Visited, Machine: "a", Name: "role", Text: "Leader"},
		{At: 3000, Kind: wire.Reached, Machine: "a", Name: "example.com/kv%2ego.Open", Text: "log.Print(n)", Pos: "kv.go:7", Site: probe.SiteLog},
		{At: 3001, Kind: wire.Logged, Machine: "a", Name: "entries", Text: "12 entries"},
	}}})
	if s := r.Traits[Trait{Kind: State, Name: "role = Leader"}]; s.Machine != "b" || s.Text != "visits the state role = Leader" {
		t.Errorf("the state is %+v", s)
	}
	if s := r.Traits[Trait{Kind: Log, Name: "entries"}]; s.Func != "kv.go.Open" || s.Pos != "kv.go:7" || len(r.Traits) != 3 {
		t.Errorf("the line is %+v, of %d traits", s, len(r.Traits))
	}
}

func TestOnePassingRunMakesNoLikeliestCause(t *testing.T) {
	all := []Shared{
		{Kind: Stack, Failing: 4, OfFailing: 4, OfPassing: 1},
		{Kind: Site, At: time.Second, Failing: 4, OfFailing: 4, OfPassing: 3},
	}
	if !markLikeliest(all) || !all[1].Likeliest || !markLikeliest(all[:1]) {
		t.Errorf("got %+v", all)
	}
}

func TestExitIsNoCrash(t *testing.T) {
	for end, want := range map[string]string{"end": "the crash interrupts a goroutine", "exit": "the exit interrupts a goroutine"} {
		shared := Contrast(runs("step ^send "+end+" restart exit"), runs("step ^idle "+end+" restart exit"))
		if len(shared) != 1 || shared[0].Text != want {
			t.Errorf("got %+v, want %q", shared, want)
		}
	}
}
