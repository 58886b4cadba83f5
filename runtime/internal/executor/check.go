package executor

import (
	"bytes"
	"fmt"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/script"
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
func (c *checker) due(p *steeredCluster) bool {
	if p.cut { // no text says when a run gives up on a trigger, and one process plays every replay to its end
		return c.all && !p.missed && !p.OneProcess
	}
	if c.whole++; c.whole != c.next {
		return c.all
	}
	c.next *= 4
	return c.all || !p.OneProcess // there the caches differ
}

// compare replays the steered run that has just ended, from its text and without snapshots.
func (c *checker) compare(p *steeredCluster, text []byte) error {
	steered := fingerprint{p.head.Summary, groupOf(p.failure), p.output}
	j, mistake := script.Prepare(p.Spec, text)
	if mistake != nil {
		return mistake
	}
	v, output, err := p.verdict(p.replay(j))
	if err != nil {
		return err
	}
	how := steered.differs(fingerprint{p.head.Summary, groupOf(v), output})
	if c.compared++; how == "" {
		return nil
	}
	if c.differed++; c.differed == 1 {
		c.first = fmt.Sprintf("%s# %s\n", text, how)
	}
	p.unstable = wire.UnstableSteering
	return nil
}

// An fingerprint is what a run and its replay have in common.
type fingerprint struct {
	abi.Summary
	verdict string
	output  []byte
}

// differs says in what a replay differs, or returns "".
func (o fingerprint) differs(replay fingerprint) string {
	switch {
	case o.verdict != replay.verdict:
		return fmt.Sprintf("the verdict was %q, and in the replay %q", o.verdict, replay.verdict)
	case o.Summary != replay.Summary:
		return fmt.Sprintf("the run took %v and %d scheduling steps, with the hash %016x; the replay %v and %d, with %016x",
			time.Duration(o.Now), o.Turns, o.Hash, time.Duration(replay.Now), replay.Turns, replay.Hash)
	case !bytes.Equal(o.output, replay.output):
		i := 0
		for i < len(o.output) && i < len(replay.output) && o.output[i] == replay.output[i] {
			i++
		}
		return fmt.Sprintf("from byte %d on the output was %.80q, and in the replay %.80q", i, o.output[i:], replay.output[i:])
	}
	return ""
}

// replay makes a run from its start, and ends it as the last steered one has ended.
func (p *steeredCluster) replay(j *script.Job) (*os.ProcessState, error) {
	if !p.cut {
		return p.whole(j)
	}
	return (&prefixRun{Executor: p.Executor, Shortcut: wire.Shortcut{Cut: true}, job: j}).play()
}

func (c *checker) describe(r *wire.Stats) {
	r.Checked, r.Equal = r.Checked+c.compared, r.Equal+c.compared-c.differed
	r.Steering.Compared, r.Steering.Differed, r.Steering.Differs = c.compared, c.differed, c.first
}
