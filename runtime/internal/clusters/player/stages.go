//go:build go1.27

package player

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// suspicions reports the events of the world (passages.go), and makes visits of what its judge matches.
type suspicions struct {
	*runContext
	health   *health
	machines *machines
	plan     *plan
	triggers *triggers
}

// A judge matches the passages of all machines with the suspicions. The harness makes visits of what comes of that: of
// each stage that a run passes, of its near misses, and of the records of its max or min.
type judge struct {
	suspicions []*probe.Suspicion
	passes     [][probe.MaxStages]int // how often the run has passed each stage
	violated   map[string]bool        // the checks that have failed as known
	passed     []passedStage          // for a timeline with annotations
	metRelease bool                   // a stage was passed while a machine had a version without annotations
	moment     int32

	matching bool               // it is in probe.Run.Match
	stages   []string           // that the latest passage has passed
	records  []probe.NamedVisit // that it has set
}

// A passedStage is a passage that has taken an attempt further.
type passedStage struct {
	probe.Passage
	suspicion      *probe.Suspicion
	stage, machine int
	at             time.Duration
}

func (l *passageLog) ownJudge() *judge {
	if l.judge == nil {
		all := probe.Run{}.Suspicions()
		l.judge = &judge{suspicions: all, passes: make([][probe.MaxStages]int, len(all)), violated: map[string]bool{}}
	}
	return l.judge
}

// passed takes the report of a machine if it is about a passage, and says whether it was.
func (su *suspicions) passed(from int, at time.Duration, message string) bool {
	var r passageReport
	if copy(control.BytesOf(&r), message); r.Call != passageCall {
		return false
	}
	if from == 0 {
		if len(passages.own) == 0 { // settlePassages has taken it
			return true
		}
		r, passages.own = passages.own[0], passages.own[1:]
	}
	passages.ownJudge().moment++
	for _, m := range r.on.Numbers() {
		su.pass(m, at, &r)
	}
	return true
}

// crashed matches the end of a process.
func (su *suspicions) crashed(m int, at time.Duration, lostPower bool) {
	if !(probe.Run{}).Awaits(probe.PlaceCrash) && !(probe.Run{}).Awaits(probe.PlacePowerCut) {
		return
	}
	su.matchMisses(at)
	passages.ownJudge().moment++
	if lostPower {
		su.pass(m, at, &passageReport{passage: probe.Passage{Place: probe.PlacePowerCut}})
	}
	su.pass(m, at, &passageReport{passage: probe.Passage{Place: probe.PlaceCrash}})
}

// pass matches a passage of a machine, and makes its visits. It answers the machine if that stands still.
func (su *suspicions) pass(m int, at time.Duration, r *passageReport) {
	violation := su.match(m, at, r.passage)
	j, fires := passages.judge, false
	for _, name := range j.stages {
		v, moment := abi.Visit{Name: monitor.Key(name)}, su.reporter.moment(m)
		moment.Request = r.request
		su.block.Monitor.See(&v, &probe.NamedVisit{Name: name}, moment)
		if su.triggers.waiting != nil && matches(&su.shared.Trigger, &v) {
			fires = true
			su.block.Status.OnClients = su.block.Status.OnClients || m == 0 && !spec.Set(su.shared.Trigger.Machines).Has(0)
		}
	}
	su.failNever(m, violation)
	for _, seen := range j.records {
		su.triggers.visitFor(m, at, seen)
	}
	if fires || r.Stops {
		su.triggers.respond(m, &visitReport{Visit: r.Visit}, fires)
	}
}

// match takes the attempts further that wait for a passage, in no simulated time.
func (su *suspicions) match(m int, at time.Duration, p probe.Passage) (violation *probe.Violation) {
	defer probe.Hide()()
	j := passages.ownJudge()
	p.Node, p.Moment = probe.TextValue(su.names[m]), j.moment
	j.stages, j.records = nil, nil
	aside(func() {
		j.matching = true
		violation = probe.Run{}.Match(&p, func(a probe.Advance) { su.advanced(m, at, &p, a) })
		j.matching = false
	})
	return violation
}

