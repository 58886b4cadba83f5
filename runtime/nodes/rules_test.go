//go:build go1.27

package nodes

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A puppet is a node without a protocol. It does what the steps say, and notes what happens to it.
type puppet struct {
	*Env[[]int]
	file  *File[int]
	began time.Time
	notes *[]string
}

type puppets = Cluster[*puppet, []int]

func (p *puppet) note(format string, args ...any) {
	*p.notes = append(*p.notes, course.Name(p.ID)+" "+fmt.Sprintf(format, args...))
}

func (p *puppet) Receive(_ int, m []int) {
	p.note("gets %d", m[0])
	m[0] = -1 // no other receiver may see this
}

func (p *puppet) ring() { p.note("rings at %v", p.Now().Sub(p.began)) }

func describePuppets(c *puppets, notes *[]string) {
	c.Start = func(env *Env[[]int]) *puppet {
		p := &puppet{Env: env, file: Open[int](env, "file"), began: env.Now(), notes: notes}
		if records := p.file.Records(); len(records) > 0 {
			p.note("loads %v", records)
		}
		return p
	}
	op := func(name string, do func(p *puppet, n int, id uint64)) {
		c.Op(name, func(p *puppet, r Request) { do(p, r.Int("n"), r.ID) }, Between("n", 0, 9))
	}
	op("send", func(p *puppet, n int, _ uint64) { p.Send(1, []int{n}) })
	op("broadcast", func(p *puppet, n int, _ uint64) { p.Broadcast([]int{n}) })
	op("write", func(p *puppet, n int, _ uint64) { p.file.Append(n) })
	op("sync", func(p *puppet, _ int, _ uint64) { p.file.Sync() })
	op("once", func(p *puppet, n int, _ uint64) { p.After(time.Duration(n)*time.Second, p.ring) })
	op("every", func(p *puppet, n int, _ uint64) { p.Every(time.Duration(n)*time.Second, p.ring) })
	op("mark", func(p *puppet, _ int, _ uint64) { p.note("marks") })
	op("decide", func(p *puppet, n int, _ uint64) { p.Decide(0, []int{n}) })
	op("next", func(p *puppet, _ int, id uint64) { p.Decide(id, 0) })
	op("restore", func(p *puppet, n int, _ uint64) { p.Restored(uint64(n)) })
	op("agree", func(p *puppet, n int, _ uint64) { p.Agree("term", 1, n) })
	op("answer", func(p *puppet, n int, id uint64) { p.Answer(id, uint64(n)) })
	op("late", func(p *puppet, n int, id uint64) { p.After(time.Second, func() { p.Answer(id, uint64(n)) }) })
	op("reject", func(p *puppet, _ int, id uint64) { p.Reject(id) })
}

// runPuppets plays steps that are separated by semicolons.
func runPuppets(change func(*puppets), steps string) (notes []string, o run.Outcome, err error) {
	h, err := environment.NewHarness(describerOf(func(c *puppets) {
		describePuppets(c, &notes)
		if change != nil {
			change(c)
		}
	}), nil)
	if err == nil {
		text := "ijongo scenario 3 for nodes\n" + strings.ReplaceAll(steps, "; ", "\n")
		err = runner.New("FuzzPuppets", environment.New(h)).Run([]byte(text), &o)
	}
	return notes, o, err
}

// playPuppets returns the notes of a run, and then its failure or its error.
func playPuppets(change func(*puppets), steps string) string {
	notes, o, err := runPuppets(change, steps)
	if err != nil {
		notes = append(notes, "error: "+err.Error())
	} else if f := o.Failure; f != nil {
		notes = append(notes, ijon.ViolationKey(f.Check, f.State)+": "+f.Text)
	}
	return strings.Join(notes, "; ")
}

type rule struct {
	name   string
	change func(*puppets)
	steps  string
	want   string
}

func testRules(t *testing.T, rules []rule) {
	t.Helper()
	for _, r := range rules {
		if got := playPuppets(r.change, r.steps); got != r.want {
			t.Errorf("%s: %s\n got: %s\nwant: %s", r.name, r.steps, got, r.want)
		}
	}
}

// withOp adds the operation x.
func withOp(do func(*puppet, Request)) func(*puppets) {
	return func(c *puppets) { c.Op("x", do) }
}

