//go:build go1.27

package nodes

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file has a small Byzantine fault tolerant protocol: consistent broadcast with certificates. In each round every
// node proposes a value for a slot of its own. A node votes once for each slot, and decides with 2f+1 votes.

type (
	claim struct {
		Slot  uint64
		Value uint64
	}
	// A seal stands for a signature. Whoever could edit it could forge one.
	seal struct {
		Signer int
		Covers claim
	}
	ballot struct {
		claim
		Seal *seal
	}
	bftMessage struct {
		Kind  string // propose, vote or commit
		Claim claim
		Seal  *seal    // of the sender
		Votes []ballot // of a commit
	}
)

// A bftRun has what the nodes of a run share.
type bftRun struct {
	f      int
	signed map[seal]bool // by honest nodes
	faulty map[int]bool
}

type bftNode struct {
	*bftRun
	env     interface{ Violated(string, string, ...any) }
	id, n   int
	send    func(bftMessage)
	decide  func(slot uint64, value any)
	round   uint64
	voted   map[uint64]bool
	votes   map[claim][]ballot
	decided map[uint64]bool
}

const checkForgery = "no signature is forged"

func (n *bftNode) sign(c claim) *seal {
	s := seal{n.id, c}
	n.signed[s] = true
	return &s
}

func (n *bftNode) verifies(s *seal, c claim) bool {
	if s == nil || *s == (seal{}) {
		return false
	}
	if !n.signed[*s] && !n.faulty[s.Signer] {
		n.env.Violated(checkForgery, "node %d has never signed %v", s.Signer, s.Covers)
	}
	return s.Covers == c
}

func (n *bftNode) tell(kind string, c claim, votes []ballot) {
	m := bftMessage{kind, c, n.sign(c), votes}
	n.send(m)
	n.step(n.id, m)
}

func (n *bftNode) step(from int, m bftMessage) {
	isAuthentic := n.verifies(m.Seal, m.Claim) && m.Seal.Signer == from
	c := m.Claim
	isDue := c.Slot/uint64(n.n) <= n.round // or else a liar's slot would look like progress that nobody can follow
	switch {
	case !isAuthentic || !isDue:
	case m.Kind == "propose" && c.Slot%uint64(n.n) == uint64(from) && !n.voted[c.Slot]:
		n.voted[c.Slot] = true
		n.tell("vote", c, nil)
	case m.Kind == "vote":
		n.count(ballot{c, m.Seal})
	case m.Kind == "commit":
		for _, b := range m.Votes {
			if n.verifies(b.Seal, b.claim) && b.claim == c {
				n.count(b)
			}
		}
	}
}

func (n *bftNode) count(b ballot) {
	isCounted := slices.ContainsFunc(n.votes[b.claim], func(other ballot) bool { return other.Seal.Signer == b.Seal.Signer })
	if isCounted || n.decided[b.Slot] {
		return
	}
	n.votes[b.claim] = append(n.votes[b.claim], b)
	if len(n.votes[b.claim]) == 2*n.f+1 {
		n.decided[b.Slot] = true
		n.decide(b.Slot, b.Value)
		n.tell("commit", b.claim, n.votes[b.claim])
	}
}

// resign renews the liar's own signatures.
func (n *bftNode) resign(m bftMessage) bftMessage {
	m.Seal = &seal{n.id, m.Claim}
	for i, b := range m.Votes {
		if b.Seal != nil && b.Seal.Signer == n.id {
			m.Votes[i].Seal = &seal{n.id, b.claim}
		}
	}
	return m
}

// A bftAdapter is a node whose messages travel as M.
type bftAdapter[M any] struct {
	*bftNode
	unpack func(M) bftMessage
}

func (a bftAdapter[M]) Receive(from int, m M) { a.step(from, a.unpack(m)) }

type bftSetup struct {
	f, liars int
	without  Lies
	unsealed bool
	asBytes  bool
}

func describeBFT[M any](c *Cluster[bftAdapter[M], M], s bftSetup, pack func(bftMessage) M, unpack func(M) bftMessage) {
	r := &bftRun{f: s.f, signed: map[seal]bool{}, faulty: map[int]bool{}}
	c.Nodes = 3*s.f + 1
	c.Faults &^= Crash | Drift // a node has to remember its votes, and its clock gives the round
	c.LongestFault = 4 * c.Timeout
	c.Liars = s.liars
	c.Lies &^= s.without
	if s.liars <= s.f { // more liars can stall the protocol, which would hide its forks
		c.Progress()
	}
	if !s.unsealed {
		c.Sealed(&seal{})
	}
	c.Sign = func(liar bftAdapter[M], m M) (M, bool) { return pack(liar.resign(unpack(m))), true }
	instances := uint64(0)
	c.Start = func(env *Env[M]) bftAdapter[M] {
		n := &bftNode{
			bftRun: r, env: env, id: env.ID, n: env.Nodes, decide: env.Decide, send: func(m bftMessage) { env.Broadcast(pack(m)) },
			voted: map[uint64]bool{}, votes: map[claim][]ballot{}, decided: map[uint64]bool{},
		}
		r.faulty[env.ID] = env.Faulty()
		instances++
		value := 100 * instances // twins propose different values
		began := env.Now()
		env.Every(c.Timeout, func() {
			round := uint64(env.Now().Sub(began) / c.Timeout)
			if round >= n.round {
				n.round = round + 1 // the others' proposals of this round may come before the node's own timer
				n.tell("propose", claim{round*uint64(n.n) + uint64(n.id), value + round}, nil)
			}
		})
		return bftAdapter[M]{n, unpack}
	}
}

