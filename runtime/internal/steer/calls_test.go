package steer

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A service is a model with operations, all of which succeed. With the setting engine = e3, a call
// of op37 visits "compacts". Each further call of op1, op2 and so on, in that order, reaches a new site.
type service struct {
	model
	depths []int // of all runs
}

func (m *service) Play(s *scenario.Scenario, w *Wants) (Stop, error) {
	stop, err := m.model.Play(s, w)
	return m.answer(s, stop), err
}

func (m *service) End(s *scenario.Scenario, w *Wants, recover bool) (Stop, error) {
	stop, err := m.model.End(s, w, recover)
	return m.answer(s, stop), err
}

func (m *service) answer(s *scenario.Scenario, stop Stop) Stop {
	engine, _ := s.Set.Lookup("engine")
	depth := 0
	stop.Sites, stop.Result = make([]byte, operations), func(int) (time.Duration, string) { return tick, "" }
	for i, step := range s.Steps {
		if step.Verb != scenario.Do {
			continue
		}
		if stop.Calls[i] = operation.Succeeded; step.Name == "op"+strconv.Itoa(depth+1) {
			depth++
			stop.Sites[depth] = 1
		}
		if step.Name == "op37" && engine == "e3" && stop.Over {
			stop.Monitor.See(&abi.Visit{Name: Key("compacts")}, &ijon.Visit{Name: "compacts"}, Moment{Step: len(s.Steps) - 1})
		}
	}
	if stop.Over {
		m.depths = append(m.depths, depth)
	}
	return stop
}

const operations = 40

func serviceSpec(choose func(schedule.Setting) string) (*schedule.Spec, error) {
	c, engine := three(), schedule.Setting{Name: "engine", Values: []string{"e0", "e1", "e2", "e3", "e4"}}
	engine.Value = choose(engine)
	c.Settings = []schedule.Setting{engine}
	for i := 0; i < operations; i++ {
		c.Operations = append(c.Operations, &operation.Operation{Name: fmt.Sprint("op", i), Weight: 1})
	}
	return c, nil
}

func searchService(t *testing.T, c Config, runs int) (*Search, *service, []Find) {
	m := &service{model: *newLock(1000, false)}
	c.Spec, _ = serviceSpec(func(s schedule.Setting) string { return s.Values[0] })
	c.Sites, c.OnlyFaults = make([]ijon.Site, operations), true
	c.Order = testseed.Of(c.Order)
	c.Variant, c.RNG, c.Parts = serviceSpec, mutate.NewRNG(1+c.Order, 0, 0), 1
	s := New(m, c)
	_, finds := drive(t, s, &m.model, runs)
	return s, m, finds
}

// twice reports whether two of at most 12 searches, each with a seed of its own, have some outcome. It is for
// outcomes that a search has with most seeds, and hardly ever without the feature under test. One that
// comes with three seeds of five is missed once in 3,000 times.
func twice(has func(seed uint64) bool) bool {
	found := 0
	for seed := uint64(0); seed < 12 && found < 2; seed++ {
		if has(seed) {
			found++
		}
	}
	return found == 2
}

// lateDepth returns the mean depth of the later half of the runs.
func (m *service) lateDepth() float64 {
	late, sum := m.depths[len(m.depths)/2:], 0
	for _, depth := range late {
		sum += depth
	}
	return float64(sum) / float64(len(late))
}

// Over 14 seeds, runs of fresh calls had 0.1 to 0.4 calls in order. With sequences they had 0.7 to 4.1
// for 12 of the seeds. The deepest run of a search depends too much on luck to tell the two apart.
func TestSequencesGetFurtherThanFreshCalls(t *testing.T) {
	const further = 0.7
	if _, fresh, _ := searchService(t, Config{Blind: true}, 600); fresh.lateDepth() >= further {
		t.Errorf("without sequences a run has %.2f calls in order", fresh.lateDepth())
	}
	var finds []Find
	if !twice(func(seed uint64) bool {
		_, kept, found := searchService(t, Config{Order: seed}, 600)
		t.Logf("with sequences a run has %.2f calls in order", kept.lateDepth())
		finds = found
		return kept.lateDepth() >= further
	}) {
		t.Errorf("want %v calls in order", further)
	}
	next, _, _ := searchService(t, Config{}, 0)
	for _, f := range finds {
		stored, err := scenario.Parse(f.Scenario.Format())
		if err != nil || !next.Adopt(stored) {
			t.Fatalf("%v, or not adopted:\n%s", err, f.Scenario.Format())
		}
	}
	if len(finds) == 0 || len(next.sequences.all) != len(finds) {
		t.Errorf("%d of %d sequences are adopted", len(next.sequences.all), len(finds))
	}
}

// Only the goal sets e3 and op37 apart from the other four values and 39 operations. Over 34 seeds the
// value had at least 0.67 of the runs. The operation had twice its equal share of the calls for three
// seeds of five.
func TestAGoalShiftsOperationsAndSettings(t *testing.T) {
	if !twice(func(seed uint64) bool {
		s, _, _ := searchService(t, Config{Order: seed, Goal: true, Topics: []Topic{{Name: "compacts", Weight: 1}}}, 600)
		report := s.Describe(new(wire.Stats))
		runs, calls, favorite := counts{}, counts{}, "op0"
		for _, value := range report.Settings {
			runs[value.Value] = value.Runs
		}
		for _, o := range report.Operations {
			if calls[o.Name] = o.Calls; s.tally.Favor(o.Name) > s.tally.Favor(favorite) {
				favorite = o.Name
			}
		}
		t.Logf("e3 has %.2f of the runs, op37 has %.3f of the calls, and the favorite is %s", runs.share("e3"), calls.share("op37"), favorite)
		return runs.share("e3") >= 0.6 && calls.share("op37") >= 2.0/operations && favorite == "op37"
	}) {
		t.Error("the search does not prefer what leads to the goal")
	}
}

// counts says how often each name was chosen.
type counts map[string]uint64

func (c counts) share(name string) float64 {
	var all uint64
	for _, n := range c {
		all += n
	}
	return float64(c[name]) / float64(all)
}

func TestAValueThatFindsNothingKeepsAShare(t *testing.T) {
	s, _, _ := searchService(t, Config{}, 0)
	queue, runs := schedule.Setting{Name: "queue", Values: []string{"off", "on"}}, map[string]int{}
	for i := 0; i < 200; i++ {
		value := s.drawSetting(queue)
		runs[value]++
		s.yields.add([]feature{{queue.Name, value, true}}, map[string]float64{"on": 1}[value])
	}
	if runs["off"] < 45 || runs["off"] > 80 {
		t.Errorf("runs: %v, want about a quarter with off", runs)
	}
}
