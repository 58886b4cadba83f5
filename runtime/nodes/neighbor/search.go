//go:build go1.26

package neighbor

import (
	"iter"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Share returns how many of the n further runs of a scenario go to neighbors. The others are for other seeds.
func Share(s *scenario.Scenario, n int) int {
	switch {
	case !s.OfNodes || s.Expect == "" || len(s.Steps) == 0:
		return 0
	case 2*s.Fails > s.Seeds: // a few seeds are enough
		return n * 3 / 4
	}
	return n / 2
}

// A Search tries the neighbors of a scenario that has not failed as written.
type Search struct {
	Scenario *scenario.Scenario
	Own      *wire.Played // its run with its own seed
	Taken    bool         // some seed has taken all its steps
	Runs     int          // the n of [Share]; unless Taken, the search makes that many runs beyond its share

	Annotations []ijon.Annotation
	Items       []ijon.Item

	Play     func(inputs [][]byte) iter.Seq2[wire.Outcome, error]
	Expected func(wire.Outcome) bool // any other failure is that of another scenario

	// IsRemoved may be nil. It reports whether a fix explains that no run reaches the annotation of a step.
	IsRemoved func(s *scenario.Scenario, step int) (bool, error)
}

// A Result is what the neighbors have shown.
type Result struct {
	Failed  *scenario.Scenario // the neighbor that fails as expected, or nil
	How     string             // it differs, as in "with other waits"
	Outcome wire.Outcome       // of its run, or of the run that Remark is about

	Remark string // if set, why the scenario passes although no seed has taken its steps as written
}

// A trial is a neighbor, and its run.
type trial struct {
	*scenario.Scenario
	hows     []string
	guessed  bool     // see change
	replaced []string // the kinds and files that it takes to be renamed

	played *wire.Played
	losses []wire.Idle
}

// A plan is a neighbor that has not been made yet.
type plan struct {
	from *trial
	change
}

type search struct {
	Search
	Result
	random        *rand.Rand
	left          int // runs
	hung          bool
	written, best *trial
	scouted       *trial
	repairs, near []plan
	tried         map[string]bool

	// What any run has shown:
	saw       map[string]bool
	evaluated map[string]bool // as in wire.Played
}

// A batch has repairs, then the nearest neighbors, and then random ones, up to these sizes. Slow runs share the CPUs.
const (
	upToRepairs = 6
	upToNear    = 9
	batchSize   = 12
)

// Run makes the search. Its result depends only on the outcomes of its runs.
func (config Search) Run() (Result, error) {
	s := &search{
		Search: config, random: rand.New(rand.NewPCG(0, 0)), left: Share(config.Scenario, config.Runs),
		tried: map[string]bool{}, saw: map[string]bool{}, evaluated: map[string]bool{},
	}
	if s.left == 0 {
		return Result{}, nil
	}
	if !s.Taken {
		s.left += max(s.Runs-controls-1, 0) // IsRemoved may make a run too
	}
	s.written = &trial{Scenario: s.Scenario.WithRelativeCues()}
	s.learn(s.written, s.Own)
	s.adopt(s.written)
	for s.Failed == nil && !s.hung {
		if s.scouted != s.best {
			if err := s.scout(); err != nil {
				return Result{}, err
			}
			continue
		}
		batch := s.nextBatch()
		if len(batch) == 0 {
			err := s.conclude()
			return s.Result, err
		}
		if err := s.try(batch); err != nil {
			return Result{}, err
		}
	}
	return s.Result, nil
}

// adopt puts the neighbors of a trial first.
func (s *search) adopt(t *trial) {
	s.best = t
	if t.played.Refused != nil {
		s.repairs = plans(t, s.otherStates(t))
		return
	}
	s.repairs = append(plans(t, s.repairsOf(t)), s.repairs...)
	s.near = append(plans(t, s.nearest(t)), s.near...)
}

// scout finds out when the nodes send if no fault stops them, and moves the steps of the best trial there. After an
// edit, a timer may do what a request did at once.
func (s *search) scout() error {
	t := s.best
	s.scouted = t
	if s.left == 0 || t.played.Refused != nil {
		return nil
	}
	s.left--
	return s.play([]*trial{t.calm(false)}, func(_ *trial, o wire.Outcome) bool {
		if o.Played != nil {
			s.repairs = append(s.repairs, plans(t, toSends(o.Played))...)
		}
		return true
	})
}

func plans(from *trial, changes []change) (all []plan) {
	for _, c := range changes {
		all = append(all, plan{from, c})
	}
	return all
}

func (s *search) nextBatch() []*trial {
	batch := s.fill(nil, &s.repairs, upToRepairs)
	batch = s.fill(batch, &s.near, upToNear)
	for len(batch) < min(batchSize, s.left) && s.best.played.Refused == nil {
		batch = append(batch, s.drawn())
	}
	s.left -= len(batch)
	return batch
}

// fill moves new neighbors from a queue to a batch, until that has some size.
func (s *search) fill(batch []*trial, queue *[]plan, size int) []*trial {
	for ; len(*queue) > 0 && len(batch) < min(size, s.left); *queue = (*queue)[1:] {
		next := (*queue)[0]
		if t := next.from.with(next.change); s.isNew(t) {
			batch = append(batch, t)
		}
	}
	return batch
}

func (s *search) isNew(t *trial) bool {
	text := string(t.Format())
	isNew := !s.tried[text]
	s.tried[text] = true
	return isNew
}

// drawn returns a neighbor with a few random changes.
func (s *search) drawn() *trial {
	t := s.best
	if s.Own.Refused == nil && s.random.IntN(4) == 0 { // the best trial may have gone the wrong way
		t = s.written
	}
	for range 1 + s.random.IntN(2) {
		t = t.with(s.anyChange(t))
	}
	if s.random.IntN(2) == 0 || !s.isNew(t) {
		t = t.with(s.otherSeed())
	}
	return t
}

func (s *search) try(batch []*trial) error {
	best := s.best
	err := s.play(batch, func(t *trial, o wire.Outcome) bool {
		if s.Expected(o) {
			s.Result = Result{Failed: t.unrecorded(), How: t.how(), Outcome: o}
			return false
		}
		mayLead := !t.guessed || best.guessed || best.played.Refused != nil
		if o.Fault == wire.OK && mayLead && s.distance(t) < s.distance(best) {
			best = t
		}
		return true
	})
	if best != s.best {
		s.adopt(best)
	}
	return err
}

// play runs trials until ran returns false. It also stops at a hang, because each further run might cost the timeout.
func (s *search) play(batch []*trial, ran func(*trial, wire.Outcome) bool) error {
	var inputs [][]byte
	for _, t := range batch {
		inputs = append(inputs, t.Format())
	}
	for o, err := range s.Play(inputs) {
		if err != nil {
			return err
		}
		t := batch[0]
		batch = batch[1:]
		if o.Played != nil {
			s.learn(t, o.Played)
		}
		s.hung = o.Fault == wire.Hang
		if !ran(t, o) || s.hung {
			break
		}
	}
	return nil
}

func (s *search) learn(t *trial, p *wire.Played) {
	t.played = p
	for _, idle := range p.Idle {
		if idle.Lost || t.missed(idle.Step) || !idle.Repair && !hasFailed(s.Scenario) {
			t.losses = append(t.losses, idle)
		}
	}
	for _, name := range p.Saw {
		s.saw[name] = true
	}
	for state, hasCome := range p.Evaluated {
		s.evaluated[state] = s.evaluated[state] || hasCome
	}
}

// useless is the distance of a trial that proves nothing.
const useless = math.MaxInt

// distance is 0 if a trial has taken all steps. An early loss counts most, because it causes later ones.
func (s *search) distance(t *trial) int {
	wasNotRenamed := slices.ContainsFunc(t.replaced, func(name string) bool { return s.saw[name] })
	switch {
	case t.played.Refused != nil, len(t.played.Excused) > 0, wasNotRenamed:
		return useless
	case len(t.losses) == 0:
		return 0
	}
	return (len(t.Steps)-t.losses[0].Step)*scenario.MaxNodeSteps + len(t.losses)
}

// timeouts returns a multiple of the protocol's timeout.
func (s *search) timeouts(n float64) time.Duration { return scaled(s.best.played.NodesTimeout, n) }

func (t *trial) with(c change) *trial {
	next := &trial{Scenario: t.Clone(), hows: slices.Clip(t.hows), guessed: t.guessed || c.guesses, replaced: slices.Clip(t.replaced)}
	c.apply(next)
	if c.how != "" && !slices.Contains(next.hows, c.how) {
		next.hows = append(next.hows, c.how)
	}
	return next
}

func (t *trial) how() string {
	if len(t.hows) == 0 {
		return "with another seed"
	}
	return "with " + strings.Join(t.hows, " and ")
}

// missed reports whether the trigger of step i has not come.
func (t *trial) missed(i int) bool { return t.Steps[i].When != nil && t.played.Came[i] == "" }

// unrecorded returns the scenario without the results of earlier runs.
func (t *trial) unrecorded() *scenario.Scenario {
	c := t.Clone()
	c.Forget()
	c.Saw = nil
	c.Run = 0
	c.Fails = 0
	c.Seeds = 0
	if t.played != nil {
		for i := range c.Steps {
			if c.Steps[i].Met != "" {
				c.Steps[i].Met = t.played.Met[i]
			}
		}
	}
	return c
}
