package causes

import (
	"context"
	"crypto/sha256"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The model's one machine visits each state once in a period, at this time in it.
const period = 10 * time.Second

var visits = map[string]time.Duration{"acked": 500 * time.Millisecond, "queued": 502 * time.Millisecond, "compacts": 560 * time.Millisecond, "rotates": 5 * time.Second}

// A deed is a step that has acted in the model.
type deed struct {
	scenario.Step
	at   time.Duration
	luck float64 // from 0 to 1, by the seeds
}

// is reports whether the deed has one of some verbs.
func (d deed) is(verbs ...scenario.Verb) bool { return slices.Contains(verbs, d.Verb) }

// within reports whether the deed comes at most so long after a state.
func (d deed) within(state string, window time.Duration) bool {
	since := d.at%period - visits[state]
	return since >= 0 && since <= window
}

// A bug returns the key and any message of the failure that some deeds lead to, or "", and a line that the machine then
// logs.
type bug func(s *scenario.Scenario, deeds []deed) (key, log string)

// waitsAt takes the place of a line if the machine hangs. The positions of its goroutines follow.
const waitsAt = "waits at "

// anyDeed returns the bug of a single deed.
func anyDeed(key, log string, hits func(deed) bool) bug {
	return func(_ *scenario.Scenario, deeds []deed) (string, string) {
		if slices.ContainsFunc(deeds, hits) {
			return key, log
		}
		return "", ""
	}
}

// A model is a Runner whose runs fail by the first of its bugs that they meet.
type model struct {
	bugs []bug
	runs int
}

func harness(bugs ...bug) (repro.Harness, *model) {
	m := &model{bugs: bugs}
	return repro.Harness{Runner: m, Description: &wire.Description{Record: 1, Scenarios: true}}, m
}

func (m *model) Run(_ context.Context, input []byte, _ bool) (wire.Outcome, error) {
	m.runs++
	s, err := scenario.Parse(input)
	if err != nil {
		return wire.Outcome{}, fmt.Errorf("%w in\n%s", err, input)
	}
	p := &wire.Played{Scenario: string(input), Machines: []string{"a"}}
	var deeds []deed
	now, luck := time.Duration(0), sha256.New()
	fmt.Fprint(luck, s.Seed)
	for i, step := range s.Steps {
		switch {
		case step.When != nil:
			now += (visits[step.When.Name]-now%period+period)%period + 220*time.Microsecond + step.Delay
		case step.Relative:
			now += step.At
		default:
			now = max(now, step.At)
		}
		fmt.Fprint(luck, " ", step.Seed)
		at := now
		if n := len(deeds) - 1; n >= 0 && deeds[n].Verb == scenario.Delay && now-deeds[n].at < deeds[n].By {
			at = deeds[n].at // the machine is still there
		}
		p.Acted = append(p.Acted, now)
		if p.Records = append(p.Records, wire.Record{At: now, Kind: wire.Acted, Step: i}); edit.Acts(step) {
			deeds = append(deeds, deed{step, at, float64(luck.Sum(nil)[0]) / 256})
		}
	}
	p.Digest.Length = int64(now + time.Second)
	for state, at := range visits {
		for ; at < now+time.Second; at += period {
			p.Records = append(p.Records, wire.Record{At: at, Kind: wire.Visited, Machine: "a", Name: state})
		}
	}
	o := wire.Outcome{Input: input, Played: p}
	for _, b := range m.bugs {
		if key, log := b(s, deeds); key != "" {
			o.Key, o.Text, _ = strings.Cut(key, ": ")
			o.Ending = wire.Violated
			if positions, hangs := strings.CutPrefix(log, waitsAt); hangs {
				o.Facts = &wire.Facts{Stalled: true, Chained: true}
				for pos := range strings.FieldsSeq(positions) {
					p.Records = append(p.Records, wire.Record{At: now + time.Second, Kind: wire.Remark, Name: wire.RemarkWaiters, Pos: pos})
				}
			} else if log != "" {
				p.Records = append(p.Records, wire.Record{At: now + time.Millisecond, Kind: wire.Logged, Machine: "a", Name: log, Text: log})
			}
			break
		}
	}
	slices.SortStableFunc(p.Records, func(a, b wire.Record) int { return int(a.At - b.At) })
	return o, nil
}

func (m *model) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(q wire.Request) bool { return yield(m.Run(ctx, q.Input, false)) })
	}
}

func (m *model) Each(ctx context.Context, inputs iter.Seq[[]byte], _ bool) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		inputs(func(input []byte) bool { return yield(m.Run(ctx, input, false)) })
	}
}

// failing returns the scenario with some steps and a seed with which it fails, and the key.
func failing(t *testing.T, h repro.Harness, steps string) (*scenario.Scenario, string) {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + steps))
	for ; err == nil && s.Seed < 1000; s.Seed++ {
		var o wire.Outcome
		if o, err = h.Run(t.Context(), s.Format(), false); o.Ending != wire.OK {
			return s, o.Key
		}
	}
	t.Fatalf("%s does not fail: %v", steps, err)
	return nil, ""
}

func withKey(key string) func(wire.Outcome) bool {
	return func(o wire.Outcome) bool { return o.FailsWith(key) }
}

// causeOf returns the detailed cause of some steps.
func causeOf(t *testing.T, h repro.Harness, steps string) *cause.Cause {
	t.Helper()
	s, key := failing(t, h, steps)
	first, _ := h.Run(t.Context(), s.Format(), false)
	l := lab.New(t.Context(), h, func(o wire.Outcome) bool { return o.FailsWith(key) && o.Text == first.Text })
	c, err := (Finder{}).Of(l, s, key, cause.Thoroughly)
	if err == nil {
		err = c.Detail(l)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func ascribe(t *testing.T, h repro.Harness, causes []*cause.Cause, s *scenario.Scenario, key string) (cause.Ascription, error) {
	return Finder{}.Ascribe(t.Context(), t.Context(), h, lab.New(t.Context(), h, withKey(key)), causes, s.Clone())
}
