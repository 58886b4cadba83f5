//go:build go1.27

package near

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// fewOperations can all be tried in each place, so they need no probe.
const fewOperations = 8

// A Probe is a scenario without faults that calls each operation of a wide API once. Its run shows which of them
// reach annotations, and which run code of their own.
type Probe struct {
	*scenario.Scenario
	steps []int // that call the operations, in their order
}

// NewProbe returns the probe for the objects of a scenario, or nil if the cluster has few operations.
func NewProbe(s *scenario.Scenario, c *scope.Spec) *Probe {
	if len(c.Operations) <= fewOperations {
		return nil
	}
	n, p := &Neighborhood{base: s, cluster: c}, &Probe{Scenario: s.Clone()}
	p.Steps = nil
	add := func(a scenario.Action) { p.Steps = append(p.Steps, n.timed(len(p.Steps), gap, a)) }
	makers := map[string]scenario.Action{}
	for i := 0; i < len(s.Steps) && i < scenario.MaxSteps/8; i++ {
		if a := s.Steps[i].Action; n.operationOf(&a) != nil && a.Target.Kind == scenario.Named {
			add(a)
			for _, resource := range n.operationOf(&a).Makes {
				makers[resource] = a
			}
		}
	}
	for i := 0; i < len(c.Operations) && len(p.Steps)+2 < scenario.MaxSteps; i++ {
		if maker, ok := makers[c.Operations[i].Needs]; ok { // the request before may have removed the object
			add(maker)
		}
		p.steps = append(p.steps, len(p.Steps))
		add(n.requestLike(c.Operations[i], len(s.Steps)))
	}
	return p
}

// Reach returns for the first operations how much they have reached that few others have, given what the run of
// the probe has passed as in a [Survey].
func (p *Probe) Reach(passed [][]*feature.Feature) (reach []float64) {
	const annotationSites, mostSites = 8, 8
	key := func(f *feature.Feature) any {
		if f.Kind == feature.Written { // its value may be the name of the operation
			return f.Topic
		}
		return f
	}
	var each [][]*feature.Feature
	times := map[any]float64{}
	for i := 0; i < len(p.steps) && p.steps[i]+1 < len(passed); i++ {
		each = append(each, passed[p.steps[i]+1])
		for _, f := range each[i] {
			times[key(f)]++
		}
	}
	for _, features := range each {
		sites, annotations := 0.0, 0.0
		for _, f := range features {
			if n := times[key(f)]; f.Kind == feature.Written {
				annotations += 1 / n
			} else {
				sites += 1 / (n * n)
			}
		}
		reach = append(reach, min(sites, mostSites)+annotationSites*min(annotations, 1))
	}
	return reach
}

// shareOf returns the weight of an operation, by its index. A wide API has no more than a few operations.
func (n *Neighborhood) shareOf(index int) float64 {
	const least = 0.05
	reach, sum := n.survey.Reach, 0.0
	share := fewOperations / float64(len(n.cluster.Operations))
	for _, r := range reach {
		sum += least + r
	}
	if index < len(reach) {
		share *= (least + reach[index]) * float64(len(reach)) / sum
	}
	return min(share, 1)
}
