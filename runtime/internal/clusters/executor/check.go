//go:build go1.27

package executor

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A checker compares drawn runs with their replay now and then, as a failure in one that
// differs would be lost.
type checker struct {
	all         bool   // each run is compared
	whole, next uint64 // runs with the recovery so far, and the one that is compared next

	compared, differed uint64
	first              string // the scenario of the first run that differed
}

// firstCheck is the first whole run that is compared with its replay.
const firstCheck = 16

// due reports whether the drawn run that has just ended is to be compared.
func (c *checker) due(s *drawnCluster) bool {
	if s.cut { // no text says when a run gives up on a trigger, and one process plays every replay to its end
		return c.all && !s.missed && !s.OneProcess
	}
	c.whole++
	if c.whole != c.next {
		return c.all
	}
	c.next *= 4
	return c.all || !s.OneProcess // there the caches differ
}

// compare replays the drawn run that has just ended, from its text and without snapshots.
func (c *checker) compare(s *drawnCluster, text []byte) error {
	drawn := s.fingerprint(s.failure, s.output)
	j, mistake := compiled.Prepare(s.Variants, text)
	if mistake != nil {
		return mistake
	}
	s.meter.comparing = true
	f, output, err := s.verdict(s.replay(j))
	s.meter.comparing = false
	if err != nil {
		return err
	}
	how := drawn.differs(s.fingerprint(f, output))
	c.compared++
	if how == "" {
		return nil
	}
	c.differed++
	if c.differed == 1 {
		c.first = fmt.Sprintf("%s# %s\n", text, how)
	}
	s.unstable = wire.UnstableSteering
	return nil
}

// A fingerprint is what a run and its replay have in common.
type fingerprint struct {
	abi.Summary
	verdict string
	output  []byte
}

// fingerprint returns that of the run that has just ended. A process that has made other runs before goes
// on counting its goroutines, so their numbers in a traceback are left out.
func (s *drawnCluster) fingerprint(f *run.Failure, output []byte) fingerprint {
	if s.OneProcess {
		output = regexp.MustCompile(`goroutine \d+`).ReplaceAll(output, []byte("goroutine N"))
	}
	return fingerprint{s.head.Summary, groupOf(f), output}
}

// differs says in what a replay differs, or returns "".
func (p fingerprint) differs(replay fingerprint) string {
	switch {
	case p.verdict != replay.verdict:
		return fmt.Sprintf("the verdict was %q, and in the replay %q", p.verdict, replay.verdict)
	case p.Summary != replay.Summary:
		return fmt.Sprintf("the run took %v and %d scheduling steps, with the hash %016x; the replay %v and %d, with %016x",
			time.Duration(p.Now), p.Turns, p.Hash, time.Duration(replay.Now), replay.Turns, replay.Hash)
	case !bytes.Equal(p.output, replay.output):
		i := 0
		for i < len(p.output) && i < len(replay.output) && p.output[i] == replay.output[i] {
			i++
		}
		return fmt.Sprintf("from byte %d on the output was %.80q, and in the replay %.80q", i, p.output[i:], replay.output[i:])
	}
	return ""
}

// replay makes a run from its start, and ends it as the last drawn one has ended.
func (s *drawnCluster) replay(j *compiled.Job) (*os.ProcessState, error) {
	if !s.cut {
		return s.whole(j)
	}
	return (&prefixRun{Executor: s.Executor, Cut: true, job: j}).play()
}
