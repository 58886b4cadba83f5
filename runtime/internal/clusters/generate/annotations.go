//go:build go1.27

package generate

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
)

// topicVisits counts the requests of one operation that have reached a topic, which here is an annotation of the user.
type topicVisits struct {
	*feature.Topic
	requests int
	latest   example // of those
}

// creditTopic notes that a request has reached a topic. The simulator knows it by the number of its step, counted from
// 1.
func (l *requestLog) creditTopic(request int, t *feature.Topic) {
	c := l.byStep[request-1]
	if c != nil && !slices.Contains(c.topics, t) {
		c.topics = append(c.topics, t)
	}
}

// noteTopics adds the topics that a request has reached to the counts of its operation.
func (c *request) noteTopics() {
	for _, visited := range c.topics {
		i := slices.IndexFunc(c.method.topics, func(t topicVisits) bool { return t.Topic == visited })
		if i < 0 {
			i = len(c.method.topics)
			c.method.topics = append(c.method.topics, topicVisits{Topic: visited})
		}
		c.method.topics[i].requests++
		c.method.topics[i].latest = example{c.Name, c.args, c.object}
	}
}

// visitRate estimates the share of an operation's calls that reach a topic. It returns 0 if the visits may be
// coincidence, as when a replica catches up during an unrelated call.
func visitRate(o *op, t topicVisits) float64 {
	const byChance = 0.1
	rate := float64(t.requests) / float64(o.requests+2) // the 2 lowers an estimate from few requests
	return rate * oneIf(t.requests > 1 && rate > byChance)
}

// annotationShares returns how much each operation has to do with the user's annotations, or nil if no
// call has reached one. The weight of each topic is divided among the operations by their visit rates.
func (r *runState) annotationShares() []float64 {
	sums := map[*feature.Topic]float64{}
	for _, o := range r.ops {
		for _, t := range o.topics {
			if rate := visitRate(o, t); rate > 0 {
				sums[t.Topic] += rate
			}
		}
	}
	if len(sums) == 0 || !r.uses(annotationsRule) {
		return nil
	}
	shares := make([]float64, len(r.ops))
	for i, o := range r.ops {
		for _, t := range o.topics {
			shares[i] += t.Weight * visitRate(o, t) / (0.5 + sums[t.Topic]) // the 0.5 discounts a seldom reached topic
		}
		shares[i] = math.Sqrt(shares[i]) // so that an operation with many topics does not crowd out the others
	}
	return shares
}