// advanced notes the progress of a suspicion.
func (su *suspicions) advanced(m int, at time.Duration, p *probe.Passage, a probe.Advance) {
	j := passages.judge
	s := j.suspicions[a.Suspicion]
	if a.Distance > 0 {
		near := probe.NamedVisit{Name: compiled.NearName(s, a.Stage), Value: strconv.FormatUint(a.Distance, 10), Holds: true, Rank: math.MaxUint32 - a.Distance}
		j.records = append(j.records, near)
		return
	}
	name, passes := compiled.StageName(s, a.Stage), &j.passes[a.Suspicion][a.Stage]
	j.stages = append(j.stages, name)
	*passes++
	j.metRelease = j.metRelease || su.machines.runsRelease()
	if j.metRelease && slices.ContainsFunc(s.Stages[a.Stage].Unless, func(end probe.Stage) bool { return end.Place >= 0 }) {
		cannotDecide("seq " + s.Name + ": a machine has run a release, which does not report the annotation after ! (leave out the versions with @)")
	}
	if su.script.Watch.Annotations {
		j.passed = append(j.passed, passedStage{*p, s, a.Stage, m, at})
	}
	switch {
	case !su.script.Watch.Census || m == 0:
	case *passes <= censusCap:
		record(abi.Record{Kind: abi.RecordVisited, Machine: uint8(m), At: int64(at)}, name, "")
	case *passes == censusCap+1:
		record(abi.Record{Kind: abi.RecordCapped, Machine: uint8(m), At: int64(at)}, name, "")
	}
}

// takes keeps a visit that the matcher itself makes, and reports whether it has. Such a record belongs to the machine of
// the passage, and not to that of the harness. The judge may be nil.
func (j *judge) takes(seen probe.NamedVisit) bool {
	if j == nil || !j.matching {
		return false
	}
	j.records = append(j.records, seen)
	return true
}

// failNever fails the run for a suspicion that must never be complete. The violation may be nil.
func (su *suspicions) failNever(m int, v *probe.Violation) {
	if v != nil && !passages.judge.violated[v.Oracle] { // a known one in a loop would fill the timeline
		passages.judge.violated[v.Oracle] = true
		su.fail(v.Oracle, "on "+su.names[m]+inParentheses(v.Pos)+v.Detail)
	}
}

// matchMisses counts the misses that are yet to be reported.
func (su *suspicions) matchMisses(at time.Duration) {
	for m, miss := range passages.misses().Take {
		passages.ownJudge().moment++
		su.match(m, at, miss)
	}
}

// settlePassages matches at the end of a run what has not arrived: a client may have passed a stage just before its check
// fails. What servers have sent is still on its way only if no client can know of it. The argument is called with
// the result of each match.
func (su *suspicions) settlePassages(never func(m int, v *probe.Violation)) {
	for len(passages.own) > 0 {
		r := passages.own[0]
		passages.own = passages.own[1:]
		passages.ownJudge().moment++
		for _, m := range r.on.Numbers() {
			never(m, su.match(m, Now(), r.passage))
		}
	}
	su.matchMisses(Now())
}

// endPassages is called when a process ends. That of the harness has its verdict by then.
func endPassages() {
	su := passages.suspicions
	if su == nil {
		return
	}
	su.settlePassages(func(int, *probe.Violation) {})
	if passages.judge != nil && su.script.Watch.Annotations {
		aside(su.markStages)
	}
}

// markStages adds the stages of some attempts to the lanes of their machines. Only the end of a run shows which attempts
// have got furthest.
func (su *suspicions) markStages() {
	passed := passages.judge.passed
	for _, a := range narrate.Attempts(su.awaitedSuspicion()) {
		for stage, moment := range a.Moments {
			isMarked := func(s passedStage) bool { return s.suspicion == a.Suspicion && s.stage == stage && s.Moment == moment }
			s := &passed[slices.IndexFunc(passed, isMarked)]
			record(abi.Record{Kind: abi.RecordAnnotation, Machine: uint8(s.machine), At: int64(s.at)}, wire.StagePassed, a.Mark(stage, &s.Passage))
		}
	}
}

// awaitedSuspicion returns the name of the first one for whose stage a step waits, or "".
func (su *suspicions) awaitedSuspicion() string {
	for i := range su.script.Length {
		for _, s := range passages.judge.suspicions {
			for stage := range s.Stages {
				if su.script.Steps[i].Trigger.Name == monitor.Key(compiled.StageName(s, stage)) {
					return s.Name
				}
			}
		}
	}
	return ""
}
