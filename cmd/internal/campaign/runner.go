package campaign

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Runner runs single inputs in a process of the target that does nothing else. If a
// run ends the process, that is its outcome, and the next run gets a new process.
type Runner struct {
	Timeout time.Duration // of one run, 0 is none; waiting for a core does not count

	// Lanes is how many processes share the branches of a cluster; 0 is at most four. More than
	// four divide the memory for snapshots that four would have.
	Lanes int

	// Note, if not nil, is told once if a simulated cluster cannot have snapshots, or the host
	// has no room for all lanes.
	Note  func(text string)
	noted bool

	target  Target
	cover   *coverage           // counts the runs; may be nil
	first   func(*wire.Covered) // receives what they hit first; may be nil
	gained  func(*wire.Gain)    // receives their gains; may be nil
	stopped func(wire.Stopped)  // for a request with a Stop
	p       *process
	slow    bool      // the last run took long
	others  []*Runner // for runs at the same time
	live    *sync.Map // has the ID of its process and of theirs, by Runner
}

// errIdle is a process that died before it ran its input.
var errIdle = errors.New("the test binary ended before it ran the input")

// errSpoiled is a run that has failed while the host enforced a limit. The victim may have been a
// process that no report mentions, such as the child of a server.
var errSpoiled = errors.New("a run has failed meanwhile, which does not count")

// startFactor is how many timeouts a process may take to start its run.
const startFactor = 20

// NewRunner returns a Runner. It starts its process when it needs one.
func NewRunner(t Target, timeout time.Duration) *Runner {
	return &Runner{Timeout: timeout, target: t, live: new(sync.Map)}
}

// Target returns what the Runner runs.
func (r *Runner) Target() Target { return r.target }

// processes appends the IDs of those that the Runner has now. Any goroutine may call it.
func (r *Runner) processes(pids []int) []int {
	for _, pid := range r.live.Range {
		pids = append(pids, pid.(int))
	}
	return pids
}

// Fresh ends the process, so that the next run gets a new one. Call it to close a
// Runner too.
func (r *Runner) Fresh() {
	r.fresh()
	for _, o := range r.others {
		o.fresh()
	}
}

func (r *Runner) fresh() {
	if r.p != nil {
		r.p.end()
		r.live.Delete(r)
		r.p.release()
		r.p = nil
	}
}

// Run runs input. The outcome has a timeline if trace is set. An error means that there
// was no run.
func (r *Runner) Run(ctx context.Context, input []byte, trace bool) (wire.Outcome, error) {
	return r.ask(ctx, wire.Request{Input: input, Trace: trace})
}

// Touch runs input. The outcome says what the run touched.
func (r *Runner) Touch(ctx context.Context, input []byte) (wire.Outcome, error) {
	return r.ask(ctx, wire.Request{Input: input, Touch: true})
}

func (r *Runner) ask(ctx context.Context, q wire.Request) (wire.Outcome, error) {
	defer r.target.pace.start(ctx)()
	o, err := r.once(ctx, q)
	for again := 1; again < maxIdleDeaths && r.retries(err); again++ {
		o, err = r.once(ctx, q)
	}
	if answersWithInput := q.Read || q.Redraw > 0; !answersWithInput {
		o.Input = q.Input
	}
	if o.Played != nil {
		r.target.placeEdges(o.Played.Deeds)
	}
	return o, err
}

// placeEdges adds to the deeds of nodes what only the build knows of their edges.
func (t *Target) placeEdges(deeds []wire.Deed) {
	for i := range deeds {
		if d := &deeds[i]; d.Kind == wire.DeedEdge && d.Edge < len(t.Edges) && t.Edges[d.Edge] != nil {
			e := t.Edges[d.Edge]
			file, line, _ := cover.SplitPos(e.Pos)
			d.Name = e.Kind
			d.Stack = []wire.Frame{{Func: e.Package + "." + e.Func, Pos: fmt.Sprintf("%s:%d", file, line)}}
		}
	}
}

// retries reports whether a run may succeed in a new process. Something from an earlier run may
// have ended the last one, or another program killed it or met a limit.
func (r *Runner) retries(err error) bool {
	again, note := spill(err)
	if note != "" {
		r.note(note)
	}
	if e, ok := errors.AsType[*crash.Error](crash.Explain(err)); ok && e.Lack == crash.Descriptors {
		r.Fresh() // earlier runs of nodes may have left their files open
		return true
	}
	return again || errors.Is(err, errIdle) || errors.Is(err, errSpoiled)
}

