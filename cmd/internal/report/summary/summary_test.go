package summary

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/tested"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// sound returns the report of a search whose harness lacks nothing.
func sound() *progress.Progress {
	return &progress.Progress{
		Runs: 200, Elapsed: time.Minute, LastFindRun: 90, Bins: 5, Wanted: 6,
		Workloads: &wire.Workloads{Kinds: []wire.OpKind{{Workload: "Set", Name: "add", OK: 444, Indeterminate: 20}}},
		Account: &wire.Account{
			Machines: []string{"a", "b"}, Simulated: time.Hour, LongestOutage: time.Minute, OutageLimit: 2 * time.Minute,
			Faults: []wire.FaultCount{{Name: "kill", Allowed: true, Injected: 3}, {Name: "wipe"}, {Name: "join", Allowed: true}, {Name: "powercut", Allowed: true, Injected: 9}},
			Calls:  []wire.Operation{{Name: "add", Calls: 35, Error: "no writer is free", OfWorkload: true}},
			Errors: []wire.ErrorCount{{Cause: "i/o timeout", Count: 18}, {Cause: "got the answer to another request", Count: 2}},
			Checks: []wire.Check{{Name: "it is there", Final: true, Runs: 200, Answered: map[string]uint64{"a": 200, "b": 190}}},
			Timers: []wire.Timer{{Lasts: 5 * time.Second, Func: "example.com/kv.beat"}, {Lasts: 90 * time.Second, Func: "example.com/kv/v2.(*Lease).renew"}},
		},
		Tested: &tested.Summary{Edges: 100, Covered: 99, Missed: 1, Largest: []cover.Function{{Package: "example.com/kv", Name: "Len", Pos: "kv/kv.go:7:2", Edges: 1}}, Annotated: true},
		Steering: &wire.Steering{Runs: 199, States: 3, Struck: 1, Strikes: 4, Topics: []wire.Topic{
			{Name: "term", States: 2, Struck: 1, Strikes: 4, Best: "2", Steps: 5}, {Name: "never"}, {Name: "elected", States: 1},
		}},
	}
}

func TestRows(t *testing.T) {
	const want = `  runs        200 in 1m0s, with 1h0m0s of simulated time
  faults      12 in all: powercut 9, kill 3
              not enabled: wipe; not injected yet: join
  states      4 faults at 1 of 3 states: term 4 (1 of 2 values)
              not visited: never
              visited, but no fault there yet: elected
              best values: term 2 after 5 steps
  operations  Set: add 444 ok, 20 indeterminate
  errors      got the answer to another request (2)
              network and timeouts: i/o timeout (18)
  checks      "it is there" reads a b
  code        99 % ran, 99 of 100 edges; 1 function never ran: kv.Len (1 edge)
  crosses     reached 5 of 6 annotated cases
  new         no new coverage since run 90
  timers      outages took up to 1m0s, and none outlasted: 1m30s in kv.(*Lease).renew
  improve     run ijongo mutants, which measures whether the checks would notice a bug in the code
              that has run
`
	if a := Of(sound()); a.Short() != want || a.Long() != want {
		t.Errorf("got\n%s\nwant\n%s", a.Short(), want)
	}
}

func TestOutageIsNotRoundedUpToATimer(t *testing.T) {
	p := sound()
	p.Account.LongestOutage = 5*time.Second - time.Microsecond
	if got := Of(p).Long(); !strings.Contains(got, "up to 4.999s, and none outlasted: 5s in kv.beat") {
		t.Errorf("got\n%s", got)
	}
}

func TestPageRepeatsNoList(t *testing.T) {
	p := sound()
	p.Tested.Goals = []tested.Goal{{Name: "lag", Wanted: 2, Labels: []string{"far behind"}}}
	for range 6 {
		p.Steering.Topics = append(p.Steering.Topics, wire.Topic{Name: "rare"})
	}
	got := OnPage(p).Long()
	for text, want := range map[string]bool{"1 function never ran\n": true, "rare, and 2 more": true, "kv.Len": false, "far behind": false, "crosses": false} {
		if strings.Contains(got, text) != want {
			t.Errorf("%q should be there: %v\n%s", text, want, got)
		}
	}
}

