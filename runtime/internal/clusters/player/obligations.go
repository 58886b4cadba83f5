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
func (h *Harness) obliged(m int, at time.Duration, message string) bool {
	var r obligationReport
	pos := message[copy(control.BytesOf(&r), message):]
	if r.Call != obligationCall {
		return false
	}
	if h.auditor == nil {
		h.auditor = h.newAuditor()
	}
	x, k := h.auditor, obligationKey{r.id, r.By}
	if at >= x.due {
		h.reviewObligations(at)
	}
	if r.event != timeIsUp && int(r.id) >= len(x.annotations) {
		cannotDecide("eventually: only a machine has declared the annotation, so it is not checked (call probe.DeclareEventually in the initializer of a package variable)")
		return true
	}
	switch r.event {
	case opens:
		end := len(message) - len(pos)
		key := strings.TrimRight(message[end-len(r.key):end], "\x00")
		h.openObligation(obligation{obligationKey: k, Annotation: &x.annotations[r.id], machine: m, opened: at, site: pos, key: key})
	case fulfills:
		x.fulfill(k, m, at, h.condition)
	case waivesKey, waivesAll:
		x.drop(at, func(o *obligation) bool {
			return o.machine == m && o.id == k.id && (r.event == waivesAll || o.by == k.by)
		})
	}
	return true
}

func (h *Harness) newAuditor() *auditor {
	x := &auditor{annotations: probe.Annotations(), due: compiled.Forever}
	x.keys, x.ended = map[obligationKey]keyState{}, h.obligationEnded
	var files []string
	for i := range h.Machines {
		file := h.Machines[i].File
		if !slices.Contains(files, file) {
			files, x.programs = append(files, file), append(x.programs, 0)
		}
		x.programs[slices.Index(files, file)] |= spec.Only(1 + i)
	}
	x.timer = time.AfterFunc(compiled.Open, func() { new(obligationReport).send("") })
	return x
}

func (h *Harness) openObligation(o obligation) {
	c := h.condition()
	if added := h.auditor.oblige(o, c); added != nil {
		h.traceObligation(added, o.machine, o.opened, func() string { return "opened" })
		h.reviewBy(c.due(added, o.opened))
		h.watchFaults()
	}
}

// condition returns the present one.
func (h *Harness) condition() condition {
	for _, servers := range h.auditor.programs {
		if members, since := h.Majority(servers); members != 0 {
			return condition{members: members | h.names.Servers()&^servers | spec.Clients, since: since}
		}
	}
	return condition{spared: h.spared(h.upServers(), Now())}
}

// reviewObligations judges those that are open, and sets the timer for the next time.
func (h *Harness) reviewObligations(at time.Duration) {
	x, c := h.auditor, h.condition()
	if h.runsRelease() {
		x.drop(at, func(*obligation) bool { return true })
	}
	x.review(at, c)
	due := time.Duration(compiled.Forever)
	for i := range x.open {
		due = min(due, c.due(&x.open[i], at))
	}
	x.due = compiled.Forever
	h.reviewBy(due)
	h.watchFaults()
}

// reviewBy makes sure of a review at some time, or before.
func (h *Harness) reviewBy(at time.Duration) {
	if x := h.auditor; at < x.due {
		x.due = at
		x.timer.Reset(at - Now())
	}
}

// settling is how long after a fault its effect is known, such as the end of a process.
const settling = 5 * abi.MinLatency * time.Nanosecond

// watchFaults makes sure of a review when the next fault has begun or ended, if an obligation is open.
func (h *Harness) watchFaults() {
	if h.auditor == nil || len(h.auditor.open) == 0 {
		return
	}
	now := Now()
	for i := range h.faults {
		f := &h.faults[i]
		for _, at := range [...]time.Duration{f.At, f.Over()} {
			if f.Kind != abi.Reseed && at < compiled.Open && at+settling > now {
				h.reviewBy(at + settling)
			}
		}
	}
}

// runsRelease reports whether a machine that has annotations in some version runs a release, or did so last. Those are
// not instrumented.
func (h *Harness) runsRelease() bool {
	for i := range h.Machines {
		var annotated, release bool
		for _, version := range h.Machines[i].Versions {
			if !strings.Contains(version, "@") {
				annotated = true
			} else if h.lives[1+i].program.File == spec.ProgramFile(version) {
				release = true
			}
		}
		if annotated && release {
			return true
		}
	}
	return false
}

// dropObligations is called when the process of a machine has ended.
func (h *Harness) dropObligations(m int, at time.Duration) {
	if h.auditor != nil {
		h.auditor.deaths[m]++
		h.auditor.drop(at, func(o *obligation) bool { return o.machine == m && o.Survives != probe.SurvivesCrash })
		h.reviewObligations(at)
	}
}

func (h *Harness) obligationEnded(o *obligation, end outcome) {
	h.traceObligation(o, end.machine, end.at, func() string {
		if end.how == probe.Met {
			return fmt.Sprintf("met after %v", rounded(end.at-o.opened))
		}
		return end.how.String()
	})
	if nearMiss, ok := (probe.Run{}).Ended(o.id, end.how, end.took); ok {
		h.visitFor(end.machine, end.at, nearMiss)
	}
	if end.how == probe.Late {
		h.fail(o.check(), fmt.Sprintf("%s; not fulfilled%s within %v: from %v to %v, %s stayed up and connected",
			h.origin(o), inParentheses(o.Consequents), o.Within, rounded(end.at-end.took), rounded(end.at), h.names.List(h.condition().members&^spec.Clients)))
	}
}

// check returns the name by which the failures of an obligation are grouped.
func (o *obligation) check() string { return string(o.Verb) + " " + o.Name }

// origin says where and when an obligation was opened.
func (h *Harness) origin(o *obligation) string {
	text := fmt.Sprintf("opened on %s at %v%s", h.names[o.machine], rounded(o.opened), inParentheses(o.site))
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
func (h *Harness) traceObligation(o *obligation, m int, at time.Duration, what func() string) {
	if !h.script.Watch.Annotations {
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
func (h *Harness) awaitObligations() {
	done := Now()
	time.Sleep(lead) // for the reports that are on their way
	for x := h.auditor; len(x.open) > 0 && x.open[0].opened <= done; h.poll(retryPause) {
		if o := &x.open[0]; Now() > done+h.recovery()+o.Within {
			why := fmt.Sprintf("%s; no majority has lasted for %v since (keep the servers from exiting, or shorten the time)", h.origin(o), o.Within)
			lifecycle(o.check() + ": not decided: " + why)
			h.block.Status.Tally.CannotDecide(o.check() + ": " + why)
			return
		}
		h.block.Status.Progress++
	}
}

func rounded(d time.Duration) time.Duration { return d.Round(time.Microsecond) }

func inParentheses(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}
