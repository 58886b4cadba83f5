package cluster

import (
	"os"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/steer"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A steerer joins the steered search to the engine, which makes the random runs and hears of
// all results.
type steerer struct {
	search *steer.Search
	pilot  *pilot

	due    bool // the next run is a trip
	played []byte
	finds  []fuzz.Way

	checker checker
	best    map[ijon.ID]uint64 // the rank of each max and its like, over all runs and instances
}

func (r *runner) newSteerer(config wire.Config) *steerer {
	c := steer.Config{
		Topics: topics(config.Goal), Spec: r.spec(), Date: os.Getenv(abi.EnvDate),
		RNG:   mutate.NewRNG(^config.Seed, config.Worker, config.Restarts),
		Order: config.Seed, Part: config.Worker, Parts: config.Workers,
		Goal: config.Goal != "", Blind: config.Steer == wire.SteerBlind, AtOnce: config.AtOnce || config.Restarts > 0,
	}
	if c.Parts < 1 {
		c.Parts = 1
	}
	if config.Shards > 1 { // their seeds differ
		c.Order, c.Part, c.Parts = 0, c.Part*config.Shards+config.Shard, c.Parts*config.Shards
	}
	p := &pilot{runner: r, standIns: newStandIns(len(ijon.Functions()))}
	return &steerer{search: steer.New(p, c), pilot: p, best: map[ijon.ID]uint64{}, checker: checker{next: firstCheck, all: config.Steer == wire.SteerCheck}}
}

// mostValues is how many values of a set steer, unless it says otherwise.
const mostValues = 256

// falling has the verbs that keep a record, and says whether a smaller value is better.
var falling = map[ijon.Verb]bool{
	ijon.VerbMax: false, ijon.VerbStackMax: false, ijon.VerbBits: false, ijon.VerbStrDist: false,
	ijon.VerbMin: true, ijon.VerbStackMin: true, ijon.VerbDist: true, ijon.VerbCmp: true,
}

// topics returns what steers: the states of a goal or, without one, all that do not only
// observe, and the rare system calls.
func topics(goal string) (all []steer.Topic) {
	most, falls := map[string]int{}, map[string]bool{}
	for _, a := range ijon.Annotations() {
		most[a.StateName()], falls[a.StateName()] = a.Cap, falling[a.Verb]
	}
	for _, d := range declaredStates() {
		if goal != "" && d.Goal != goal || d.Observe {
			continue
		}
		t := steer.Topic{
			Name: d.name, Weight: 1, Ranked: d.ranked, Falls: d.near || falls[d.name], Valued: d.anyValue || len(d.bins) > 0,
			Changes: d.holds && len(d.bins) > 0, Spans: d.group != 0,
		}
		if d.near { // every property has one, whether or not it was meant to steer
			t.Weight = 0.25
		}
		if d.Weight > 0 {
			t.Weight = float64(d.Weight)
		}
		if t.Most = most[d.name]; d.hashed && t.Most == 0 {
			t.Most = mostValues
		}
		all = append(all, t)
	}
	if goal != "" {
		return all
	}
	calls := make([]steer.Topic, len(abi.RareCalls))
	for i, name := range abi.RareCalls {
		calls[i] = steer.Topic{Name: name, Weight: 1, Call: true}
	}
	return append(calls, all...)
}

// play makes the next run of the search: a trip if one is due, or else that of the input.
func (s *steerer) play(input []byte) (*violation, error) {
	defer s.noteRecords()
	p := s.pilot
	if !s.due {
		v, err := p.play(input)
		if err == nil && p.head != nil && !scenario.Is(input) {
			s.search.Ran(costOf(p.head, false))
			for _, f := range p.standIns.learn(deskOf(p.head).entries.Counts[:]) {
				s.standIn(f)
			}
		}
		return v, err
	}
	s.due, p.violation = false, nil
	played, finds, err := s.search.Run()
	if err != nil {
		return nil, err
	}
	s.played, s.finds = played.Format(), nil
	for _, f := range finds {
		s.finds = append(s.finds, fuzz.Way{State: f.State, Input: f.Scenario.Format()})
	}
	if p.violation != nil && p.OneProcess {
		return s.confirm()
	}
	if s.checker.due(p) {
		err = s.checker.compare(p, s.played)
	}
	return p.violation, err
}

// noteRecords takes the best values of the run that has just ended.
func (s *steerer) noteRecords() {
	all := ijon.Annotations()
	for _, t := range (ijon.Run{}).Touched(ijon.Slots, nil) {
		a := &all[t.ID]
		if _, ranked := falling[a.Verb]; !ranked {
			continue
		}
		if t.Value > s.best[t.ID] {
			s.best[t.ID] = t.Value
		}
		if !a.Observe {
			s.search.Note(ijon.Visit{Name: a.StateName(), Value: a.Format(t.Value), By: t.Element, Rank: t.Value, Retired: t.Retired})
		}
	}
}

// confirm repeats a trip that has failed in a process with other runs before it.
func (s *steerer) confirm() (*violation, error) {
	p := s.pilot
	j, mistake := p.prepare(s.played)
	if mistake != nil {
		return nil, mistake
	}
	v, _, err := p.afresh(j, p.violation)
	if err == nil {
		_, err = p.takeOver(j)
	}
	return v, err
}

func (s *steerer) Due() bool {
	s.due = s.search.Due()
	return s.due
}

func (s *steerer) Played() ([]byte, []fuzz.Way) { return s.played, s.finds }

func (s *steerer) Adopt(input []byte) bool {
	if !scenario.Is(input) {
		return false
	}
	way, err := scenario.Parse(input)
	if err != nil {
		return false // its run says what is wrong with it
	}
	for _, state := range way.States() { // what another search has chosen
		if f := functionOf(state); f >= 0 && s.pilot.standIns.choose(f) {
			s.standIn(f)
		}
	}
	return s.search.Adopt(way)
}

// standIn makes the entry of a function a state of the search.
func (s *steerer) standIn(function int) {
	s.search.Learn([]steer.Topic{{Name: ijon.Functions()[function], Weight: 1, Func: true}})
}

func (s *steerer) Describe(r *wire.Stats) {
	s.search.Describe(r).Note = s.pilot.shelf.off()
	s.checker.describe(r)
	// The engine knows only the values that would guide it: none of a failing run, or after until.
	best := r.Best[:0]
	for _, b := range r.Best {
		if s.best[ijon.ID(b.ID)] == 0 {
			best = append(best, b)
		}
	}
	for id, a := range ijon.Annotations() {
		if rank := s.best[ijon.ID(id)]; rank != 0 {
			best = append(best, wire.Best{ID: int32(id), Value: a.Format(rank)})
		}
	}
	r.Best = best
}
