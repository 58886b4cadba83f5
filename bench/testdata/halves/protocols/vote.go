package protocols

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A voter gives its only vote to the first candidate that asks. The bug is that it does not store the vote.
type voter struct {
	*draw
	env    *nodes.Env[ballot]
	wal    *nodes.File[int]
	vote   int
	voters map[int]bool
}

type ballot struct{ Kind string }

const nobody = -1

func fuzzVote(f *testing.F, d *draw) {
	d.nodes = 3
	if stage != withBug && d.half == "more-nodes" {
		d.nodes = 5
	}
	nodes.Fuzz(f, func(c *nodes.Cluster[*voter, ballot]) {
		configure(c, d)
		c.Start = d.startVoter
		c.Op("campaign", (*voter).campaign)
	})
}

func (d *draw) startVoter(env *nodes.Env[ballot]) *voter {
	v := &voter{draw: d, env: env, wal: nodes.Open[int](env, "wal"), vote: nobody, voters: map[int]bool{}}
	for _, v.vote = range v.wal.Records() {
	}
	if stage == withFix && v.vote != nobody { // a killed process may not have synced it
		v.wal.Sync()
	}
	if d.has("one-restart") && v.vote != nobody { // it empties the log that it has read
		v.wal.Append(nobody)
		v.wal.Sync()
	}
	if d.has("sync-by-timer") {
		env.Every(d.period, v.wal.Sync)
	}
	return v
}

func (v *voter) campaign(nodes.Request) {
	ask := func() { v.env.Broadcast(ballot{"ask"}) }
	if v.vote == nobody {
		v.voteFor(v.env.ID, ask)
	} else {
		ask()
	}
}

func (v *voter) voteFor(candidate int, send func()) {
	v.vote = candidate
	if stage != withBug && !v.has("more-nodes") {
		v.wal.Append(candidate)
	}
	if stage == withFix || v.has("one-restart") {
		v.wal.Sync()
	}
	send()
	if v.has("sync-after-send") {
		v.wal.Sync()
	}
}

func (v *voter) Receive(from int, m ballot) {
	switch {
	case m.Kind == "ask" && v.vote == nobody:
		v.voteFor(from, func() { v.env.Send(from, ballot{"yes"}) })
	case m.Kind == "yes" && v.vote == v.env.ID:
		v.voters[from] = true
		if 2*(len(v.voters)+1) > v.env.Nodes {
			v.env.Agree("the leader", 0, v.env.ID)
		}
	}
}