func TestTheSweepAndItsEvidence(t *testing.T) {
	p := sound()
	p.Sweep = &progress.Sweep{Lists: []cover.CrossTotal{{Name: "changes", Bins: 40, Hit: 8, GivenUp: 2}}, Rest: 5 * time.Minute}
	p.Steering.Operations, p.Steering.Wrote, p.Steering.WritesUnseen = []wire.Operation{{Succeeded: 4046}}, 1, true
	for _, want := range []string{
		"sweep       20 % (about 5m left); checked cases: changes 8 of 40 (gave up on 2)\n",
		"writes      only 1 of 4046 successful calls were seen to write",
		"improve     search longer: the sweep is at 20 %",
	} {
		if got := Of(p).Long(); !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func TestShortFormFitsOnAScreen(t *testing.T) {
	p, long := sound(), strings.Repeat("ü", 150)+"\x1b[2J\n"
	for i := range 30 {
		name := fmt.Sprint("name ", i, long[:i%2*len(long)])
		a := p.Account
		a.Machines, a.Errors = append(a.Machines, name), append(a.Errors, wire.ErrorCount{Cause: name}, wire.ErrorCount{Cause: "timeout " + name})
		a.Faults = append(a.Faults, wire.FaultCount{Name: name, Injected: uint64(i % 2)})
		a.Calls = append(a.Calls, wire.Operation{Name: name, Calls: uint64(i), Error: name})
		a.Checks, a.Timers = append(a.Checks, wire.Check{Name: name}), append(a.Timers, wire.Timer{Lasts: time.Hour, Func: name})
		p.Workloads.Kinds = append(p.Workloads.Kinds, wire.OpKind{Workload: fmt.Sprint("W", i%13), Name: name})
		p.Steering.Topics = append(p.Steering.Topics, wire.Topic{Name: name, Best: name, Strikes: uint64(i % 2), Retired: i%3 == 0})
		p.Tested.Largest, p.Tested.Missed = append(p.Tested.Largest, cover.Function{Name: name}), p.Tested.Missed+1
	}
	text := Of(p).Short()
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	if len(lines) >= doc.SheetLines || len(lines) < doc.SheetLines-3 || strings.Contains(text, "\x1b") {
		t.Errorf("%d lines:\n%s", len(lines), text)
	}
	for _, line := range lines {
		if utf8.RuneCountInString(line) > doc.SheetColumns {
			t.Errorf("too long: %s", line)
		}
	}
	for label := range strings.FieldsSeq("runs faults operations errors checks code crosses new timers improve") {
		if !strings.Contains("\n"+text, "\n  "+label+" ") {
			t.Errorf("no row %s:\n%s", label, text)
		}
	}
	if long := Of(p).Long(); !strings.Contains(long, "name 28") {
		t.Errorf("the long form is not whole:\n%s", long)
	}
}

func TestAdvice(t *testing.T) {
	for want, spoil := range map[string]func(*progress.Progress){
		"fix what has failed":                  func(p *progress.Progress) { p.Failures, p.Unchecked = 1, true },
		"attach a workload":                    func(p *progress.Progress) { p.Unchecked = true },
		"add c.Finally":                        func(p *progress.Progress) { p.Account.Checks = nil },
		"make add of the workload Set succeed": func(p *progress.Progress) { p.Workloads.Kinds[0].OK = 0 },
		"give the operation add what it needs": func(p *progress.Progress) { p.Account.Calls[0].OfWorkload = false },
		"let a final check read b:":            func(p *progress.Progress) { p.Account.Checks[0].Answered["b"] = 2 },
		"the checks could not decide 60 of":    func(p *progress.Progress) { p.Workloads.Undecided = 60 },
		"90 % of the calls of add":             func(p *progress.Progress) { p.Workloads.Kinds[0].Indeterminate = 4000 },
		"search longer: after only 9 runs":     func(p *progress.Progress) { p.Runs, p.Tested.Largest[0].Edges = 9, 30 },
		"add an operation or a setting that runs kv.Len (kv.go:7), whose 30 edges never ran": func(p *progress.Progress) {
			p.Tested.Next = &p.Tested.Largest[0]
			p.Tested.Largest[0].Edges, p.LateFinds = 30, 1
		},
		"shorten the timer of 1m30s":  func(p *progress.Progress) { p.Account.OutageLimit = time.Minute },
		"annotate the servers' roles": func(p *progress.Progress) { p.Tested.Annotated = false },
		"search longer: the last":     func(p *progress.Progress) { p.LateFinds = 1 },
		"name the code under test":    func(p *progress.Progress) { p.Tested = new(tested.Summary) },
	} {
		p := sound()
		if spoil(p); !strings.HasPrefix(Advice(p), want) {
			t.Errorf("got %q, want %q", Advice(p), want)
		}
	}
}

func TestReportOfAnEarlierRelease(t *testing.T) {
	if text := Of(&progress.Progress{Runs: 3}).Short(); !strings.HasPrefix(text, "  runs        3 in 0s\n") || strings.Contains(text, "code") {
		t.Errorf("got\n%s", text)
	}
}
