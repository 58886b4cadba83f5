//go:build go1.27

package player

import (
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// setupCheck fails if a function of Setup has not returned nil by the end of the recovery.
const setupCheck = "the set-up succeeds"

// requests is where the set-up and the running requests are.
type requests struct {
	begun    bool       // the machines have been ready, and the set-up is done
	setupErr error      // of its latest attempt
	running  []*request // in the order of their steps
	made     []string   // the resources of the requests that have succeeded

	*runContext
	meter     *meter
	readiness *readiness
	recovery  *recovery
}

// A request is one use of an operation, on one machine.
type request struct {
	*spec.Operation
	step    *compiled.Step
	machine string
	pending *int // how many requests of the step have not turned out to be NotCalled
}

// Chosen returns the settings of the current run.
func Chosen() scenario.Choices { return ownBlock().Script.Chosen.Unpack() }

// ownBlock returns that of the current run, in any of its processes.
func ownBlock() *control.Block {
	plan, err := share(nil)
	must(err)
	return control.BlockOf(control.HeadOf(plan))
}

// setUp calls each function of Setup until it succeeds.
func (rq *requests) setUp() {
	rq.readiness.awaitReady()
	for _, do := range rq.Setup {
		var b backoff
		for rq.setupErr = do(); rq.setupErr != nil; rq.setupErr = do() {
			rq.recovery.pauseAfter(&b, retryPause)
		}
		rq.recovery.makeUp(&b)
	}
	rq.begun, rq.block.Status.SetUp = true, Now()
	rq.readiness.ready()
	rq.notify()
}

// awaitSetup holds back a client or a request until it may begin. The goroutine stays in the
// background, also if it reads replies from a connection that it shares with a request.
func (rq *requests) awaitSetup() {
	workOnlyFor(0)
	if len(rq.Setup) == 0 && !rq.begun {
		rq.readiness.awaitReady()
		rq.begun = true
	}
	for !rq.begun {
		rq.awaitChange(compiled.Forever)
	}
}

// do is the effect of a step that calls an operation.
func (rq *requests) do(s *compiled.Step, at time.Duration, on spec.Set) {
	o, machines := &rq.Operations[s.Amount], rq.names.Of(on)
	pending := len(machines)
	for _, machine := range machines {
		if !o.Searched {
			number := rq.names.Number(machine)
			time.AfterFunc(at-Now(), func() { rq.callUnsearched(s, number) })
			continue
		}
		c := &request{o, s, machine, &pending}
		rq.running = append(rq.running, c)
		time.AfterFunc(at-Now(), func() { rq.call(c) })
	}
}

// callUnsearched calls an operation that is for scenarios only, and so has no result.
func (rq *requests) callUnsearched(s *compiled.Step, machine int) {
	workOnlyFor(control.RequestOf(s.Number))
	rq.block.Credit.Calls[control.RequestOf(s.Number)]++
	rq.perform(&rq.Operations[s.Amount], rq.names[machine], nil)
	rq.block.Credit.Calls[control.RequestOf(s.Number)]--
}

// call makes a request, and leaves its result for the search.
func (rq *requests) call(c *request) {
	for rq.awaitSetup(); rq.followsMaker(c); {
		rq.awaitChange(compiled.Forever)
	}
	result, text := &rq.block.Status.Results[c.step.Number], c.Name+" on "+c.machine+" returns"
	began, how := Now(), wire.Succeeded
	turns := control.TurnsMade(rq.head)
	invocation := Invoke(c.Name, c.machine)
	switch err := rq.attempt(c).(type) {
	case nil:
		now := Now()
		result.Succeed(now-began, control.TurnsMade(rq.head)-turns)
		rq.meter.Succeeded(now)
		rq.block.Status.Achieved[c.step.Number] |= scenario.Succeeded
		lifecycle(text)
	case spec.NotCalled:
		result.Fail(err.Error())
		how = wire.Rejected
		lifecycle(text + ": not called, as " + err.Error())
		rq.noteNotCalled(c, err)
	default:
		message := err.Error()
		if result.Fail(message); !c.OfWorkload {
			rq.block.Status.Tally.Errors.Count(message)
		}
		how = wire.Indeterminate
		lifecycle(text + ": " + message)
	}
	invocation.Complete(how)
	rq.finished(c)
	rq.recovery.check(rq.Always)
}

// attempt calls the function of an operation, unless it is for other machines or nothing has made what it
// needs. Neither a variation nor shrinking can know who will have a role, or which calls will succeed.
func (rq *requests) attempt(c *request) error {
	if !c.IsFor(c.machine) {
		return spec.NotCalled{Err: fmt.Errorf("%s is not among its Machines", c.machine)}
	}
	if c.Needs != "" && !slices.Contains(rq.made, c.Needs) && !slices.Contains(rq.Hints, c.Needs) {
		return spec.NotCalled{Err: fmt.Errorf("no call has made its %s", c.Needs)}
	}
	workOnlyFor(control.RequestOf(c.step.Number))
	rq.block.Credit.Calls[control.RequestOf(c.step.Number)]++
	err := rq.perform(c.Operation, c.machine, c.step.Args.Unpack())
	rq.block.Credit.Calls[control.RequestOf(c.step.Number)]--
	workOnlyFor(0) // the checks that follow are no part of the request
	for _, resource := range c.Makes {
		if err == nil && !slices.Contains(rq.made, resource) {
			rq.made = append(rq.made, resource)
		}
	}
	return err
}

// perform calls the function of an operation, and tells the suspicions. A workload does the latter itself.
func (rq *requests) perform(o *spec.Operation, machine string, args scenario.Choices) error {
	var r Request
	if !o.OfWorkload {
		r = BeginRequest(o.Name, machine)
	}
	err := o.Do(machine, args)
	if err == nil {
		r.Answer()
	}
	return err
}

// noteNotCalled records that a step has had no effect, once that is so on all its machines.
func (rq *requests) noteNotCalled(c *request, why error) {
	if *c.pending--; *c.pending == 0 {
		rq.block.Status.Idle++
		recordIdle(c.step, control.NotCalled, c.machine, why.Error())
	}
}

// followsMaker reports whether an earlier request is still making what one needs. That waits for it, so
// that a scenario does not depend on how long it takes.
func (m *requests) followsMaker(c *request) bool {
	for _, earlier := range m.running {
		if earlier == c {
			break
		}
		if c.Needs != "" && earlier.Needs != c.Needs && slices.Contains(earlier.Makes, c.Needs) {
			return true
		}
	}
	return false
}

// finished notes that a request has returned.
func (rq *requests) finished(c *request) {
	i := slices.Index(rq.running, c)
	rq.running = slices.Delete(rq.running, i, i+1)
	if len(c.Makes) > 0 {
		rq.notify()
	}
}

// setsUpInTime waits for the set-up, and reports whether it is done by the end of the recovery.
func (rq *requests) setsUpInTime() bool {
	for len(rq.Setup) > 0 && !rq.begun {
		if rq.setupErr != nil && Now() >= rq.recovery.Deadline() {
			return false
		}
		rq.recovery.poll(retryPause)
	}
	return true
}

// awaitRequests waits for the set-up, and for the requests that are still running. The final checks
// could not tell what those have done.
func (rq *requests) awaitRequests() {
	if !rq.setsUpInTime() {
		rq.fail(setupCheck, rq.setupErr.Error())
		os.Exit(0) // the failure is known, and no check can do without the set-up
	}
	for len(rq.running) > 0 {
		rq.recovery.poll(retryPause) // until the harness is stuck
	}
}
