package steer

import (
	"math"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// The yields say how well the runs with each feature have done: with a value of a setting, or with
// an operation in their swarm. Later runs prefer the features that did better than all runs together
// (Alipour et al., Generating Focused Random Tests Using Directed Swarm Testing, ISSTA 2016).
type yields struct {
	all      yield
	features map[feature]*yield
	settings []feature // those that a run has had, in order
}

// A feature is a value of a setting, or an operation, which has no value.
type feature struct {
	name, value string
	setting     bool
}

type yield struct {
	runs   uint64
	reward float64
}

const (
	// A feature is taken to be average until it has had more than priorRuns.
	priorRuns = 4

	// A feature that half of the runs have, and that all rewards need, does twice as well as
	// the average. The power makes that a strong preference, and the bounds keep the others alive.
	favorPower            = 3
	leastFavor, mostFavor = 0.25, 4
)

// add notes the reward of a run, from 0 to 1.
func (y *yields) add(features []feature, reward float64) {
	if y.features == nil {
		y.features = map[feature]*yield{}
	}
	y.all.runs, y.all.reward = y.all.runs+1, y.all.reward+reward
	for _, f := range features {
		if y.features[f] == nil {
			if y.features[f] = new(yield); f.setting {
				y.settings = append(y.settings, f)
			}
		}
		own := y.features[f]
		own.runs, own.reward = own.runs+1, own.reward+reward
	}
}

// favor returns the factor for the weight of a feature.
func (y *yields) favor(f feature) float64 {
	own := y.features[f]
	if own == nil || y.all.reward == 0 {
		return 1
	}
	mean := y.all.reward / float64(y.all.runs)
	ratio := (own.reward/mean + priorRuns) / (float64(own.runs) + priorRuns)
	return math.Max(leastFavor, math.Min(mostFavor, math.Pow(ratio, favorPower)))
}

// neglects reports whether a value has had less than half of an equal share of its setting's runs. One
// that enables more code finds more for a long time, and yet a bug may need the other.
func (y *yields) neglects(setting schedule.Setting, value string) bool {
	var own, all uint64
	for _, v := range setting.Values {
		if f := y.features[feature{setting.Name, v, true}]; f != nil {
			if all += f.runs; v == value {
				own = f.runs
			}
		}
	}
	return 2*(own+1)*uint64(len(setting.Values)) <= all
}

func (y *yields) describe() (all []wire.Setting) {
	for _, f := range y.settings {
		all = append(all, wire.Setting{Name: f.name, Value: f.value, Runs: y.features[f].runs})
	}
	return all
}

// drawSetting chooses a value for a new cluster.
func (s *Search) drawSetting(setting schedule.Setting) (chosen string) {
	sum := 0.0
	for _, value := range setting.Values {
		weight := s.yields.favor(feature{setting.Name, value, true})
		if !s.Goal && s.yields.neglects(setting, value) {
			weight = mostFavor * mostFavor
		}
		if sum += weight; s.RNG.Float64()*sum < weight {
			chosen = value
		}
	}
	return chosen
}

// redrawOneIn variations of a sequence has other settings than that.
const redrawOneIn = 4

// configure chooses the settings of the run. The search sees the cluster that they make until the next one.
func (r *run) configure() (err error) {
	if len(r.Settings) == 0 {
		return nil
	}
	choose := r.drawSetting
	if r.from != nil {
		choose = schedule.SettingsIn(r.from.Set)
	} else if r.repeating || r.varies != nil && r.RNG.Intn(redrawOneIn) > 0 {
		choose = schedule.SettingsIn(r.varies.set)
	}
	variant, err := r.Variant(choose)
	if err == nil {
		r.Spec, r.rows = variant, rowsFor(variant)
	}
	return err
}

// learnFeatures takes what a run that is over shows of its operations and settings.
func (s *Search) learnFeatures(r *run) {
	if r.swarm != nil && s.learn(r.s, &r.at, &r.caller) && r.arm == armCalls {
		r.found = true
	}
	if r.from == nil { // the others have inherited their features
		s.yields.add(r.features(), r.reward())
	}
	s.shares.noteWorkload(s.Spec)
}

// features returns those that the run has had.
func (r *run) features() (all []feature) {
	for _, s := range r.Settings {
		if !s.Manual {
			all = append(all, feature{s.Name, s.Value, true})
		}
	}
	called := map[string]bool{}
	for _, step := range r.s.Steps {
		if step.Verb == scenario.Do && !called[step.Name] {
			all, called[step.Name] = append(all, feature{name: step.Name}), true
		}
	}
	return all
}

// reward says how well a run has done. With a goal that is by the rarest of its states that the
// run has visited, and otherwise by whether it has brought anything new.
func (r *run) reward() (reward float64) {
	if r.found {
		return 1
	}
	for i := 0; r.Goal && i < len(r.cells); i++ {
		if c := r.cells[i]; c.lastIn == r.runs {
			reward = math.Max(reward, 1-float64(c.visitors)/float64(r.runs+1))
		}
	}
	return reward
}
