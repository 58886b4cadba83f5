package page

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// shownStates is how many states have bands before the reader chooses others.
const shownStates = 2

// A state is an annotation whose value lasts until the next.
type state struct {
	Name   string   `json:"name"`
	Values table    `json:"values"`
	Tracks []*track `json:"tracks"`
	Shown  bool     `json:"shown"`

	changes int
}

// A track is the values of a state on one machine, in columns.
type track struct {
	Machine int      `json:"machine"`
	At      []micros `json:"at"`
	Until   []micros `json:"until"`
	Value   []int    `json:"value"`
}

// addValue adds one to the track of a state. It ends the one before, unless it is the same.
func (x *run) addValue(name string, machine int, at, until micros, value string) {
	name = quote.Line(name)
	i := slices.IndexFunc(x.States, func(s *state) bool { return s.Name == name })
	if i < 0 {
		i, x.States = len(x.States), append(x.States, &state{Name: name})
	}
	s := x.States[i]
	i = slices.IndexFunc(s.Tracks, func(t *track) bool { return t.Machine == machine })
	if i < 0 {
		i, s.Tracks = len(s.Tracks), append(s.Tracks, &track{Machine: machine})
	}
	t, v := s.Tracks[i], s.Values.index(value)
	if last := len(t.At) - 1; last >= 0 && t.Until[last] > at {
		if t.Value[last] == v {
			return
		}
		t.Until[last] = at
	}
	t.At, t.Until, t.Value = append(t.At, at), append(t.Until, until), append(t.Value, v)
	s.changes++
}

// chooseStates sorts the states, the most telling first, and shows some. The scenario may be nil.
func (x *run) chooseStates(of *scenario.Scenario) {
	slices.SortStableFunc(x.States, func(a, b *state) int { return cmp.Or(b.merit(of)-a.merit(of), a.changes-b.changes) })
	for i, s := range x.States {
		s.Shown = i == 0 || i < shownStates && s.merit(of) > 0
	}
}

// merit is high for a state that a scenario names, perhaps without its group, and for one that has
// several values, each a word.
func (s *state) merit(of *scenario.Scenario) (n int) {
	if of != nil && slices.ContainsFunc(of.States(), func(named scenario.State) bool { return strings.HasSuffix("."+s.Name, "."+named.Name) }) {
		n += 2
	}
	noWord := func(v string) bool { return strings.Contains(v, ",") || !strings.ContainsFunc(v, unicode.IsLetter) }
	if len(s.Values.List) > 1 && !slices.ContainsFunc(s.Values.List, noWord) {
		n++
	}
	return n
}
