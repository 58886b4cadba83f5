package steer

import (
	"math"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A trip is one steered run.
type trip struct {
	*Search
	arm      arm
	start    *cell    // nil for a new cluster, and for a ladder's pending way
	along    *way     // by which it begins
	climbs   *ladder  // whose records it looks for
	account  *account // that pays for it
	left     int      // strikes
	recovers bool
	pace     time.Duration

	s      *scenario.Scenario // so far; the action of the last step is open
	at     Stop
	behind *way  // the last way on its path
	struck *cell // last, which gets the credit for what follows
	tried  *try  // there

	cost, replayed float64 // in all, and of playing its way again
	found          bool
}

const (
	// maxSteps leaves room for the steps that end a trip.
	maxSteps = scenario.MaxSteps - 20

	// patience is how long a way waits for its state.
	patience = 10 * time.Second

	// A trip ends when it has cost longTrip usual runs, and a way that costs more than longWay
	// is kept only for a state that has no other.
	longTrip = 1.5
	longWay  = 3
)

// A phase says what a trip waits for.
type phase int

const (
	settling phase = iota // after a strike: only what is new or rare
	seeking               // also common states that have had few strikes
)

func (t *trip) run() error {
	t.pace = paces[t.RNG.Intn(len(paces))]
	c, err := t.begin()
	for stops := 4 * t.left; err == nil && !t.at.Over; stops-- {
		if c == nil && t.left <= 0 || stops < 0 && !t.rising(c) || t.spent() {
			return t.end(t.recovers)
		}
		next := seeking
		wait := between(t.RNG, 20*time.Millisecond, time.Second)
		if c != nil {
			next, wait = settling, t.strike(c)
		} else {
			t.disturb()
		}
		c, err = t.await(next, wait, c)
	}
	return err
}

// rising reports whether the trip stands at a record that nothing has been tried at.
func (t *trip) rising(c *cell) bool {
	return c != nil && c.topic.ladder == t.climbs && c.rank != 0 && c.strikes == 0
}

func (t *trip) spent() bool {
	return t.at.Full || len(t.s.Steps) >= scenario.MaxSteps-1 || t.cost-t.replayed > longTrip*t.shares.usual()+4*branchCost
}

func (t *trip) last() *scenario.Step { return &t.s.Steps[len(t.s.Steps)-1] }

// begin plays the trip's way, and returns the state at its end. If that does not come, the trip
// is over and the way is forgotten.
func (t *trip) begin() (*cell, error) {
	w := t.along
	if w == nil {
		t.s = t.Start(t.RNG)
		t.s.Date, t.s.Watch = t.Date, true
		t.wantNothing()
		return nil, t.play()
	}
	t.want(settling, nil)
	t.s = w.Clone()
	exact, err := t.branch(w)
	if err == nil && !exact {
		err = t.replay(w)
	}
	if err != nil || t.at.Over {
		return nil, err
	}
	t.behind = w
	w.tries++
	return t.start, nil
}

// branch continues from the last snapshot on a way, and reports whether that is at its end.
func (t *trip) branch(w *way) (exact bool, err error) {
	for from := w; from != nil; from = from.before {
		if ok, err := t.cluster.Branch(from.key); err != nil {
			return false, err
		} else if ok {
			t.at, t.cost, t.behind = from.stop, branchCost, from
			t.stats.Branches++
			return from == w, nil
		}
	}
	return false, nil
}

// replay plays the rest of a way, and takes a snapshot at its end.
func (t *trip) replay(w *way) error {
	t.stats.Replays++
	t.last().At, t.last().Relative = patience, true
	err := t.play()
	t.last().At, t.last().Relative = 0, false
	if t.replayed = t.cost; err != nil {
		return err
	}
	if t.start == nil && t.at.Triggered { // now its rank is known
		topic := t.climbs.topic
		if t.start, _ = t.locate(topic.Name, t.last().When.Value, t.at.Monitor.reached[topic.slot]); t.start != nil {
			t.offer(t.start, w)
		}
	}
	if t.start == nil || !t.at.Triggered {
		if t.start != nil {
			t.start.remove(w)
		}
		return t.end(false)
	}
	if w.foreign {
		w.foreign = false
		t.stats.Adopted++
	}
	t.start.effort += t.replayed / t.shares.usual()
	t.store(t.start, w)
	return t.keep(w)
}

// keep takes a snapshot at the end of a way, where the trip is.
func (t *trip) keep(w *way) error {
	w.stop, w.cost = t.at, t.at.Cost
	w.stop.Monitor = nil
	kept, err := t.cluster.Snapshot(w.key)
	if kept {
		t.cost += 2 * branchCost
	}
	return err
}

// strike makes the next try of a state the action of the last step. It returns how long to wait
// for what comes of it.
func (t *trip) strike(c *cell) time.Duration {
	try := t.nextTry(c)
	step := t.last()
	step.Delay, step.Action = try.after, try.action(t.Spec, &t.at)
	if c.strikes == 0 {
		c.topic.struck++
	}
	c.strikes++
	c.effort++
	c.barren++
	c.topic.strikes++
	t.struck, t.tried = c, &try
	if t.left--; t.left > 0 && t.RNG.Intn(3) > 0 { // the next fault overlaps this one
		return between(t.RNG, time.Millisecond, try.lasts+2*time.Millisecond)
	}
	if t.left > 0 {
		return try.lasts + between(t.RNG, 50*time.Millisecond, t.pace)
	}
	return try.lasts + between(t.RNG, 120*time.Millisecond, 2*time.Second)
}

// nextTry returns the next try of a state that is allowed now. At a new record, what has led to
// the records before comes first.
func (t *trip) nextTry(c *cell) try {
	if l := c.topic.ladder; l != nil && c.strikes < len(l.hints) {
		if hint := l.hints[len(l.hints)-1-c.strikes]; hint.fits(t.Spec, &t.at) {
			return hint
		}
	}
	for range t.rows {
		i := c.tries.next(t.rows, t.Order^stateKey(Key(c.topic.Name), Key(c.value)), t.Part, t.Parts)
		if try := t.rows[i].draw(t.RNG, t.pace); try.fits(t.Spec, &t.at) {
			return try
		}
	}
	return t.rows[0].draw(t.RNG, t.pace) // to wait always fits
}

// disturb chooses the action of a timed step: a second fault around the machine of the last
// strike, a random one, or none.
func (t *trip) disturb() {
	switch n := t.RNG.Intn(3); {
	case n == 0 && t.tried != nil:
		if try := t.followUp(); try.fits(t.Spec, &t.at) {
			t.last().Action = try.action(t.Spec, &t.at)
		}
	case n < 2 || t.tried == nil:
		step := t.Draw(t.RNG, t.s.Seed, t.at.State)
		if step.When == nil {
			step.At, step.Relative = t.last().At, t.last().Relative
		}
		*t.last() = step
	}
	t.tried = nil
}

// followUp draws a try by weight, of those that need no machine at a trigger.
func (t *trip) followUp() try {
	chosen, sum := &t.rows[0], 0.0
	for i := range t.rows {
		if r := &t.rows[i]; r.delay.Max == 0 && !r.move.Has(fault.OnGoroutine) {
			if sum += r.weight; float64(t.RNG.Intn(1<<20))/(1<<20)*sum < r.weight {
				chosen = r
			}
		}
	}
	return chosen.draw(t.RNG, t.pace)
}

// await adds an open step and plays until it. It returns the state that has claimed it, or nil.
func (t *trip) await(p phase, wait time.Duration, after *cell) (*cell, error) {
	t.last().Seed = uint64(t.RNG.Intn(1 << 16))
	t.s.Steps = append(t.s.Steps, scenario.Step{At: wait, Relative: true})
	t.want(p, after)
	err := t.play()
	if err != nil || !t.at.Claimed {
		return nil, err
	}
	return t.arrive()
}

// play plays until the last step, and takes note of what has been seen.
func (t *trip) play() error {
	stop, err := t.cluster.Play(t.s, &t.wants)
	if err == nil {
		t.stopped(stop)
	}
	return err
}

func (t *trip) end(recover bool) error {
	if t.at.Over {
		return nil
	}
	stop, err := t.cluster.End(t.s, &t.wants, recover)
	if err == nil {
		t.stopped(stop)
	}
	return err
}

func (t *trip) stopped(stop Stop) {
	t.cost += math.Max(0, stop.Cost-t.at.Cost)
	t.at = stop
	if stop.Failed && t.along != nil { // it may be doomed to that failure
		t.along.tries += wornTries / 4
	}
	l := stop.Monitor
	if l == nil {
		return
	}
	t.meet(l)
	for i := range l.glimpsed[:l.glimpses] {
		g := &l.glimpsed[i]
		name, value := g.text()
		if claimed, v := l.claimed.text(); stop.Claimed && stop.Call == "" && name == claimed && value == v {
			continue // arrive has a better way
		}
		if c, fresh := t.locate(name, value, g.score); fresh {
			t.credit(c)
			if !t.Blind && g.step < maxSteps {
				t.offer(c, t.newWay(t.s, g.step, c.trigger(), t.behind, stop.Cost))
			}
			t.retire(c.topic, g.score)
		}
	}
}

// credit notes that the trip has found a state.
func (t *trip) credit(c *cell) {
	if c.topic.Ranked && c.topic.ladder.endless() {
		return
	}
	if t.found = true; t.struck != nil {
		t.struck.barren = 0
		t.struck.topic.led++
	}
}

// arrive writes the state that has claimed the last step into it, and keeps the way there if
// the state needs one.
func (t *trip) arrive() (*cell, error) {
	g := &t.at.Monitor.claimed
	name, value := g.text()
	if t.at.Call != "" {
		name, value = callName(t.at.Call), ""
	}
	*t.last() = scenario.Step{When: t.named[name].trigger(value)}
	c, fresh := t.locate(name, value, g.score)
	defer t.retire(t.named[name], g.score) // when the corpus has the way
	if c == nil {                          // it is a place all the same
		return &cell{topic: t.named[name], value: value, strikes: 1}, nil
	}
	if fresh {
		if t.credit(c); c.topic.Ranked {
			c.topic.ladder.rose(t.tried)
		}
	}
	t.visit(c)
	if t.at.Over || t.Blind || c.room() < 0 || len(c.ways) > 0 && !c.topic.Ranked && t.at.Cost > longWay*t.shares.usual() {
		return c, nil
	}
	w := t.newWay(t.s, len(t.s.Steps)-1, c.trigger(), t.behind, t.at.Cost)
	t.offer(c, w)
	t.behind = w
	if c.topic.Ranked && c.topic.ladder != t.climbs && !fresh || !c.topic.Ranked && !t.rare(c) {
		return c, nil // a snapshot can wait until the way is used
	}
	t.store(c, w)
	return c, t.keep(w)
}
