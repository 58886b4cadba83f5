//go:build go1.27

package nodes

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The script single_checks has a search with each kind of check.
func TestSubjectsOfChecks(t *testing.T) {
	register := func(c *puppets) {
		c.Op("put", func(p *puppet, r Request) { p.Wrote(r.ID, "k") })
		c.Op("get", func(p *puppet, r Request) { p.Read(r.ID, "k", uint64(r.Int("n"))) }, Between("n", 0, 9))
	}
	always := func(c *puppets) { c.Always("all is well", func([]*puppet) error { return nil }) }
	answers := func(c *puppets) { c.Answers("answer") }
	isolated := func(c *puppets) {
		asked := 0 // it is false for each node at first
		c.WhileIsolated("alone", time.Second, func(*puppet) bool { asked++; return asked > 3 })
	}
	test := withOp(func(p *puppet, _ Request) { p.T() })
	const linear, own = "the history is linearizable", "no node calls env.Violated"
	for _, c := range []struct {
		change       func(*puppets)
		calls, steps string
		why          string // a part of the reason for which the run is not decided
		account      string // its checks; a ! marks those that had nothing to judge
	}{
		{always, "", "do send on a", "", "all is well"},
		{nil, "Violated", "do send on a", "", own},
		{nil, "Violated", "wait", "nothing to judge", ""},
		{nil, "Decide Violated", "do send on a", "let the nodes call", ""},
		{nil, "Answer Violated", "do answer on a", "", own},
		{test, "", "do x on a", "", "no node fails its test"},
		{test, "Decide", "do x on a", "let the nodes call", ""},
		{nil, "", "do answer on a; do answer on b", "no answer had a slot above 0", ""},
		{nil, "", "expect \"panic\"; do answer on a", "", ""},
		{nil, "", "do answer n=1 on a; do answer n=1 on b", "", "reads never go back"},
		{isolated, "Wrote", "after 500ms: wait; after 3s: wait", "", "alone"},
		{answers, "", "do answer on a", "", "requests are answered"},
		{register, "", "do put on a", "a history without a read", "!" + linear},
		{with(register, always), "", "do put on a", "", "!" + linear + "; all is well"},
		{register, "", "do get on a", "", "!" + linear},
		{register, "", "do put on a; do get n=1 on b", "", linear},
	} {
		h, err := environment.NewHarness(describerOf(func(cluster *puppets) {
			describePuppets(cluster, new([]string))
			if c.change != nil {
				c.change(cluster)
			}
		}), nil)
		if err != nil {
			t.Fatal(err)
		}
		h.Calls = wire.ParseCalls(c.calls)
		probe.Begin(0)
		var o run.Outcome
		r := runner.New(t.Name(), environment.New(h))
		if err := r.Run([]byte("ijongo scenario 3 for nodes\n"+strings.ReplaceAll(c.steps, "; ", "\n")), &o); err != nil || o.Failure != nil {
			t.Fatal(c.steps, err, o.Failure)
		}
		var why string
		if o.Workloads != nil {
			why = o.Workloads.Why
		}
		var checks []string
		for _, check := range r.TakeAccount().Checks {
			checks = append(checks, map[bool]string{true: "!"}[check.Runs == 0]+check.Name)
		}
		if account := strings.Join(checks, "; "); !strings.Contains(why, c.why) || (why == "") != (c.why == "") || account != c.account {
			t.Errorf("%s, with the calls %q: got %q and the checks %q, want %q and %q", c.steps, c.calls, why, account, c.why, c.account)
		}
	}
}
