package cluster

import (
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

	// Whole trips are compared with their replay now and then, as a failure in one that differs would be lost.
	whole, nextCheck uint64
	checksAll        bool
	checked, equal   uint64
}

func (r *runner) newSteerer(config wire.Config) *steerer {
	c := steer.Config{
		Topics: topics(config.Goal), Machines: r.roster()[1:], Verbs: r.verbs(), MostDown: r.MostDown,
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
	return &steerer{search: steer.New(p, c), pilot: p, nextCheck: firstCheck, checksAll: config.Steer == wire.SteerCheck}
}

// mostValues is how many values of a set steer, unless it says otherwise.
const mostValues = 256

// topics returns what steers: the states of a goal or, without one, all that do not only
// observe, and the rare system calls.
func topics(goal string) (all []steer.Topic) {
	most := map[string]int{}
	for _, a := range ijon.Annotations() {
		most[a.StateName()] = a.Cap
	}
	for _, d := range declaredStates() {
		if goal != "" && d.Goal != goal || d.Observe {
			continue
		}
		t := steer.Topic{
			Name: d.name, Weight: 1, Ranked: d.ranked, Valued: d.anyValue || len(d.bins) > 0,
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

// verbFaults has the kind of fault of each verb that the sweep knows.
var verbFaults = map[scenario.Verb]Faults{
	scenario.Kill: Kill, scenario.PowerCut: Power, scenario.Stop: Stop, scenario.Wipe: Wipe, scenario.Corrupt: Corrupt,
	scenario.Pause: Pause, scenario.Delay: Pause, scenario.Partition: Cut, scenario.Block: Cut, scenario.Reset: Cut,
	scenario.Slow: Slow, scenario.SlowDisk: Slow, scenario.FailDisk: Disk, scenario.FillDisk: Disk, scenario.Skew: Clock,
}

// verbs returns those that the cluster's faults allow, in no order.
func (c *Cluster) verbs() (all []scenario.Verb) {
	for verb, kind := range verbFaults {
		if c.Faults&kind != 0 {
			all = append(all, verb)
		}
	}
	return all
}

// play makes the next run of the search: a trip if one is due, or else that of the input.
func (s *steerer) play(input []byte) (*violation, error) {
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
	switch {
	case p.violation != nil && p.OneProcess:
		return s.confirm()
	case p.cut:
		return p.violation, nil
	}
	if s.whole++; s.checksAll || s.whole == s.nextCheck && !p.OneProcess { // there the caches differ
		s.nextCheck *= 4
		err = s.check()
	}
	return p.violation, err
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

// firstCheck is the first whole trip that is compared with its replay.
const firstCheck = 16

// check replays the trip that has just ended, from its text.
func (s *steerer) check() error {
	p := s.pilot
	trip := p.head.Summary
	j, mistake := p.prepare(s.played)
	if mistake != nil {
		return mistake
	}
	if _, err := p.whole(j); err != nil {
		return err
	}
	if s.checked++; p.head.Summary == trip {
		s.equal++
	} else {
		fuzz.Unstable("a steered run and its replay")
	}
	return nil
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
	r.Checked, r.Equal = r.Checked+s.checked, r.Equal+s.equal
}
