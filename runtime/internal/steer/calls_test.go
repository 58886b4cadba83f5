package steer

import (
	"fmt"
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
	deepest int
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
		if stop.Calls[i] = operation.Succeeded; step.Name == fmt.Sprint("op", depth+1) {
			depth++
			stop.Sites[depth] = 1
		}
		if step.Name == "op37" && engine == "e3" && stop.Over {
			stop.Monitor.See(&abi.Visit{Name: Key("compacts")}, &ijon.Visit{Name: "compacts"}, Moment{Step: len(s.Steps) - 1})
		}
	}
	if depth > m.deepest {
		m.deepest = depth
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

func TestSequencesGetFurtherThanFreshCalls(t *testing.T) {
	const seeds = 4 // the depth varies threefold with them
	var finds []Find
	with, without := 0, 0
	for seed := uint64(0); seed < seeds; seed++ {
		_, kept, found := searchService(t, Config{Order: seed}, 600)
		_, fresh, _ := searchService(t, Config{Order: seed, Blind: true}, 600)
		with, without, finds = with+kept.deepest, without+fresh.deepest, found
	}
	if with < without+3*seeds {
		t.Errorf("%d calls in order with sequences, and %d without", with, without)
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

func TestAGoalShiftsOperationsAndSettings(t *testing.T) {
	shares := func(c Config) (setting, calls float64) {
		s, _, _ := searchService(t, c, 600)
		report, runs, all := s.Describe(new(wire.Stats)), 0.0, 0.0
		for _, value := range report.Settings {
			if runs += float64(value.Runs); value.Value == "e3" {
				setting = float64(value.Runs)
			}
		}
		for _, o := range report.Operations {
			if all += float64(o.Calls); o.Name == "op37" {
				calls = float64(o.Calls)
			}
		}
		return setting / runs, calls / all
	}
	setting, calls := shares(Config{})
	goalSetting, goalCalls := shares(Config{Goal: true, Topics: []Topic{{Name: "compacts", Weight: 1}}})
	if goalSetting < 1.5*setting || goalSetting < 0.6 || goalCalls < 2*calls {
		t.Errorf("the setting has %.2f of the runs and the operation %.3f of the calls; with the goal %.2f and %.3f", setting, calls, goalSetting, goalCalls)
	}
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
