package etcdraft

import (
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"go.etcd.io/raft/v3"
)

// The points of a node, sampled at the end of an event that changed it. Several steps of
// raft may lie between two samples. What a single step must not do, such as
// StateLeader=>StateCandidate, is in cover.ijon.
const (
	nRole = iota
	nLead
	nPlace
	nLag
	numNodePoints
)

// The roles of a node are raft's and, for one that is down, one more.
const downRole = raft.StatePreCandidate + 1

var nodePoints = []coverpoint{
	nRole:  {name: "role", bins: []string{"Follower", "Candidate", "Leader", "PreCandidate", "down"}},
	nLead:  {name: "lead", bins: []string{"none", "self", "other"}},
	nPlace: {name: "place", bins: []string{"voter", "outgoing", "learner", "outside"}},
	nLag:   {name: "lag", bins: powers(4)},
}

const (
	leadNone = iota
	leadSelf
	leadOther
)

// The events of a node, one bit each. The momentary ones are of the sample at
// which they happened.
const (
	evLeads        = iota
	evLeadsRemoved // it leads and has no vote in its own configuration
	evVotes        // it is up and votes by its own configuration
	evOutside      // it is up and no more in its own configuration
	evDown
	evCampaigns // momentary: it is a candidate in a term that is new to it
	evAnswers   // momentary: it leads, removed, and has answered a read
	numNodeEvents
)

const momentary = 1<<evCampaigns | 1<<evAnswers

var nodeEvents = [numNodeEvents]string{
	evLeads: "leads", evLeadsRemoved: "leads, removed", evVotes: "votes", evOutside: "is outside", evDown: "is down",
	evCampaigns: "campaigns", evAnswers: "answers, removed",
}

var memberGroup = probe.DeclareGroup(probe.GroupSpec{
	Name:    "member",
	By:      "run, id",
	Clauses: probe.Clauses{Doc: "a node, at rest after each event that changed it"},
	Points:  pointSpecs(nodePoints),
	Events:  nodeEvents[:],
	Crosses: []probe.CrossSpec{{
		ItemSpec: probe.ItemSpec{Name: "role*lead*place*lag"},
		Axes:     []probe.AxisSpec{{Point: nRole}, {Point: nLead}, {Point: nPlace}, {Point: nLag}},
		Ignore:   impossibleStands(),
	}},
	Trans: []probe.TransSpec{{ItemSpec: probe.ItemSpec{Name: "role"}, Point: nRole, All: true, Paths: impossibleSteps()}},
	Seqs: []probe.SeqSpec{
		seq("answers after its removal", evLeads, until(evDown, evLeadsRemoved), until(evDown, evAnswers)),
		seq("campaigns in vain", evCampaigns, until(evLeads, evCampaigns), until(evLeads, evCampaigns)),
		seq("leads again", evLeads, then(evDown), then(evLeads)),
		seq("comes back", evVotes, then(evOutside), then(evVotes), then(evLeads)),
	},
})

func seq(name string, first int, rest ...probe.SeqStep) probe.SeqSpec {
	return probe.SeqSpec{ItemSpec: probe.ItemSpec{Name: name}, Steps: append([]probe.SeqStep{{Event: first}}, rest...)}
}

func then(event int) probe.SeqStep { return probe.SeqStep{Event: event} }

// until is an event before which the other may not happen.
func until(other, event int) probe.SeqStep { return probe.SeqStep{Event: event, Forbid: []int{other}} }

func impossibleStands() (tuples [][]int) {
	for role := range nodePoints[nRole].bins {
		for lead := range nodePoints[nLead].bins {
			for place := range nodePoints[nPlace].bins {
				if !possible(role, lead, place) {
					tuples = append(tuples, []int{role, lead, place, -1})
				}
			}
		}
	}
	return tuples
}

// possible reports whether a node can have a role together with that leader and place. A
// leader follows itself, a candidate and a node that is down follow nobody, and a follower
// follows another node or nobody. A candidate is a voter, and stays one while it
// campaigns, because it has applied every change that it knows to be committed.
func possible(role, lead, place int) bool {
	switch raft.StateType(role) {
	case raft.StateLeader:
		return lead == leadSelf
	case raft.StateFollower:
		return lead != leadSelf
	case downRole:
		return lead == leadNone
	}
	return lead == leadNone && place < learner
}

// impossibleSteps are those from a node that is down to any role but follower: in the
// event that starts a node, its clock does not run and no message reaches it.
func impossibleSteps() (paths []probe.PathSpec) {
	for _, to := range []raft.StateType{raft.StateCandidate, raft.StateLeader, raft.StatePreCandidate} {
		paths = append(paths, probe.PathSpec{Kind: probe.Ignore, Steps: []probe.StepSpec{{Bin: int(downRole)}, {Bin: int(to)}}})
	}
	return paths
}

// A nodeSample is the last sample of a node.
type nodeSample struct {
	bins   [numNodePoints]int
	events uint64
	term   uint64
	known  bool
}

// sampleNodes samples the nodes that the event has changed.
func (c *cluster) sampleNodes() {
	for i := range c.nodes {
		if n := &c.nodes[i]; c.dirty.has(n.id) || n.answers {
			c.sampleNode(n, &c.state.samples[i])
		}
	}
}

func (c *cluster) sampleNode(n *node, last *nodeSample) {
	now := nodeSample{
		bins:  [numNodePoints]int{nRole: n.roleBin(), nLead: n.leadBin(), nPlace: n.place(), nLag: c.behind(n)},
		term:  n.hard.GetTerm(),
		known: true,
	}
	now.events = n.events(last.term)
	n.answers = false
	if now == *last && now.events&momentary == 0 {
		return
	}
	*last = now
	memberGroup.Sample(c.run<<8|n.id, now.events, last.bins[:]...)
}

func (n *node) roleBin() int {
	if !n.up() {
		return int(downRole)
	}
	return int(n.role)
}

func (n *node) leadBin() int {
	switch n.lead {
	case raft.None:
		return leadNone
	case n.id:
		return leadSelf
	}
	return leadOther
}

// behind is how far the node's commit index is behind the cluster's.
func (c *cluster) behind(n *node) int {
	return power(c.history.commit-min(n.hard.GetCommit(), c.history.commit), 4)
}

// events are those that hold of the node; before is its term when it was
// sampled last.
func (n *node) events(before uint64) (events uint64) {
	m := n.app.conf
	leads, votes := n.role == raft.StateLeader, m.votes(n.id)
	for ev, holds := range [numNodeEvents]bool{
		evLeads:        leads,
		evLeadsRemoved: leads && !votes,
		evVotes:        n.up() && votes,
		evOutside:      n.up() && m.voters != 0 && !m.members().has(n.id),
		evDown:         !n.up(),
		evCampaigns:    n.role == raft.StateCandidate && n.hard.GetTerm() > before,
		evAnswers:      leads && !votes && n.answers,
	} {
		if holds {
			events |= 1 << ev
		}
	}
	return events
}