func TestRulesOfTheNetwork(t *testing.T) {
	const two = "do send n=1 on a; do send n=2 on a; "
	lossless := func(c *puppets) { c.Faults &^= Loss }
	testRules(t, []rule{
		{"order", nil, two + "deliver a to b; do mark on b", "b gets 1; b marks; b gets 2"},
		{"latency", nil, "do send on a; after 49ms: do mark on b; after 1ms: do mark on b", "b marks; b gets 0; b marks"},
		{"copies", nil, "do broadcast n=1 on a; deliver a to peers", "b gets 1; c gets 1"},
		{"loss", nil, two + "lose a to b", "b gets 2"},
		{"duplicate", nil, two + "duplicate a to b", "b gets 1; b gets 1; b gets 2"},
		{"reorder", nil, two + "reorder a to b", "b gets 2; b gets 1"},
		{"postpone", nil, two + "postpone a to b; after 1s: do mark on b", "b gets 2; b marks; b gets 1"},
		{"hold", nil, "hold a to b; do send on a; after 1s: do mark on b", "b marks; b gets 0"},
		{"partition", nil, "do send n=1 on a; partition b from a; do send n=2 on a; after 1s: do mark on b", "b marks; b gets 1"},
		{"one direction", nil, "block b to a; do send on a; after 1s: do mark on b", "b gets 0; b marks"},
		{"to itself", nil, "partition b from peers; do send on b; lose everything from all to all", "b gets 0"},
		{"to a node that is down", nil, "kill b; do send on a; after 1s: start b", ""},
		{"to a paused node", nil, "pause b; do send on a; after 1s: do mark on a", "a marks; b gets 0"},
		{"partition without loss", lossless, "partition a from b; do send on a; after 1s: do mark on b", "b marks; b gets 0"},
		{"crash without loss", lossless, "kill b; do send on a; after 1s: start b", "b gets 0"},
		{"burst", nil, strings.Repeat("do send on a; ", 200), strings.Repeat("b gets 0; ", 199) + "b gets 0"},
	})
}

func TestRulesOfTime(t *testing.T) {
	stopping := withOp(func(p *puppet, _ Request) {
		Timer{}.Stop()
		p.After(time.Second, p.ring).Stop()
		p.After(3*time.Second, p.Every(2*time.Second, p.ring).Stop)
	})
	testRules(t, []rule{
		{"stop", stopping, "do x on a; after 9s: wait", "a rings at 2s"},
		{"own clock", nil, "do once n=3 on a b; advance b by 3s", "b rings at 3s"},
		{"order of time", nil, "do once n=3 on a; do once n=2 on b; after 4s: wait", "b rings at 2s; a rings at 3s"},
		{"period", nil, "do every n=2 on a; after 5s: kill a", "a rings at 2s; a rings at 4s"},
		{"pause", nil, "do every n=2 on a; pause a; after 7s: resume a; do mark on a", "a marks; a rings at 7s"},
		{"crash", nil, "do once n=1 on a; kill a for 0s; after 2s: wait", ""},
	})
}

func TestRulesOfCrashes(t *testing.T) {
	const written = "do write n=1 on a; do sync on a; do write n=2 on a; do write n=3 on a; "
	commit := withOp(func(p *puppet, _ Request) {
		p.file.Append(1)
		p.file.Sync()
		p.Broadcast([]int{1})
	})
	invariant := probe.Declare(probe.VerbAlways, "onReturn")
	deferring := withOp(func(p *puppet, _ Request) {
		defer func() {
			_ = recover()
			probe.Always(invariant, false)
			p.file.Append(1)
			p.Send(1, []int{1})
		}()
		p.file.Sync()
	})
	testRules(t, []rule{
		{"kill", nil, written + "kill a", "a loads [1 2 3]"},
		{"a kill is no sync", nil, written + "kill a for 0s; powercut a", "a loads [1 2 3]; a loads [1]"},
		{"a sync after a kill", nil, written + "kill a for 0s; do sync on a; powercut a", "a loads [1 2 3]; a loads [1 2 3]"},
		{"what survives a power cut stays", nil, written + "powercut a for 0s, losing tail; powercut a", "a loads [1 2]; a loads [1 2]"},
		{"power cut", nil, written + "powercut a", "a loads [1]"},
		{"tail", nil, written + "powercut a, losing tail", "a loads [1 2]"},
		{"before the write", commit, "kill a, before 1st write; do x on a", ""},
		{"before the sync", commit, "powercut a, before 1st sync; do x on a", ""},
		{"before the send", commit, "powercut a, before 1st send; do x on a", "a loads [1]"},
		{"in a broadcast", commit, "kill a for 0s, before 2nd send; do x on a", "a loads [1]; b gets 1"},
		{"called off", commit, "kill a, before 1st send; heal; do x on a", "b gets 1; c gets 1"},
		{"deferred calls", deferring, "kill a, before 1st sync; do x on a", ""},
	})
	if oracle := (probe.Run{}).Oracle(); oracle == "always onReturn" {
		t.Error("an annotation was checked after the crash of its node")
	}
}

