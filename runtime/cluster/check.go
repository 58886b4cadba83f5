package cluster

import (
	"bytes"
	"os"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A checker compares steered runs with their replay now and then, as a failure in one that
// differs would be lost.
type checker struct {
	all         bool   // each run is compared
	whole, next uint64 // runs with the recovery so far, and the one that is compared next

	compared, differed uint64
	first              string // the scenario of the first run that differed
}

// firstCheck is the first whole run that is compared with its replay.
const firstCheck = 16

// due reports whether the steered run that has just ended is to be compared.
func (c *checker) due(p *pilot) bool {
	if p.cut { // no text says when a run gives up on a trigger, and one process plays every replay to its end
		return c.all && !p.missed && !p.OneProcess
	}
	if c.whole++; c.whole != c.next {
		return c.all
	}
	c.next *= 4
	return c.all || !p.OneProcess // there the caches differ
}

// compare replays the steered run that has just ended, from its text and without snapshots. They
// are equal if they have the same scheduling decisions, length, output and verdict.
func (c *checker) compare(p *pilot, text []byte) error {
	steered := p.head.Summary
	j, mistake := p.prepare(text)
	if mistake != nil {
		return mistake
	}
	v, output, err := p.verdict(p.replay(j))
	if err != nil {
		return err
	}
	if c.compared++; p.head.Summary == steered && bytes.Equal(output, p.output) && v.key() == p.violation.key() {
		return nil
	}
	if c.differed++; c.differed == 1 {
		c.first = string(text)
	}
	fuzz.Unstable(wire.UnstableSteering)
	return nil
}

// replay makes a run from its start, and ends it as the last steered one has ended.
func (p *pilot) replay(j *job) (*os.ProcessState, error) {
	if !p.cut {
		return p.whole(j)
	}
	return (&shortcut{runner: p.runner, Shortcut: wire.Shortcut{Cut: true}, job: j}).play()
}

func (c *checker) describe(r *wire.Stats) {
	r.Checked, r.Equal = r.Checked+c.compared, r.Equal+c.compared-c.differed
	r.Steering.Compared, r.Steering.Differed, r.Steering.Differs = c.compared, c.differed, c.first
}
