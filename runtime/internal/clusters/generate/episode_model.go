//go:build go1.27

package generate

import (
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A trait is something that an episode has, such as "a snapshot after the load" or "8 to 15 writes".
type trait struct {
	aspect  string
	subject string
	amount  int // the number of its bits
}

// traitsOf returns those of an episode, each once.
func (s *series) traitsOf(e *episode) (all []trait) {
	add := func(aspect, subject string, amount int) {
		if t := (trait{aspect, subject, bits.Len(uint(amount))}); !slices.Contains(all, t) {
			all = append(all, t)
		}
	}
	add("length", "", int(e.lengthFrom(0)/(128*time.Millisecond)))
	for _, subject := range s.subjects { // their effect may last, as when a member is removed
		add("in the run", subject, 0)
	}
	stage, load := "before the load", 0
	for i := range e.phases {
		p := &e.phases[i]
		add("in the run", p.subject(), 0)
		switch o := s.variant.named[p.Name]; {
		case p.network:
			add("network", p.subject(), int(p.By/(128*time.Millisecond)))
		case p.holds:
			add("holds", p.subject(), 0)
			add("holds the leader", "", int(oneIf(len(p.Target.Names) > 0 && s.indexOf(p.Target.Names[0]) == e.leader)))
		case p.Verb == scenario.Do && !p.roams:
			add("on one server", p.Name, 0)
		case p.Verb == scenario.Do && o != nil && o.Background:
			stage, load = "after the load", load+p.times
		default:
			add(stage, p.subject(), 0)
			add("times", p.subject(), p.times)
		}
	}
	add("load", "", load)
	return append(all, thinkTrait(s.think))
}

func thinkTrait(think time.Duration) trait {
	return trait{aspect: "think", amount: bits.Len(uint(think / time.Millisecond))}
}

// A model predicts from its traits how much more an episode gains for a goal than a usual one. Like a naive Bayes
// classifier, it takes the traits to be independent.
type model struct {
	with   map[trait]worth
	all    worth
	recent float64 // gains fall as the goal's bins become common, so each is compared with the recent ones
}

// A worth is what some episodes have gained and cost, each in units of a usual one.
type worth struct{ gain, cost float64 }

func (w worth) plus(o worth) worth { return worth{w.gain + o.gain, w.cost + o.cost} }

func (m *model) predict(traits []trait) float64 {
	const prior = 20 // episodes
	product, usual := 1.0, (m.all.gain+1)/(m.all.cost+1)
	for _, t := range traits {
		product *= (m.with[t].gain + prior) / (m.with[t].cost*usual + prior)
	}
	return product
}

// learn takes the gain of an episode, whose cost is so many times the usual.
func (m *model) learn(traits []trait, gain, cost float64) {
	const remembered = 100
	m.recent += (gain - m.recent) / min(1+m.all.cost, remembered)
	if gain > 0 {
		gain /= m.recent
	}
	m.all = m.all.plus(worth{gain, cost})
	for _, t := range traits {
		m.with[t] = m.with[t].plus(worth{gain, cost})
	}
}

// drawThink draws the pauses of the clients for a run whose episodes bring their own load. Some states need
// requests that are under way, so the model learns whether busy clients are worth their cost.
func (m *model) drawThink(d dice) time.Duration {
	thinks, weights := []time.Duration{4 * leastThink, 4 * leanThink, 16 * leanThink}, []float64{1, 2, 3}
	return thinks[d.pick(len(thinks), func(i int) float64 {
		return weights[i] * math.Pow(m.predict([]trait{thinkTrait(thinks[i])}), 2*greed)
	})]
}