func TestRulesOfChecks(t *testing.T) {
	const late = ", after 1m40s without faults"
	durable := (*puppets).Durable
	onlyA := func(c *puppets) {
		c.Op("x", func(p *puppet, r Request) {
			if p.ID == 0 {
				p.Decide(r.ID, 0)
				p.Answer(r.ID, 0)
			} else {
				p.Reject(r.ID)
			}
		})
		c.Answers("x")
		c.Tolerated = 1
	}
	onlyMemberA := func(c *puppets) {
		onlyA(c)
		c.Progress()
		c.Member = func(_ *puppet, id int) bool { return id == 0 }
		c.Quorum = func(_ *puppet, present []int) bool { return present[0] == 0 }
	}
	allUp := func(c *puppets) {
		c.Always("all are up", func(up []*puppet) error {
			if len(up) < c.Nodes {
				return errors.New("one is down")
			}
			return nil
		})
	}
	slowUpTo := func(last uint64) func(*puppets) {
		return func(c *puppets) {
			c.Op("x", func(p *puppet, _ Request) {
				slot := uint64(p.Now().Sub(p.began) / (40 * time.Second))
				if p.ID == 0 {
					p.Decide(min(slot, last), 0)
				} else {
					p.Decide(10+slot, 0)
				}
			})
			c.Progress("x")
		}
	}
	sameFiles := func(c *puppets) { c.Converge(func(p *puppet) string { return fmt.Sprint(p.file.Records()) }) }
	testRules(t, []rule{
		{"same decision", durable, "do decide n=1 on all", ""},
		{"other decision", nil, "do decide n=1 on a; kill a for 0s; do decide n=2 on a",
			"all nodes decide the same: in slot 0, a decides [2], but a has decided [1]\nthey differ in [0]: 2 against 1"},
		{"other value", nil, "do agree n=1 on a b; do agree n=2 on c", "all nodes agree, term: for term 1, c has 2, but a had 1"},
		{"forgotten", durable, "do decide on all; kill b",
			"no decision is lost: a has decided [0] in slot 0, but b has neither decided nor restored that slot since its start" + late},
		{"restored", durable, "do decide on a; do restore on b c", ""},
		{"stale", nil, "do answer n=2 on a; do answer n=1 on b",
			"reads never go back: b answers answer #2 as of slot 1, but answer #1 was answered as of slot 2 before that request was made"},
		{"concurrent", nil, "do late n=1 on b; do answer n=2 on a; after 2s: wait", ""},
		{"progress", func(c *puppets) { c.Progress("next") }, "pause a; kill b", ""},
		{"one last decision", func(c *puppets) { c.Progress("decide") }, "", "every member makes progress: no node gets beyond slot 0" + late},
		{"stuck", slowUpTo(1), "do x on b", "every member makes progress: a stays at slot 1, while others are at slot 12" + late},
		{"slow", slowUpTo(9), "do x on b", "every member makes progress: a is still catching up at slot 2, while others are at slot 12" +
			late + " (if the protocol may be that slow, raise c.Recovery)"},
		{"no response", func(c *puppets) { c.Answers("sync") }, "", "requests are answered: sync gets no response on a b c" + late},
		{"only rejections", func(c *puppets) { c.Answers("reject") }, "", "requests are answered: all members reject reject" + late},
		{"tolerated", onlyA, "without b", ""},
		{"not tolerated", onlyA, "without a",
			"requests are answered, with nodes away: all members reject x, after 1m40s with a away and no other fault"},
		{"members and quorum", onlyMemberA, "without a", ""},
		{"converged", sameFiles, "do write on all", ""},
		{"diverged", sameFiles, "do write on a b", `all replicas converge: a has "[0]" where c has "[]"` + late},
		{"always from the start", allUp, "do sync on a", ""},
		{"always", allUp, "kill b; do sync on a", "all are up: one is down"},
	})
}

