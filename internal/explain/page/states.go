package page

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/internal/explain"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// shownStates is how many states have bands before the reader chooses others.
const shownStates = 2

// A state is an annotation whose value lasts until the next.
type state struct {
	Name   string   `json:"name"`
	Values table    `json:"values"`
	Tracks []*track `json:"tracks"`
	Shown  bool     `json:"shown"`

	named   bool // by the scenario
	changes int
}

// A track is the values of a state on one machine, in columns.
type track struct {
	Machine int      `json:"machine"`
	At      []micros `json:"at"`
	Until   []micros `json:"until"` // lacks the last while that value lasts
	Value   []int    `json:"value"`

	capped bool // the later changes of this process are not known
}

func (s *state) track(machine int) *track {
	i := slices.IndexFunc(s.Tracks, func(t *track) bool { return t.Machine == machine })
	if i < 0 {
		i, s.Tracks = len(s.Tracks), append(s.Tracks, &track{Machine: machine, At: []micros{}})
	}
	return s.Tracks[i]
}

func (s *state) change(machine int, at micros, value string) {
	t, v := s.track(machine), s.Values.index(value)
	if lasts := len(t.Until) < len(t.At); t.capped || lasts && t.Value[len(t.Value)-1] == v {
		return
	}
	t.end(at)
	t.At, t.Value = append(t.At, at), append(t.Value, v)
	s.changes++
}

// end ends the value that lasts, if there is one.
func (t *track) end(at micros) {
	if len(t.Until) < len(t.At) {
		t.Until = append(t.Until, at)
	}
}

func (s *state) close(at micros) {
	for _, t := range s.Tracks {
		t.end(at)
	}
}

// addChanges adds the states of a cluster, the most telling first. A crash ends those of its machine.
func (x *run) addChanges(r *explain.Report) {
	downs := slices.DeleteFunc(slices.Clone(x.Faults), func(f fault) bool { return f.Kind != wire.SpanDown })
	crashUntil := func(at micros) {
		for ; len(downs) > 0 && downs[0].At <= at; downs = downs[1:] {
			for _, s := range x.States {
				for _, t := range s.Tracks {
					if t.Machine == downs[0].Machine {
						t.end(downs[0].At)
						t.capped = false
					}
				}
			}
		}
	}
	byName := map[string]*state{}
	for _, rec := range r.Changes {
		at, s := microsOf(rec.At), byName[rec.Name]
		if crashUntil(at); s == nil {
			s = &state{Name: quote.Line(rec.Name), named: r.Scenario != nil && names(r.Scenario, rec.Name)}
			byName[rec.Name], x.States = s, append(x.States, s)
		}
		if t := s.track(x.machine(rec.Machine)); rec.Kind == wire.Capped {
			t.end(at)
			t.capped = true
		} else {
			s.change(t.Machine, at, rec.Text)
		}
	}
	end := x.Rows.At[len(x.Rows.At)-1]
	crashUntil(end)
	slices.SortStableFunc(x.States, func(a, b *state) int { return cmp.Or(b.merit()-a.merit(), a.changes-b.changes) })
	for i, s := range x.States {
		s.close(end)
		s.Shown = i < shownStates && (s.merit() > 0 || i == 0)
	}
}

// names reports whether a scenario waits for a state. It may leave out the group.
func names(s *scenario.Scenario, name string) bool {
	return slices.ContainsFunc(s.States(), func(state scenario.State) bool { return strings.HasSuffix("."+name, "."+state.Name) })
}

// merit is high for a state that the scenario names, and for one whose values are words.
func (s *state) merit() (n int) {
	if s.named {
		n += 2
	}
	if !slices.ContainsFunc(s.Values.List, func(v string) bool { return strings.Contains(v, ",") || !strings.ContainsFunc(v, unicode.IsLetter) }) {
		n++
	}
	return n
}
