//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// progress is a channel that only this file knows: how far a lock was opened.
type progress struct{ now, best int }

func (p *progress) look(_ *feedback.Run, n *news) {
	if p.now > p.best {
		n.add(probe.Touch{Value: uint64(p.now)})
	}
}

func (p *progress) learn(t probe.Touch, _ *entry) { p.best = int(t.Value) }
func (p *progress) ignore(probe.Map, probe.Touch) {}
func (p *progress) describe(r *wire.Stats)        { r.Values = p.best }

// TestAChannelIsAddedInOnePlace lets a search be guided by progress. Random
// input opens the lock once in 2^48 runs.
func TestAChannelIsAddedInOnePlace(t *testing.T) {
	p := new(progress)
	defer func(before []kind) { channelKinds = before }(channelKinds)
	channelKinds = append(channelKinds[:len(channelKinds):len(channelKinds)], kind{"progress", 1, armSet, func(*seen) channel { return p }})

	const code = "opened"
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 500000, MaxLen: 64, Feedback: []string{"progress"}}, probe.Layout{}, func(_ *testing.T, in []byte) {
		p.now = 0
		for p.now < len(in) && p.now < len(code) && in[p.now] == code[p.now] {
			p.now++
		}
		if p.now == len(code) {
			panic("open")
		}
	})
	if len(c.Failures) != 1 || c.Last.Values != len(code)-1 || c.Last.Channels[0].Name != "progress" {
		t.Errorf("%d failures, %+v", len(c.Failures), c.Last)
	}
}
