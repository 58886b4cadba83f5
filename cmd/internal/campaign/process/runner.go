package process

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/death"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/project/untrusted"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/limits"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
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

	// Counters are where the runs count what they cover. With the zero value they count nothing.
	Counters Counters

	// Receive, if not nil, is called with each message that the process sends during a run.
	Receive func(wire.Message)

	target Target
	p      *process
	slow   bool      // the last run took long
	others []*Runner // for runs at the same time
	live   *sync.Map // has the ID of its process and of theirs, by Runner
}

// ErrIdle is a process that died before it ran its input.
var ErrIdle = errors.New("the test binary ended before it ran the input")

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

// processes returns the IDs of those that the Runner has now. Any goroutine may call it.
func (r *Runner) processes() (pids []int) {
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

// Do makes the run that a request describes. An error means that there was no run.
func (r *Runner) Do(ctx context.Context, q wire.Request) (wire.Outcome, error) {
	defer r.target.pace.start(ctx)()
	o, err := r.once(ctx, q)
	for again := 1; again < MaxIdleDeaths && r.retries(err); again++ {
		o, err = r.once(ctx, q)
	}
	if answersWithInput := q.Read || q.Draws(); !answersWithInput {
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
	again, note := Spill(err)
	if note != "" {
		r.note(note)
	}
	if e, ok := errors.AsType[*crash.Error](crash.Explain(err)); ok && e.Lack == crash.Descriptors {
		r.Fresh() // earlier runs of nodes may have left their files open
		return true
	}
	return again || errors.Is(err, ErrIdle) || errors.Is(err, errSpoiled)
}

func (r *Runner) once(ctx context.Context, q wire.Request) (wire.Outcome, error) {
	if err := ctx.Err(); err != nil {
		return wire.Outcome{}, err
	}
	if r.p == nil {
		p, err := r.target.launch(wire.Config{Mode: wire.Serve, Workers: 1, MaxLen: wire.MaxInput, Timeout: r.Timeout}, r.Counters)
		if err != nil {
			return wire.Outcome{}, err
		}
		r.p = p
		r.live.Store(r, p.cmd.Process.Pid)
	}
	r.p.tab.Assign(meter.TaskOf(ctx))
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
	if err == nil && o.Ending != wire.OK {
		lack := limits.Host().Since(hits)
		if lack == nil && o.Ending == wire.Hang {
			lack = limits.Host().Throttled(hits, r.Timeout)
		}
		if lack != nil {
			r.fresh()
			return wire.Outcome{}, fmt.Errorf("%w\n%w", lack, errSpoiled)
		}
	}
	return o, err
}

// await returns the outcome of the run that has been requested. The process had made before runs.
func (r *Runner) await(ctx context.Context, before uint64) (o wire.Outcome, err error) {
	p := r.p
	slow := newStall(r.Timeout, p.cmd.Process.Pid)
	hangs := func() bool {
		limit := r.Timeout
		if p.shared.Execs() == before { // the start of the process is no part of the run
			limit *= startFactor
		}
		return slow.since(progressOf(p.shared), limit)
	}
	m, err := p.answer(ctx, slow.period(), hangs, r.Receive)
	if m.Outcome != nil && m.Error == "" {
		return death.Settled(*m.Outcome), nil
	}
	hasBegun, bins := p.shared.Execs() != before, p.shared.Bins()
	r.fresh()
	switch {
	case m.Error != "":
		return wire.Outcome{}, crash.Explain(errors.New("the test binary cannot run the input: " + m.Error))
	case err == errHung:
		o, err = p.outcome(true, r.Timeout)
		o.LastBins = bins
		return o, err
	case err != errExited:
		return wire.Outcome{}, err
	}
	o, err = p.outcome(false, 0)
	o.LastBins = bins
	if err == nil && !hasBegun {
		return wire.Outcome{}, fmt.Errorf("%w (%v)", ErrIdle, &TargetError{p.cmd.ProcessState.String(), p.output.String()})
	}
	return o, err
}

// Withhold keeps the variables that a failure was recorded without from the next runs, until restore is called.
func (r *Runner) Withhold(names []string) (restore func()) {
	names = ordered.Filter(names, func(name string) bool {
		_, isSet := os.LookupEnv(name)
		return isSet && !untrusted.ConfiguresTools(name)
	})
	if len(names) == 0 {
		return func() {}
	}
	use := func(unset []string) {
		r.Fresh()
		r.target.Unset, r.others = unset, nil
	}
	before := r.target.Unset
	use(slices.Concat(before, names))
	return func() { use(before) }
}

// UpdateMeter counts all CPU time that the Runner's own process has used. Otherwise the meter lags by up to a second.
func (r *Runner) UpdateMeter() {
	if r.p != nil {
		r.p.tab.Update()
	}
}
