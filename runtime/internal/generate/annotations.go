//go:build go1.26

package generate

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/feature"
)

// This file learns which operations reach the annotations of the user.

// topicVisits counts the calls whose request has visited a written topic.
type topicVisits struct {
	*feature.Topic
	calls int
}

// creditTopic notes that the request of a step has visited a written topic.
func (l *callLog) creditTopic(request int, t *feature.Topic) {
	c := l.byStep[request-1]
	if c != nil && !slices.Contains(c.topics, t) {
		c.topics = append(c.topics, t)
	}
}

func (c *call) noteTopics() {
	for _, visited := range c.topics {
		i := 0
		for i < len(c.method.topics) && c.method.topics[i].Topic != visited {
			i++
		}
		if i == len(c.method.topics) {
			c.method.topics = append(c.method.topics, topicVisits{Topic: visited})
		}
		c.method.topics[i].calls++
	}
}

// annotationShares returns how much each operation has to do with the user's annotations, or nil if no
// request has visited one. Each topic is divided among the operations by the share of their calls that visit it.
func (r *runState) annotationShares() []float64 {
	rate := func(o *op, t topicVisits) float64 {
		const byChance = 0.1 // a replica catches up during any call
		if rate := float64(t.calls) / float64(o.calls+2); t.calls > 1 && rate > byChance {
			return rate
		}
		return 0
	}
	sums := map[*feature.Topic]float64{}
	for _, o := range r.ops {
		for _, t := range o.topics {
			if rate(o, t) > 0 {
				sums[t.Topic] += rate(o, t)
			}
		}
	}
	if len(sums) == 0 || !r.uses(annotationsRule) {
		return nil
	}
	shares := make([]float64, len(r.ops))
	for i, o := range r.ops {
		for _, t := range o.topics {
			shares[i] += t.Weight * rate(o, t) / (0.5 + sums[t.Topic])
		}
		shares[i] = math.Sqrt(shares[i])
	}
	return shares
}