func TestRunsWithoutAVerdict(t *testing.T) {
	noQuorum := func(c *puppets) {
		c.Progress()
		c.Quorum = func(*puppet, []int) bool { return false }
	}
	for _, r := range []rule{
		{"judged", (*puppets).Durable, "do decide on all", ""},
		{"nothing", nil, "do send on a", "the checks had nothing to judge"},
		{"durable", (*puppets).Durable, "do answer n=1 on a", "c.Durable had nothing to judge"},
		{"excused", noQuorum, "do decide on a", "the recovery was not checked, because c.Quorum was false with all nodes present"},
	} {
		probe.Begin(0) // as a worker does; another test may have evaluated an annotation
		_, o, err := runPuppets(r.change, r.steps)
		got := ""
		if o.Workloads != nil && o.Workloads.Undecided == 1 {
			got, _, _ = strings.Cut(o.Workloads.Why, " (")
		}
		if got != r.want || err != nil || o.Failure != nil {
			t.Errorf("%s: got %q, error %v and failure %v; want %q", r.name, got, err, o.Failure, r.want)
		}
	}
}

// usesFirstEnv adds the operation x, which sends with the Env that a node had at its first start.
func usesFirstEnv(node int) func(*puppets) {
	return func(c *puppets) {
		var envs []*Env[[]int]
		start := c.Start
		c.Start = func(env *Env[[]int]) *puppet {
			envs = append(envs, env)
			return start(env)
		}
		c.Op("x", func(*puppet, Request) { envs[node].Send(2, []int{1}) })
	}
}

func TestMistakesOfAHarness(t *testing.T) {
	const position = `rules_test\.go:\d+(:\d+)?: `
	for _, c := range []struct {
		change func(*puppets)
		want   string
	}{
		{func(c *puppets) { c.Start = nil }, position + "c.Start is not set"},
		{func(c *puppets) { c.Nodes = c.ChooseInt("nodes", 3, 17) }, position + "c.Nodes is 17"},
		{func(c *puppets) { c.Tolerated = 3 }, position + "c.Tolerated is 3 with 3 nodes"},
		{func(c *puppets) { c.Timeout = 10 }, position + "c.Timeout is 10ns"},
		{func(c *puppets) { c.Recovery = 100 }, position + "c.Recovery is 100ns"},
		{func(c *puppets) { c.Choose("empty") }, position + `setting "empty" with 0 values`},
		{func(c *puppets) { c.Progress("nxt") }, position + `unknown operation "nxt"`},
		{func(c *puppets) { c.Op("send", func(*puppet, Request) {}) }, position + `operation "send"`},
		{func(c *puppets) { c.Op("x", func(*puppet, Request) {}, Between("n", 1, 0)) }, position + `argument "n" of x`},
		{func(c *puppets) { c.Op("x", func(*puppet, Request) {}, Between("n", 0, 1e6)) }, position + "the arguments of x have more than"},
		{func(c *puppets) { c.Op("x", func(*puppet, Request) { c.ChooseBool("late") }) }, position + "c.Choose is called during a run"},
		{withOp(func(p *puppet, _ Request) { p.Send(3, nil) }), position + "Send to node 3"},
		{withOp(func(p *puppet, _ Request) { p.Answer(7, 0) }), position + "there is no request 7"},
		{withOp(func(p *puppet, _ Request) { p.Every(10, p.ring) }), position + "Every with a period of 10ns"},
		{withOp(func(_ *puppet, r Request) { r.Int("n") }), position + `the operation x has no argument "n"`},
		{withOp(func(p *puppet, _ Request) { Open[func()](p.Env, "f").Append(p.ring) }), position + "in a record, .* cannot be copied"},
		{usesFirstEnv(0), position + "node a uses an Env or a File from before a crash"},
		{usesFirstEnv(1), position + "node a uses the Env or a File of node b"},
		{func(c *puppets) {
			c.Copy = func(m []int) []int { return m }
			c.Op("x", func(p *puppet, _ Request) { p.Broadcast([]int{1}) })
		}, `nodes share the memory of a \[\]int`},
	} {
		if got := playPuppets(c.change, "kill a for 0s; do x on a"); !regexp.MustCompile("error: .*" + c.want).MatchString(got) {
			t.Errorf("got %q, want an error that matches %s", got, c.want)
		}
	}
}
