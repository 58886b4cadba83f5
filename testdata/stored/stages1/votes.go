// Package m grants one vote in each term, but forgets it in a power cut.
package m

import "github.com/ijongo/ijongo/runtime/nodes"

//ijon:seq votesTwice: votes(term, first) on n ~> powercut on n ~> votes(term, second) on n if second != first
//ijon:seq forgets: votes(term) on n ~> powercut on n ~> votesForTheFirstTimeInThisTerm(term) on n
//ijon:seq lonely: votes(term) on n ~> votes(later) on n if later > term + 5

// The second path begins without the bug, so that the first search finds the first.
const syncsCampaign, syncsTransfer = false, true

type Ask struct {
	Term     int
	Transfer bool
}

type vote struct{ Term, For int }

type node struct {
	*nodes.Env[Ask]
	votes *nodes.File[vote]
}

func start(env *nodes.Env[Ask]) *node {
	env.Agree("start", 0, 0) // every run has something to judge
	return &node{env, nodes.Open[vote](env, "votes")}
}

func (n *node) Receive(from int, m Ask) {
	for _, v := range n.votes.Records() {
		if v.Term == m.Term {
			return
		}
	}
	//ijon:group asks ; goal terms
	//ijon:point second = m.Term == 2
	//ijon:cover votesForTheFirstTimeInThisTerm = m.Term
	n.votes.Append(vote{m.Term, from})
	if m.Transfer && syncsTransfer || !m.Transfer && syncsCampaign {
		n.votes.Sync()
	}
	//ijon:cover votes = m.Term, from
	n.Agree("vote", 10*m.Term+n.ID, from)
}
