//go:build go1.27

package player

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// obligations connects the auditor to the run.
type obligations struct {
	auditor *auditor // nil until an obligation is reported

	*runContext
	health   *health
	machines *machines
	outages  *outages
	plan     *plan
	recovery *recovery
	triggers *triggers
}

// An auditor checks the annotations of the verb eventually. All machines report to it, and none
// waits for an answer. It exists from the first report on, so other runs make no call for it.
//
// Only the goroutine that listens changes the ledger. The timer sends a report too, which therefore
// cannot overtake a consequent.
type auditor struct {
	ledger
	annotations []probe.Annotation
	programs    []spec.Set // the servers, by their program
	timer       *time.Timer
	due         time.Duration // of the next review
}

// An obligationReport is an probe.Obligation as the harness gets it. The position follows.
type obligationReport struct {
	abi.Visit // Call is obligationCall
	id        probe.ID
	event     obligationEvent
	key       [len(probe.Obligation{}.Key)]byte
}

// obligationCall tells such a report from that of a visit.
const obligationCall = ^uint32(0)

type obligationEvent uint32

const (
	timeIsUp obligationEvent = iota
	opens
	fulfills
	waivesKey
	waivesAll
)

// reportObligation is probe.World.Monitor in each process of a run.
func reportObligation(o probe.Obligation) {
	r := obligationReport{By: o.By, id: o.ID, key: o.Key}
	switch {
	case o.Verb == probe.VerbEventually:
		r.event = opens
	case o.Verb == probe.VerbFulfill:
		r.event = fulfills
	case o.AnyKey:
		r.event = waivesAll
	default:
		r.event = waivesKey
	}
	if m, _ := Machine(); m >= 0 {
		r.send(o.Pos)
	}
}

func (r *obligationReport) send(pos string) {
	var room [320]byte
	r.Call = obligationCall
	report(append(append(room[:0], control.BytesOf(r)...), pos...))
}

// obliged takes the report of a machine if it is about an obligation, and says whether it was.
func (ob *obligations) obliged(m int, at time.Duration, message string) bool {
	var r obligationReport
	pos := message[copy(control.BytesOf(&r), message):]
	if r.Call != obligationCall {
		return false
	}
	if ob.auditor == nil {
		ob.auditor = ob.newAuditor()
	}
	x, k := ob.auditor, obligationKey{r.id, r.By}
	if at >= x.due {
		ob.reviewObligations(at)
	}
	if r.event != timeIsUp && int(r.id) >= len(x.annotations) {
		cannotDecide("eventually: only a machine has declared the annotation, so it is not checked (call probe.DeclareEventually in the initializer of a package variable)")
		return true
	}
	switch r.event {
	case opens:
		end := len(message) - len(pos)
		key := strings.TrimRight(message[end-len(r.key):end], "\x00")
		ob.openObligation(obligation{obligationKey: k, Annotation: &x.annotations[r.id], machine: m, opened: at, site: pos, key: key})
	case fulfills:
		x.fulfill(k, m, at, ob.condition)
	case waivesKey, waivesAll:
		x.drop(at, func(o *obligation) bool {
			return o.machine == m && o.id == k.id && (r.event == waivesAll || o.by == k.by)
		})
	}
	return true
}

func (ob *obligations) newAuditor() *auditor {
	x := &auditor{annotations: probe.Annotations(), due: compiled.Forever}
	x.keys, x.ended = map[obligationKey]keyState{}, ob.obligationEnded
	var files []string
	for i := range ob.Machines {
		file := ob.Machines[i].File
		if !slices.Contains(files, file) {
			files, x.programs = append(files, file), append(x.programs, 0)
		}
		x.programs[slices.Index(files, file)] |= spec.Only(1 + i)
	}
	x.timer = time.AfterFunc(compiled.Open, func() { new(obligationReport).send("") })
	return x
}

func (ob *obligations) openObligation(o obligation) {
	c := ob.condition()
	if added := ob.auditor.oblige(o, c); added != nil {
		ob.traceObligation(added, o.machine, o.opened, func() string { return "opened" })
		ob.reviewBy(c.due(added, o.opened))
		ob.watchFaults()
	}
}

// condition returns the present one.
func (ob *obligations) condition() condition {
	for _, servers := range ob.auditor.programs {
		if members, since := ob.health.Majority(servers); members != 0 {
			return condition{members: members | ob.names.Servers()&^servers | spec.Clients, since: since}
		}
	}
	return condition{spared: ob.plan.spared(ob.health.upServers(), Now())}
}

