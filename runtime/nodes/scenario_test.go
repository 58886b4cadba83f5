//go:build go1.27

package nodes

import (
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/settings"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A diarist logs all that it can observe, so that equal timelines mean equal runs.
type diarist struct {
	*Env[uint64]
	file *File[uint64]
}

func startDiarist(env *Env[uint64]) *diarist {
	d := &diarist{env, Open[uint64](env, "diary")}
	ijon.Logf("finds %v", d.file.Records())
	env.Every(700*time.Millisecond, func() { d.Broadcast(probe.Rand()) })
	return d
}

func (d *diarist) Receive(_ int, m uint64) {
	ijon.Logf("at %d", d.Now().UnixNano())
	d.file.Append(m % 100)
	probe.State(mood, uint64(d.ID), m%3)
	if m%3 == 0 {
		probe.Set(heard, m%5)
		d.file.Sync()
	}
}

func (d *diarist) say(r Request) {
	ijon.Logf("says %s %d", r.Text("word"), r.Int("count"))
	probe.Cover(speaks)
	d.Send(r.Int("to"), r.ID)
}

// diarists returns a harness. The edited harness has more names, and has all names in another order.
func diarists(edited bool) environment.Describer {
	return describerOf(func(c *Cluster[*diarist, uint64]) {
		sizes := []int{3, 1, 2, 5, 9}
		args := []Arg{OneOf("word", "yes", "not so", ""), Between("count", -1, 3), AnyNode("to")}
		if edited {
			c.ChooseBool("new")
			c.Op("new", func(*diarist, Request) { ijon.Logf("new") })
			sizes = []int{4, 9, 5, 3, 2, 1}
			args = []Arg{Between("new", 0, 2), AnyNode("to"), Between("count", -4, 4), OneOf("word", "", "new", "not so", "yes")}
		}
		c.Start = startDiarist
		c.Nodes = c.ChooseInt("nodes", sizes...)
		c.Tolerated = (c.Nodes - 1) / 2
		c.Timeout = time.Duration(c.ChooseInt("timeout", 1000, 10, 333)) * time.Millisecond
		c.Op("say", (*diarist).say, args...)
		if c.ChooseBool("tcp") {
			c.Faults &^= Loss | Reordering | Drift
			c.ChooseBool("nagle")
			c.Op("flush", func(*diarist, Request) { ijon.Logf("flushes") })
		}
	})
}

// A translated is an input after its run, or after its refusal.
type translated struct {
	*wire.Played
	header   []byte
	timeline []string
}

// diaryPlayer returns the layout of diarists, and a function that serves a request as the engine does.
func diaryPlayer(t *testing.T, edited bool, set string) (ijon.Layout, func(input string) translated) {
	h, err := environment.NewHarness(diarists(edited), settings.Parse(set))
	if err != nil {
		t.Fatal(err)
	}
	n := runner.New("FuzzDiary", environment.New(h))
	return h.Layout, func(input string) (r translated) {
		probe.Trace(func(line string) { r.timeline = append(r.timeline, strings.TrimSpace(line)) })
		defer probe.Trace(nil)
		r.header, r.Played, err = n.Read([]byte(input))
		if err == nil && r.Refused == nil {
			annotated(func() { err = n.Run([]byte(input), new(run.Outcome)) })
			n.Report(r.Played)
		}
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
}

func TestTextMakesTheSameRun(t *testing.T) {
	layout, play := diaryPlayer(t, false, "")
	_, playFixed := diaryPlayer(t, false, "nodes=2")
	_, playEdited := diaryPlayer(t, true, "")
	listsArguments := func(line string) bool { return strings.Contains(line, " gets say #") }
	random := rand.New(rand.NewSource(1))
	for events := range 120 {
		want := play(string(sim.Random(random, layout, events, nil)))
		want.timeline = slices.DeleteFunc(want.timeline, listsArguments)
		for name, got := range map[string]translated{
			"text":              play(want.Scenario),
			"text against -set": playFixed(want.Scenario),
			"edited harness":    playEdited(want.Scenario),
		} {
			got.timeline = slices.DeleteFunc(got.timeline, listsArguments)
			sameResults := got.Hash == want.Hash && slices.Equal(got.Idle, want.Idle) && slices.Equal(got.Acted, want.Acted)
			if !sameResults || got.Scenario != want.Scenario || !slices.Equal(got.timeline, want.timeline) {
				t.Fatalf("%s: another run (refused: %v) for\n%s", name, got.Refused, want.Scenario)
			}
		}
	}
}

func TestTextOfAPerson(t *testing.T) {
	_, play := diaryPlayer(t, false, "nodes=2")
	written := play(`ijongo scenario 3 for nodes
		at 1s: kill a for 2s
		partition a from peers for 500ms
		after 1s: do say on b
		at 4.321s: pause all for 1s`)
	want := play(`ijongo scenario 3 for nodes
		after 1s: kill a
		partition a from b
		after 500ms: release a to b
		release b to a
		after 500ms: do say word=yes count=-1 "to"=a on b
		after 1s: start a
		after 1.321s: pause a
		pause b
		after 1s: resume a
		resume b`)
	if written.Hash != want.Hash || want.Refused != nil {
		t.Errorf("the run is\n%s", strings.Join(written.timeline, "\n"))
	}
	if got := play(string(play("ijongo scenario 3 for nodes\nset nodes = 5").header)).Machines; len(got) != 5 {
		t.Errorf("against -set, the header of a scenario has the nodes %v", got)
	}
	if got := fmt.Sprint(written.Acted); got != "[1s 1s 2s 4.321s]" {
		t.Errorf("the steps acted at %s", got)
	}
}

func TestIdleSteps(t *testing.T) {
	_, play := diaryPlayer(t, false, "")
	got := play(`ijongo scenario 3 for nodes
		lose a to b
		kill a, before send
		kill b, before sync
		do say on a
		pause a c
		start b`).Idle
	want := []wire.Idle{
		{Step: 0, Why: `"lose a to b" had no effect: no message waits there`},
		{Step: 2, Why: `"kill b, before 1st sync" had no effect: that sync does not come before the next heal, the next such step or the recovery`},
		{Step: 5, Why: `"start b" had no effect: there is no fault for it to end`, Repair: true},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
}

func TestMistakesOfAText(t *testing.T) {
	_, play := diaryPlayer(t, false, "")
	for text, want := range map[string]string{
		"1":                                  "1:17: the scenario is for a cluster",
		"2\nwipe a":                          "2:1: wipe is only for clusters",
		"2\nkill d":                          `2:6: no node "d" (with these settings the harness has a, b, c)`,
		"2\ndeliver a to 1":                  `2:14: no node "1"`,
		"2\nwhen speeks: kill it":            "2:6: no annotation for speeks (did you mean speaks? ",
		"2\nwhen speaks = 1: kill it":        "2:6: speaks has no values",
		"2\nwhen speaks on d: kill it":       `2:16: no node "d"`,
		"2\nwhen speaks: block it to it":     `2:26: "block it to it" has no link`,
		"2\nwithout d":                       `2:9: no node "d"`,
		"2\nwithout a b":                     "2:9: the harness tolerates the absence of 1 of its nodes",
		"2\nblock a to a":                    `2:12: "block a to a" has no link`,
		"2\nlose all to peers":               `2:13: "lose all to peers" has no link`,
		"2\ndo sya on a":                     `2:1: no operation "sya" (did you mean say? `,
		"2\ndo flush on a":                   `2:1: the harness has the operation "flush" only with other settings`,
		"2\ndo say wrod=yes on a":            `2:8: say has no argument "wrod" (did you mean word? `,
		"2\ndo say word=no on a":             `2:8: word has no value "no" (it has yes, `,
		"2\ndo say count=4 on a":             `2:8: count has no value "4" (write a number from -1 to 3)`,
		"2\ndo say to=d on a":                `2:8: to has no value "d" (it has a, b, c)`,
		"2\nset node = 3":                    `2:5: unknown setting "node" (did you mean nodes? `,
		"2\nset nodes = 4":                   `2:5: the setting nodes has no value "4"`,
		"2\nset nagle = true":                "2:5: the harness has nagle only with other settings",
		"2\nset tcp = true\nlose a to b":     `3:1: "lose a to b" needs nodes.Loss, which the harness has turned off`,
		"2\nset tcp = true\nadvance a by 1s": `3:1: "advance a by 1s" needs nodes.Drift`,
		"2\nadvance a by 0s":                 "2:1: no time passes",
		"2\nafter 1500us: heal":              "2:1: nodes count time in whole milliseconds (write 2ms",
		"2\nat 2s: heal\nat 1s: heal":        "3:1: at 1s is before the previous step",
		"2\nkill a, before 9th send":         "2:1: a crash can wait for at most 8 calls",
		"2\nkill a for 1s, before send":      "2:1: a crash that waits for a call has no fixed time",
		"2\nheal\nafter 24h: heal":           "3:1: the run is too long",
	} {
		m := play("ijongo scenario " + text).Refused
		if m == nil || !strings.HasPrefix(fmt.Sprintf("%d:%d: %s", m.Line, m.Col, m.Text), want) {
			t.Errorf("%q:\n got %v\nwant %s", text, m, want)
		}
	}
}
