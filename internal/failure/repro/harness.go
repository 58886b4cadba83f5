package repro

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sort"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Runner runs inputs, as a campaign.Runner does.
type Runner interface {
	Run(ctx context.Context, input []byte, trace bool) (wire.Outcome, error)
	Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error]
	lab.Runner
}

// A Harness is a fuzz function that is ready to run.
type Harness struct {
	Runner
	*wire.Description

	Executable string // the path of the test binary, or ""
}

// Trace runs input and returns its outcome with the timeline. If the process dies, the timeline is lost, and
// Trace returns the timeline of the longest prefix of the schedule that the target survives. A cluster gets
// no such substitute, because there a prefix recovers and passes.
func (h Harness) Trace(ctx context.Context, input []byte) (wire.Outcome, error) {
	o, err := h.Run(ctx, input, true)
	if err != nil || !Fatal(o.Fault) || h.Record == 0 || h.IsCluster() {
		return o, err
	}
	survived := o
	n := sort.Search(h.events(input), func(n int) bool {
		if err != nil {
			return true
		}
		var p wire.Outcome
		p, err = h.Run(ctx, h.prefix(input, n+1), true)
		if err == nil && !Fatal(p.Fault) {
			survived = p
		}
		return Fatal(p.Fault)
	})
	if s := ScenarioOf(input, h.Description); s != nil {
		o.Narrated = untilFatalStep(survived.Records(), s, n)
		for _, r := range o.Narrated {
			o.Timeline = append(o.Timeline, wire.Lines(r.String())...)
		}
	} else {
		o.Timeline = h.untilDeath(survived.Timeline, input, n)
	}
	o.Events = uint32(n)
	return o, err
}

// untilDeath turns the timeline of the first n events of input into that of the fatal run, in which event n
// takes the place of the quiet phase. The lines are those of package sim; any other timeline stays as it is.
func (h Harness) untilDeath(timeline []string, input []byte, n int) []string {
	quiet := slices.Index(timeline, fmt.Sprintf("%4d quiet phase", n))
	if quiet < 0 || n == h.events(input) || len(h.Kinds) == 0 {
		return timeline
	}
	record := h.prefix(input, n+1)[h.Header+n*h.Record:]
	kind := h.Kinds[int(record[0])%len(h.Kinds)]
	return append(timeline[:quiet], fmt.Sprintf("%4d %s % x", n, kind.Name, record[1:]))
}

// Read asks a harness for the scenario of an input, and for its settings and machines. That takes no run, so a hang
// has a scenario too. The scenario is nil if the harness does not work with the settings of the input.
func Read(ctx context.Context, r lab.Runner, input []byte) (*scenario.Scenario, *wire.Played, error) {
	o, err := read(ctx, r, input)
	if err != nil || o.Played == nil || o.Played.Scenario == "" {
		return nil, nil, err
	}
	s, err := scenario.Parse([]byte(o.Played.Scenario))
	if err != nil {
		return nil, nil, fmt.Errorf("the harness wrote a scenario that cannot be read: %w", err)
	}
	return s, o.Played, nil
}

func read(ctx context.Context, r lab.Runner, input []byte) (wire.Outcome, error) {
	for o, err := range r.Ask(ctx, slices.Values([]wire.Request{{Input: input, Read: true}})) {
		return o, err
	}
	return wire.Outcome{}, nil
}

// ToScenario returns the scenario of an input in either form, or nil if the input has none.
func (h Harness) ToScenario(ctx context.Context, input []byte) (s *scenario.Scenario, err error) {
	s = ScenarioOf(input, h.Description)
	if s == nil && HasScenarios(h.Description) {
		s, _, err = Read(ctx, h, input)
	}
	return s, err
}

// Convert returns the scenario of an input, and the outcome of its run. If the run fails, the scenario
// expects the same failure.
func Convert(ctx context.Context, r Runner, input []byte) (s *scenario.Scenario, o wire.Outcome, err error) {
	s, _, err = Read(ctx, r, input)
	if s == nil {
		return nil, o, cmp.Or(err, errors.New("the input has no scenario, since the harness does not work with it (ijongo replay says why)"))
	}
	o, err = r.Run(ctx, s.Format(), false)
	if err == nil && o.Fault != wire.OK && o.Played != nil {
		s.Expect, s.Run = o.Key, o.Played.Hash
	} else if s.OfNodes && o.Played != nil {
		s.Run = o.Played.Hash // see Drawn
	}
	return s, o, err
}

// Fatal reports whether a run with the fault f ends the process.
func Fatal(f wire.Fault) bool {
	return f == wire.Crash || f == wire.Exit || f == wire.Hang || f == wire.Memory
}

// ScenarioOf parses an input that is the text of a scenario, and returns nil for any other input. A harness
// refuses a malformed scenario without a run, so the input of a failure is never malformed.
func ScenarioOf(input []byte, d *wire.Description) *scenario.Scenario {
	if !HasScenarios(d) || !scenario.Is(input) {
		return nil
	}
	s, _ := scenario.Parse(input) // nil if it is malformed
	return s
}

// Size returns the size of an input: the number of steps of a scenario, of events of a schedule that are not
// idle, or else of bytes.
func Size(input []byte, d *wire.Description) int {
	if s := ScenarioOf(input, d); s != nil {
		return len(s.Steps)
	}
	h := Harness{Description: d}
	n := h.events(input)
	for i := range n {
		if h.idle(input, i) {
			n--
		}
	}
	return n
}

// events returns the length of an input: in steps, in events if it is a schedule, or else in bytes.
func (h Harness) events(input []byte) int {
	if s := ScenarioOf(input, h.Description); s != nil {
		return len(s.Steps)
	}
	if h.Record == 0 {
		return len(input)
	}
	return max(0, len(input)-h.Header) / h.Record
}

// prefix returns the header and the first n events or steps of input.
func (h Harness) prefix(input []byte, n int) []byte {
	if s := ScenarioOf(input, h.Description); s != nil {
		return firstSteps(s, n).Format()
	}
	return input[:min(len(input), h.Header+n*h.Record)]
}

// idle reports whether event i of input does nothing.
func (h Harness) idle(input []byte, i int) bool {
	return !h.IsNodes() && h.Record > 0 && len(h.Kinds) > 0 && h.Kinds[int(input[h.Header+i*h.Record])%len(h.Kinds)].Idle
}