// reviewObligations judges those that are open, and sets the timer for the next time.
func (ob *obligations) reviewObligations(at time.Duration) {
	x, c := ob.auditor, ob.condition()
	if ob.machines.runsRelease() {
		x.drop(at, func(*obligation) bool { return true })
	}
	x.review(at, c)
	due := time.Duration(compiled.Forever)
	for i := range x.open {
		due = min(due, c.due(&x.open[i], at))
	}
	x.due = compiled.Forever
	ob.reviewBy(due)
	ob.watchFaults()
}

// reviewBy makes sure of a review at some time, or before.
func (ob *obligations) reviewBy(at time.Duration) {
	if x := ob.auditor; at < x.due {
		x.due = at
		x.timer.Reset(at - Now())
	}
}

// settling is how long after a fault its effect is known, such as the end of a process.
const settling = 5 * abi.MinLatency * time.Nanosecond

// watchFaults makes sure of a review when the next fault has begun or ended, if an obligation is open.
func (ob *obligations) watchFaults() {
	if ob.auditor == nil || len(ob.auditor.open) == 0 {
		return
	}
	now := Now()
	for i := range ob.plan.faults {
		f := &ob.plan.faults[i]
		for _, at := range [...]time.Duration{f.At, f.Over()} {
			if f.Kind != abi.Reseed && at < compiled.Open && at+settling > now {
				ob.reviewBy(at + settling)
			}
		}
	}
}

// dropObligations is called when the process of a machine has ended.
func (ob *obligations) dropObligations(m int, at time.Duration) {
	if ob.auditor != nil {
		ob.auditor.deaths[m]++
		ob.auditor.drop(at, func(o *obligation) bool { return o.machine == m && o.Survives != probe.SurvivesCrash })
		ob.reviewObligations(at)
	}
}

func (ob *obligations) obligationEnded(o *obligation, end outcome) {
	ob.traceObligation(o, end.machine, end.at, func() string {
		if end.how == probe.Met {
			return fmt.Sprintf("met after %v", rounded(end.at-o.opened))
		}
		return end.how.String()
	})
	if nearMiss, ok := (probe.Run{}).Ended(o.id, end.how, end.took); ok {
		ob.triggers.visitFor(end.machine, end.at, nearMiss)
	}
	if end.how == probe.Late {
		ob.fail(o.check(), fmt.Sprintf("%s; not fulfilled%s within %v: from %v to %v, %s stayed up and connected",
			ob.origin(o), inParentheses(o.Consequents), o.Within, rounded(end.at-end.took), rounded(end.at), ob.names.List(ob.condition().members&^spec.Clients)))
	}
}

// check returns the name by which the failures of an obligation are grouped.
func (o *obligation) check() string { return string(o.Verb) + " " + o.Name }

// origin says where and when an obligation was opened.
func (ob *obligations) origin(o *obligation) string {
	text := fmt.Sprintf("opened on %s at %v%s", ob.names[o.machine], rounded(o.opened), inParentheses(o.site))
	if o.key != "" {
		text += ", by " + o.keyText()
	}
	return text
}

func (o *obligation) keyText() string {
	if strconv.CanBackquote(o.key) {
		return o.key
	}
	return strconv.Quote(o.key)
}

// traceObligation adds to the lane of a machine, if the timeline has annotations.
func (ob *obligations) traceObligation(o *obligation, m int, at time.Duration, what func() string) {
	if !ob.script.Watch.Annotations {
		return
	}
	aside(func() {
		line := "    ijon " + o.check()
		if o.key != "" {
			line += " [" + o.keyText() + "]"
		}
		record(abi.Record{Kind: abi.RecordAnnotation, Machine: uint8(m), At: int64(at)}, "", line+": "+what())
	})
}

// awaitObligations waits for those that are open when the checks are done, but not for later ones.
// They may need the whole time of the recovery to have a majority.
func (ob *obligations) awaitObligations() {
	done := Now()
	time.Sleep(lead) // for the reports that are on their way
	for x := ob.auditor; len(x.open) > 0 && x.open[0].opened <= done; ob.recovery.poll(retryPause) {
		if o := &x.open[0]; Now() > done+ob.outages.recovery()+o.Within {
			why := fmt.Sprintf("%s; no majority has lasted for %v since (keep the servers from exiting, or shorten the time)", ob.origin(o), o.Within)
			lifecycle(o.check() + ": not decided: " + why)
			ob.block.Status.Tally.CannotDecide(o.check() + ": " + why)
			return
		}
		ob.block.Status.Progress++
	}
}

func rounded(d time.Duration) time.Duration { return d.Round(time.Microsecond) }

func inParentheses(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}