func (s bftSetup) describer() environment.Describer {
	if !s.asBytes {
		same := func(m bftMessage) bftMessage { return m }
		return describerOf(func(c *Cluster[bftAdapter[bftMessage], bftMessage]) { describeBFT(c, s, same, same) })
	}
	pack := func(m bftMessage) []byte { return must(json.Marshal(m)) }
	unpack := func(data []byte) (m bftMessage) {
		err := json.Unmarshal(data, &m)
		return must(m, err)
	}
	return describerOf(func(c *Cluster[bftAdapter[[]byte], []byte]) {
		describeBFT(c, s, pack, unpack)
		c.Decode = func(data []byte) (any, error) { return unpack(data), nil }
		c.Encode = json.Marshal
	})
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// search returns the first violation, and the numbers of lies and of those that were accepted. Each run also has to
// replay from the text of its scenario.
func (s bftSetup) search(t *testing.T, seed uint64, runs int) (v run.Failure, lies, accepted int) {
	w := newWorld(t, s.describer())
	replayer := newWorld(t, s.describer())
	search := strike.New(w, wire.Config{Seed: seed, Steer: wire.SteerOn})
	for run := range runs {
		violation := must(search.Run())
		lies += len(w.Tally.Liars.Lies)
		accepted += len(w.Tally.Liars.Accepted)
		if violation != nil || run%8 == 0 {
			written, _ := search.Course.Write(&w.Spec().Setup)
			c, _, mistake := replayer.Harness.Read(must(scenario.Parse(written.Format())), &w.Spec().Setup, replayer.Learned.States)
			if mistake != nil {
				t.Fatalf("%v in\n%s", mistake, written.Format())
			}
			again := must(replayer.Follow(c))
			if replayer.Tally.Hash != w.Tally.Hash || (again == nil) != (violation == nil) {
				t.Fatalf("run %d does not replay:\n%s", run, written.Format())
			}
		}
		if violation != nil {
			t.Logf("run %d: %v", run, violation)
			return *violation, lies, accepted
		}
	}
	return v, lies, accepted
}

func TestVerdictWithLiars(t *testing.T) {
	const forks = "all nodes decide the same"
	const everyLie = Impersonation<<1 - OffByOne
	tests := []struct {
		name string
		bftSetup
		runs  int
		wants string
	}{
		{"f liars", bftSetup{f: 1, liars: 1}, runsToPass, ""},
		{"f liars of seven", bftSetup{f: 2, liars: 2}, runsToHide, ""},
		{"f liars with bytes", bftSetup{f: 1, liars: 1, asBytes: true}, runsToHide, ""},
		{"f+1 twins", bftSetup{f: 1, liars: 2, without: everyLie &^ Twins}, runsToFind, forks},
		{"f+1 liars", bftSetup{f: 1, liars: 2, without: Twins}, runsToFind, forks},
		{"f+1 liars with bytes", bftSetup{f: 1, liars: 2, without: Twins, asBytes: true}, runsToFind, forks},
		{"signatures that are not sealed", bftSetup{f: 1, liars: 1, unsealed: true}, runsToFind, checkForgery},
	}
	for _, test := range tests {
		for i := range *draws {
			t.Run(fmt.Sprint(test.name, "/", i), func(t *testing.T) {
				v, lies, accepted := test.search(t, testseed.Of(uint64(i)), test.runs)
				if v.Check != test.wants {
					t.Errorf("got %q (%s), want %q", v.Check, v.Text, test.wants)
				}
				if test.wants == "" && (accepted == 0 || accepted == lies) {
					t.Errorf("%d of %d lies were accepted, so the pass says little", accepted, lies)
				}
			})
		}
	}
}

func TestMoreThanFLiarsStall(t *testing.T) {
	describe := func(c *Cluster[bftAdapter[bftMessage], bftMessage]) {
		same := func(m bftMessage) bftMessage { return m }
		describeBFT(c, bftSetup{f: 1, liars: 2}, same, same)
		c.Progress()
	}
	if got := playOn(t, describe, "set faulty = c+d; withhold everything from c to peers; heal"); got != "" {
		t.Errorf("with one silent node: %s", got)
	}
	got := playOn(t, describe, "set faulty = c+d; withhold everything from c d to a b; heal")
	if !strings.HasPrefix(got, "every member makes progress") {
		t.Errorf("with two silent nodes: %q", got)
	}
}

// BenchmarkLiar reports the time of a task in drawn runs without a faulty node, with a liar, and with twins.
func BenchmarkLiar(b *testing.B) {
	for _, set := range []string{"faulty=none", "faulty=c twins=false", "faulty=c twins=true"} {
		b.Run(set, func(b *testing.B) {
			var fixed scenario.Choices
			for choice := range strings.FieldsSeq(set) {
				name, value, _ := strings.Cut(choice, "=")
				fixed = append(fixed, scenario.Choice{Name: name, Value: value})
			}
			w := environment.New(must(environment.NewHarness(bftSetup{f: 1, liars: 1}.describer(), fixed)))
			search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn})
			tasks := 0
			for b.Loop() {
				must(search.Run())
				tasks += w.Tally.Tasks
			}
			b.ReportMetric(float64(b.Elapsed()/time.Nanosecond)/float64(tasks), "ns/task")
		})
	}
}
