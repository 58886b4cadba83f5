package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// isLong reports whether a step is an outage with a duration. Such a step is shortened before it is
// removed: without it the clients would work at full pace for all its time.
func isLong(s scenario.Step) bool { return s.Outage && s.For > edit.OrdinaryFault }

// shortenOutages turns each long outage into an ordinary fault if try accepts the result. Otherwise it halves
// the outage for as long as try accepts.
func (k *shrinker) shortenOutages(try func(*scenario.Scenario) bool) {
	for i := 0; i < min(len(k.Best.Steps), len(k.Best.acted)); i++ {
		if !isLong(k.Best.Steps[i]) || try(k.Best.shortened(i, edit.OrdinaryFault)) {
			continue
		}
		for {
			half := (k.Best.Steps[i].For / 2).Round(time.Second)
			if half <= edit.OrdinaryFault || i >= len(k.Best.acted) || !try(k.Best.shortened(i, half)) {
				break
			}
		}
	}
}

// shortened returns the scenario with a shorter outage at step i. What comes after its end comes sooner.
func (w witness) shortened(i int, to time.Duration) *scenario.Scenario {
	c := w.Clone()
	s := &c.Steps[i]
	end, saved := w.acted[i]+s.For, s.For-to
	s.For, s.Outage = to, to > edit.OrdinaryFault
	later := c.Steps[i+1:]
	for j := range later {
		if !later[j].Relative && later[j].At+time.Millisecond >= end { // a step acts a little after its time
			later[j] = sooner(later[j], saved)
		}
	}
	if j := slices.IndexFunc(later, func(s scenario.Step) bool { return s.Relative && s.At >= saved }); j >= 0 {
		later[j].At -= saved
	}
	if c.Until >= end {
		c.Until -= saved
	}
	return c
}