func (r *Runner) once(ctx context.Context, q wire.Request) (wire.Outcome, error) {
	if err := ctx.Err(); err != nil {
		return wire.Outcome{}, err
	}
	if r.p == nil {
		config := wire.Config{Mode: wire.Serve, Workers: 1, MaxLen: wire.MaxInput, Timeout: r.Timeout}
		var file *os.File
		if r.cover != nil {
			config.Cover, file = r.cover.size(), r.cover.file
		}
		p, err := r.target.launch(config, file)
		if err != nil {
			return wire.Outcome{}, err
		}
		r.p = p
		r.live.Store(r, p.cmd.Process.Pid)
	}
	r.target.meter.assign(r.p, taskOf(ctx))
	before := r.p.shared.Execs()
	line, err := wire.Encode(q)
	if err != nil {
		return wire.Outcome{}, err
	}
	requests := r.p.requests
	go requests.Write(line) // if the target has died, its messages end
	hits := r.p.hits
	o, err := r.await(ctx, before)
	if o.Played != nil {
		o.Played.Timeout = r.Timeout
	}
	if err == nil && o.Fault != wire.OK {
		lack := limits.Host().Since(hits)
		if lack == nil && o.Fault == wire.Hang {
			lack = limits.Host().Throttled(hits, r.Timeout)
		}
		if lack != nil {
			r.fresh()
			return wire.Outcome{}, fmt.Errorf("%w\n%w", lack, errSpoiled)
		}
	}
	return o, err
}

func (r *Runner) await(ctx context.Context, before uint64) (wire.Outcome, error) {
	slow := newStall(r.Timeout, r.p.cmd.Process.Pid)
	tick := time.NewTicker(slow.period())
	defer tick.Stop()
	for {
		select {
		case m, ok := <-r.p.messages:
			if !ok {
				return r.death(before)
			}
			if m.Error != "" {
				r.fresh()
				return wire.Outcome{}, crash.Explain(errors.New("the test binary cannot run the input: " + m.Error))
			}
			if m.Covered != nil && r.first != nil {
				r.first(m.Covered)
			}
			if m.Gain != nil && r.gained != nil {
				r.gained(m.Gain)
			}
			if m.Stopped != nil && r.stopped != nil {
				r.stopped(*m.Stopped)
			}
			if m.Outcome != nil {
				return settled(*m.Outcome), nil
			}
		case <-ctx.Done():
			r.p.kill()
			r.fresh()
			return wire.Outcome{}, ctx.Err()
		case <-tick.C:
			execs, limit := r.p.shared.Execs(), r.Timeout
			if execs == before { // the start of the process is no part of the run
				limit *= startFactor
			}
			if slow.since(execs+r.p.shared.Beats(), limit) {
				return r.hang()
			}
		}
	}
}

// testLine matches the line of package testing for a failed test. It has the number of
// the run, and how long it took.
var testLine = regexp.MustCompile(`(?m)^\s*--- FAIL: \S+ \([0-9.]+s\)\n`)

// settled returns an outcome without anything that differs between equal runs.
func settled(o wire.Outcome) wire.Outcome {
	o.Text = testLine.ReplaceAllString(o.Text, "")
	hasStack := o.Fault == wire.Panic || o.Fault == wire.Violated && routine.MatchString(o.Text)
	if hasStack && engine.OfRun(o).Servers {
		o.Text = steady(o.Text)
	} else if hasStack {
		o.Text = tidy(o.Text)
	}
	return o
}

// death returns the outcome of a run that ended the process.
func (r *Runner) death(before uint64) (wire.Outcome, error) {
	p := r.p
	<-p.ended
	begun := p.shared.Execs() != before
	r.fresh()
	if p.unreadable != nil {
		return wire.Outcome{}, p.unreadable
	}
	if err := p.ownFault(); err != nil {
		return wire.Outcome{}, err
	}
	if !begun {
		return wire.Outcome{}, fmt.Errorf("%w (%v)", errIdle, &TargetError{p.cmd.ProcessState.String(), p.output.String()})
	}
	return died(p.cmd.ProcessState, p.output.String()), nil
}

func (r *Runner) hang() (wire.Outcome, error) {
	p := r.p
	p.dump()
	r.fresh()
	if err := p.ownFault(); err != nil {
		return wire.Outcome{}, err
	}
	return hung(r.Timeout, p.output.String()), nil
}

// A TargetError says why a target cannot be fuzzed, and what it printed.
type TargetError struct {
	What   string
	Output string
}

func (e *TargetError) Error() string {
	if e.Output == "" {
		return e.What
	}
	return e.What + "; it printed:\n" + e.Output
}

// Debug runs input in a simulated cluster, in a process of its own and without a timeout. When
// the machine of stop waits for a debugger, it calls stopped. It is not called if the machine
// never runs from then on.
func Debug(ctx context.Context, t Target, input []byte, stop wire.Stop, stopped func(wire.Stopped)) (wire.Outcome, error) {
	r := NewRunner(t, 0)
	defer r.Fresh()
	r.stopped = stopped
	return r.ask(ctx, wire.Request{Input: input, Stop: &stop})
}
