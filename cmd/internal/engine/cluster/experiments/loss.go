package experiments

import (
	"cmp"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The experiments of this file spare system calls a fault. If the run passes when all are spared, they look for
// the fewest stacks whose calls have to meet the fault.

// mostCulprits is how many stacks a cause names. If the failure needs more, none of them says much.
const mostCulprits = 3

// diskError finds the calls that have to fail while a disk is full or broken.
func (q *inquiry) diskError(step int) *experiment.Cause {
	return q.failedCalls(step, wire.SpareDiskError, syscall.EIO, syscall.ENOSPC)
}

// brokenPipe finds the writes that have to fail after a connection has been reset.
func (q *inquiry) brokenPipe(step int) *experiment.Cause {
	return q.failedCalls(step, wire.SpareBrokenPipe, syscall.EPIPE, syscall.ECONNRESET)
}

// during returns when the fault of a step is in force.
func (q *inquiry) during(step int) (from, until time.Duration) {
	from = q.base.Acted[step]
	if lasts := q.Scenario.Steps[step].For; lasts > 0 {
		return from, from + lasts
	}
	return from, never
}

func (q *inquiry) failedCalls(step int, spare wire.Spare, errors ...syscall.Errno) *experiment.Cause {
	from, until := q.during(step)
	if spare == wire.SpareBrokenPipe { // a connection stays broken
		until = never
	}
	failed := ordered.Filter(q.base.Trail, func(p wire.Point) bool {
		return from <= p.At && p.At < until && (spare == wire.SpareDiskError || p.Kind == wire.PointSend) &&
			slices.ContainsFunc(errors, func(e syscall.Errno) bool { return p.Err == e.Error() })
	})
	spared := experiment.Variant{Scenario: q.Scenario, Experiment: wire.Experiment{From: from, Until: until, Spare: spare}}
	culprits, only := q.culprits(step, spared, failed)
	if culprits == nil || spare == wire.SpareDiskError && q.restartSuffices(step, only, culprits[0]) {
		return nil
	}
	c := &experiment.Cause{Kind: experiment.Error, Step: step, Change: "if no call fails"}
	for _, p := range culprits {
		c.Places = append(c.Places, q.base.place("fails", p))
	}
	others := "no other call needs to fail"
	if len(culprits) > 1 {
		others = "then the other calls below"
	}
	c.Sentence = fmt.Sprintf("the %s in %s fails (%s), and %s", culprits[0].Kind, c.Places[0].Function(), culprits[0].Err, others)
	q.Confirm(c, only, spared)
	isRepeated := slices.ContainsFunc(failed, func(p wire.Point) bool { return p.Hash == culprits[0].Hash && p != culprits[0] })
	if c.Confirmed && spare == wire.SpareDiskError && len(culprits) == 1 && isRepeated {
		q.countErrors(c, culprits[0])
	}
	return c
}

// lostWrite finds the changes of the disk that a power cut has to lose.
func (q *inquiry) lostWrite(step int) *experiment.Cause {
	marks := q.base.acted(step)
	if len(marks) == 0 || q.killSuffices(step) || q.Scenario.Steps[step].When.Window() {
		return nil
	}
	spared := experiment.Variant{Scenario: q.Scenario, Experiment: wire.Experiment{Until: marks[0].At + 1, Spare: wire.SpareLoss}}
	for i, s := range q.Scenario.Steps[:step] { // what an earlier power cut loses stays lost
		if s.Verb == scenario.PowerCut && slices.ContainsFunc(q.base.acted(i), func(p wire.Point) bool { return onAny(marks, p.Machine) }) {
			spared.From = q.base.Acted[i]
		}
	}
	changes := ordered.Filter(q.base.Trail, func(p wire.Point) bool {
		return p.IsOfDisk() && spared.From <= p.At && p.At < spared.Until && onAny(marks, p.Machine)
	})
	culprits, only := q.culprits(step, spared, dataBeforeRenames(unsynced(changes)))
	if culprits == nil {
		return nil
	}
	isOneFile := true
	if len(culprits) == 1 {
		culprits[0], only, isOneFile = q.lostFile(step, only, culprits[0], unsynced(changes))
	}
	c := &experiment.Cause{Kind: experiment.Loss, Step: step, Change: "if it loses nothing"}
	for _, p := range culprits {
		c.Places = append(c.Places, q.base.place("lost", p))
	}
	last := culprits[len(culprits)-1]
	var syncs bool
	c.Sentence, syncs = q.describeLoss(c, culprits, changes, isOneFile)
	if q.killBefore(step, last) {
		c.Control = "A kill just before that " + last.Kind + " fails too, so an fsync alone is no fix."
		if syncs {
			q.Note("A kill just before the %s that step %d loses fails too, so no fsync is missing.", last.Kind, step)
			return q.crashAt(step, edit.Killed(q.Scenario, step), last.At-1)
		}
	}
	return q.Confirm(c, only, spared)
}

// dataBeforeRenames moves each rename behind the unsynced writes of its file, so that a missing fsync is named first.
// The changes are the latest first.
func dataBeforeRenames(changes []wire.Point) []wire.Point {
	var first, last []wire.Point
	for i, p := range changes {
		isItsData := func(w wire.Point) bool { return w.Kind == "write" && w.Machine == p.Machine && w.Name == p.Name }
		if p.Kind == "rename" && slices.ContainsFunc(changes[i:], isItsData) {
			last = append(last, p)
		} else {
			first = append(first, p)
		}
	}
	return append(first, last...)
}

// lostFile tells apart the files that one stack writes, which the variant only loses together. It returns the write
// whose file is enough, and the variant that loses only that. If it finds none, it returns its arguments and reports
// false.
func (q *inquiry) lostFile(step int, only experiment.Variant, lost wire.Point, changes []wire.Point) (wire.Point, experiment.Variant, bool) {
	var writes []wire.Point // the latest of each file
	for _, p := range changes {
		isListed := slices.ContainsFunc(writes, func(w wire.Point) bool { return w.Name == p.Name })
		if p.Kind == "write" && p.Hash == lost.Hash && !isListed {
			writes = append(writes, p)
		}
	}
	if len(writes) < 2 {
		return lost, only, true
	}
	for _, w := range writes {
		name := path.Base(w.Name)
		isNamesake := func(other wire.Point) bool { return other != w && cause.SameFile(path.Base(other.Name), name) }
		if strings.Contains(name, "*") || slices.ContainsFunc(writes, isNamesake) { // a step cannot name it alone
			continue
		}
		if one := only.Edited(step, func(s *scenario.Step) { s.Losing, s.LosingOf = "writes", name }); q.FailsOnce(one) {
			return w, one, true
		}
	}
	return lost, only, false
}

// describeLoss returns the sentence of a cause with some lost changes. It adds the call that would have synced the
// last one, or else the call that relies on it, and reports whether there is such an fsync.
func (q *inquiry) describeLoss(c *experiment.Cause, lost, changes []wire.Point, isOneFile bool) (text string, syncs bool) {
	last, function := lost[len(lost)-1], c.Places[len(lost)-1].Function()
	what := fmt.Sprintf("the %s of %s in %s", last.Kind, last.Name, function)
	if !isOneFile {
		what += " (or its write of another file)"
	}
	if len(lost) > 1 {
		what = "the changes below, in " + strings.Join(functionsOf(c.Places), " and ")
	}
	with := func(role string, t trail, p wire.Point) string {
		c.Places = append(c.Places, t.place(role, p))
		if f := c.Places[len(lost)].Function(); f != function {
			return " in " + f
		}
		return ""
	}
	text, uncut := "the power cut loses "+what, q.trail(q.Without(c.Step))
	if sync, ok := syncAfter(uncut.Trail, last); ok && len(lost) == 1 {
		return "the power fails between " + what + " and its fsync" + with("would sync", uncut, sync), true
	}
	text += ", " + whyUnsynced(last, q.base.Trail, q.base.acted(c.Step)[0].At)
	if next, ok := reliesOn(changes, last); ok {
		text += " before the " + next.Kind + with("then", q.base, next)
	}
	if len(lost) > 1 && slices.ContainsFunc(lost[:len(lost)-1], func(p wire.Point) bool { return p.Name == last.Name }) {
		text += " (changes of one file are lost together, so one of them may be harmless)"
	}
	return text, false
}

// whyUnsynced returns the clause on a change that a power cut loses at some time. It accounts for any fsync of the
// file in between, because the reader sees that call in the code.
func whyUnsynced(change wire.Point, trail []wire.Point, cut time.Duration) string {
	file := cmp.Or(change.To, change.Name)
	toSync := file
	if slices.Contains([]string{"create", "rename", "unlink"}, change.Kind) {
		toSync = path.Dir(file)
	}
	clause := "which nothing has synced"
	for _, p := range trail {
		follows := p.Machine == change.Machine && change.At <= p.At && p.At <= cut
		switch {
		case !follows || !strings.HasSuffix(p.Kind, "sync"):
		case p.Err != "" && p.Name == toSync:
			return "which a failed fsync has left unsynced"
		case p.Name == file && file != toSync:
			clause = "whose directory is not synced"
		}
	}
	return clause
}

// functionsOf returns those of some places, each once.
func functionsOf(places []experiment.Place) (functions []string) {
	for _, p := range places {
		functions = ordered.Add(functions, p.Function())
	}
	return functions
}

// syncAfter returns the call by which the goroutine of a change syncs it, in a run without the power cut. It
// reports false if the goroutine first does anything else than to write.
func syncAfter(trail []wire.Point, change wire.Point) (wire.Point, bool) {
	for _, p := range trail {
		if p.Machine != change.Machine || p.Goroutine != change.Goroutine || p.Number <= change.Number || p.Kind == "write" {
			continue
		}
		return p, p.IsSync() && (p.Kind == "sync" || p.Name == change.Name || change.Kind != "write" && p.Name == path.Dir(change.Name))
	}
	return wire.Point{}, false
}

func onAny(marks []wire.Point, machine string) bool {
	return slices.ContainsFunc(marks, func(mark wire.Point) bool { return mark.Machine == machine })
}

// unsynced returns the changes that a power cut may lose, the latest first. It leaves out the writes to a
// file that is synced later.
func unsynced(changes []wire.Point) (left []wire.Point) {
	type file struct{ machine, name string }
	synced := map[file]bool{}
	for _, p := range slices.Backward(changes) {
		switch f := (file{p.Machine, p.Name}); {
		case p.IsSync():
			synced[f] = true
		case p.Kind == "rename":
			synced[f], synced[file{p.Machine, p.To}] = synced[file{p.Machine, p.To}], false
			left = append(left, p)
		case p.Kind != "write" || !synced[f]:
			left = append(left, p)
		}
	}
	return left
}

// reliesOn returns the rename or removal that the goroutine of a lost write makes next. The write should have
// been durable by then.
func reliesOn(changes []wire.Point, lost wire.Point) (wire.Point, bool) {
	for _, p := range changes {
		if p.Machine == lost.Machine && p.Goroutine == lost.Goroutine && p.Number > lost.Number && (p.Kind == "rename" || p.Kind == "unlink") {
			return p, lost.Kind == "write"
		}
	}
	return wire.Point{}, false
}

// culprits returns one call of each stack that has to meet a fault, in order of time, and the run in which only
// those do. It prefers the first of the candidates. It returns nil if the run fails although all are spared.
func (q *inquiry) culprits(step int, spared experiment.Variant, candidates []wire.Point) ([]wire.Point, experiment.Variant) {
	seen := map[uint32]bool{}
	candidates = slices.DeleteFunc(slices.Clone(candidates), func(p wire.Point) bool {
		repeated := seen[p.Hash]
		seen[p.Hash] = true
		return repeated || len(seen) > wire.MaxExceptions
	})
	if len(candidates) == 0 || q.FailsOnce(spared) {
		return nil, spared
	}
	only := func(points []wire.Point) experiment.Variant {
		v := spared
		for _, p := range points {
			v.Except = append(v.Except, p.Hash)
		}
		slices.Sort(v.Except)
		return v
	}
	p, _ := q.probeOf(step)
	fails := func(points []wire.Point) bool { return p.fails(only(points)) }
	if fails(nil) || !fails(candidates) {
		return nil, spared
	}
	needed := fewest(candidates, mostCulprits, fails)
	slices.SortFunc(needed, func(a, b wire.Point) int { return int(a.At - b.At) })
	return needed, only(needed)
}

// fewest returns a minimal subset of some candidates that fails, or nil if that would have more than most.
// All candidates fail together. Each round bisects for the last one that the subset needs.
func fewest[T any](candidates []T, most int, fails func([]T) bool) (needed []T) {
	for len(needed) < most {
		n, _ := lab.Edge(0, len(candidates), func(n int) bool { return !fails(slices.Concat(needed, candidates[:n])) })
		needed, candidates = append(needed, candidates[n]), candidates[:n]
		if len(candidates) == 0 || fails(needed) {
			return needed
		}
	}
	return nil
}
