//go:build go1.27

package executor

import (
	"os"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/migrate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// verdict reads what has come of a run that could be made.
func (e *Executor) verdict(ended *os.ProcessState, err error) (failure *run.Failure, output []byte, _ error) {
	if err != nil {
		return nil, nil, err
	}
	e.meterEnd()
	if output, err = os.ReadFile(e.dir.Output()); err != nil {
		return nil, nil, err
	}
	if err := e.ownFault(ended, output); err != nil {
		return nil, nil, err
	}
	if e.request.Trace {
		if output, err = e.dir.AppendOverflow(output, len(e.Machines)); err != nil {
			return nil, nil, err
		}
	}
	if (probe.Run{}).Race() {
		failure, output = e.firstRace(output)
	}
	if failure == nil {
		failure, err = e.judge(ended, output)
	}
	if failure != nil {
		output, failure.Facts.Deadlocked = timeline.FollowWaits(output, e.Roster())
	}
	e.unsimulated = unsimulatedIn(output)
	if failure != nil && e.unsimulated != "" {
		failure.Text += "\nin this run " + e.unsimulated
	}
	block := e.sharedBlock()
	status := &block.Status
	e.limiter.ended(&block.Limit, e.head.Summary.Turns, status.Healed, failure != nil)
	e.workloads, e.passed = status.Tally.Workloads(failure != nil), nil
	for _, f := range status.Passed.All() {
		f.Text = describe(&f, "")
		e.passed = append(e.passed, f)
	}
	e.denial = denialIn(output, failure != nil)
	if err == nil {
		err = e.takeViews()
	}
	if failure != nil && err == nil {
		err = e.dir.Full()
	}
	return failure, output, err
}

// judge returns the check that did not hold, or nil. The one process of a cluster ends only
// if something is wrong.
func (e *Executor) judge(ended *os.ProcessState, output []byte) (*run.Failure, error) {
	f, err := e.dir.Failure()
	if err != nil || f == nil && (ended == nil || ended.Success() && !e.OneProcess) {
		return nil, err
	}
	if f == nil {
		f = &run.Failure{Check: control.HarnessCheck, Text: ended.String(), Facts: new(wire.Facts)}
	}
	var report string
	if state := migrate.FormerKey(f.State, e.Roster()); state != f.State {
		f.Former = probe.ViolationKey(f.Check, state)
	}
	if f.State == "" && (f.Check == control.ExitCheck || f.Check == control.HarnessCheck || f.Check == control.AnnotationCheck) {
		f.State, report = timeline.LastFault(output)
	}
	if f.Check == control.ForbiddenCheck || f.Check == control.RecoveredCheck {
		if function, stack := timeline.RecoveredPanic(output); function != "" {
			f.Former, report = probe.ViolationKey(f.Check, f.State), stack
			f.State += ", in " + function
			f.Facts.Recovered = true
		}
	}
	if f.Check == control.HarnessCheck && e.sharedBlock().Status.Violator.Has(0) {
		f.Check, f.Text = control.AnnotationCheck, "not on "+spec.HarnessName
	}
	if f.State == "" && f.Check == control.ExitCheck {
		f.State = "without a message"
	}
	if f.Check == control.ExitCheck {
		f.Facts.Main = timeline.MainOf(output, f.Facts.Machine, e.Roster())
	}
	if f.Check != control.AnnotationCheck {
		f.Facts.Lead = f.Check + ": " + f.Facts.Lead
	}
	f.Text = describe(f, report)
	return f, nil
}

// describe returns the text of a failure, with the report of the panic that has ended a process.
// That of an annotation begins with its own words.
func describe(f *run.Failure, report string) string {
	if f.Check == control.AnnotationCheck {
		return report + "\n\nthe annotation is violated " + strings.TrimPrefix(f.Text, "not ")
	}
	return strings.TrimSuffix(f.Check+": "+f.Text+"\n"+report, "\n")
}

// groupOf returns what failures are grouped by, or "" for nil.
func groupOf(f *run.Failure) string {
	if f == nil {
		return ""
	}
	return f.Check + " " + f.State
}
