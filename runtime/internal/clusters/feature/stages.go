//go:build go1.27

package feature

import (
	"maps"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file follows a run through the stages of suspicions. Each is a state, and so are the records of its near misses,
// and those of its max or min.

// A passage is how far a run has got in a suspicion.
type passage struct {
	passed  int
	servers map[string]int // by the Node of each stage, and by "" for the latest; never changed, since entries share it
}

// notePassage takes a visit of a topic on the server with an index, or on the clients. It returns the passage of the
// topic's suspicion.
func (t *Table) notePassage(topic *Topic, server int) passage {
	p := t.passages[topic.Suspicion]
	if topic.Stage == nil || topic.Passed <= p.passed {
		return p
	}
	servers := map[string]int{}
	maps.Copy(servers, p.servers)
	if server >= 0 {
		servers[""], servers[topic.Node] = server, server
	}
	t.passages[topic.Suspicion] = passage{topic.Passed, servers}
	return t.passages[topic.Suspicion]
}

// NextStage returns the stage of a suspicion after the furthest one that the current run has passed, or nil after the last.
func (t *Table) NextStage(suspicion string) *Topic {
	for _, topic := range t.topics {
		if topic.Stage != nil && topic.Suspicion == suspicion && topic.Passed > t.passages[suspicion].passed {
			return topic
		}
	}
	return nil
}

// HasStage reports whether a suspicion has a stage with some property.
func (t *Table) HasStage(suspicion string, has func(probe.Stage) bool) bool {
	return slices.ContainsFunc(t.topics, func(topic *Topic) bool {
		return topic.Stage != nil && topic.Suspicion == suspicion && has(*topic.Stage)
	})
}

// ServerOf returns the index of the server that a name of a suspicion stands for in the current run, if it knows that. The
// name "" stands for the server of the latest stage.
func (t *Table) ServerOf(suspicion, node string) (server int, known bool) {
	server, known = t.passages[suspicion].servers[node]
	return server, known
}

// IsRequest reports whether the topic is a stage at a request. It may be nil.
func (t *Topic) IsRequest() bool {
	return t != nil && t.Stage != nil && t.Stage.Place == probe.PlaceRequest
}

// follows reports whether the topic is the stage after another one.
func (t *Topic) follows(other *Topic) bool {
	return t.Stage != nil && other.Stage != nil && t.sharesSuspicion(other) && t.Passed == other.Passed+1
}

// Nearness says how much a visit of another topic has to do with passing this stage, which may be nil. It is 0 for most.
func (t *Topic) Nearness(other *Topic) float64 {
	if t == nil {
		return 0
	}
	const ofStage, ofPlace, ofNearMiss = 1, 0.5, 0.125
	isAtPlace := slices.Contains(t.Place, other.Name)
	switch {
	case other == t:
		return ofStage
	case isAtPlace && !other.Ranked:
		return ofPlace
	case isAtPlace, other.Ranked && other.sharesSuspicion(t) && other.Passed == t.Passed-1:
		return ofNearMiss
	}
	return 0
}

// HasSuspicions reports whether some topic is a stage.
func (t *Table) HasSuspicions() bool {
	return slices.ContainsFunc(t.topics, func(topic *Topic) bool { return topic.Stage != nil })
}

func (t *Topic) sharesSuspicion(other *Topic) bool { return t.Suspicion == other.Suspicion }
