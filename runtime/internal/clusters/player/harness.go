//go:build go1.27

package player

import (
	"math/rand"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A Harness is the process of machine 0: it starts the machines, injects the faults, works
// as their clients, and checks. One of its goroutines runs at a time, so they need no locks.
type Harness struct {
	*spec.Spec
	plan
	states
	requests
	outages
	permits
	hangs
	views
	readiness
	extension
	following
	head     *abi.Head
	block    *control.Block
	script   *compiled.Script
	shared   *abi.Plan
	reporter *reporter
	auditor  *auditor // nil until an obligation is reported

	lives   [1 + spec.MaxMachines]life
	changed chan struct{} // closed when what a goroutine may wait for has changed
	end     time.Duration // of the faults

	overslept time.Duration // what the back-off of attempts has added to the time to recover
	watchdog  *time.Timer   // calls stuck; set when the last step has acted

	checking    sync.Mutex      // a check may wait, though it should not
	operating   []time.Duration // by client: since when it is in its operation, or 0
	doing       string          // the check in hand
	returned    bool            // some client has done something
	readyWaived bool            // clients no longer wait for machines to be ready
}

// Run plays the script, and makes the checks. It ends the process.
func (h *Harness) Run() {
	h.bootAll()
	go h.listen()
	if len(h.Setup) > 0 {
		go h.setUp()
	}
	h.beginPermits()
	h.operating = make([]time.Duration, len(h.Clients))
	for i := range h.Clients {
		go h.work(i, h.script.NearSteps && h.isPaced(i))
	}
	h.end = h.play()
	h.closeOutages(h.end)
	h.watchdog = time.AfterFunc(h.untilStuck(), h.stuck)
	sleepUntil(h.end - lead)
	h.delayEnd()
	h.healAll()
	h.measure()
	sleepUntil(h.end)
	h.checkCost("")
	h.block.Status.Healed = true
	h.endPermits()
	if h.lingersUntil() > Now() {
		h.watchdog.Stop()
		h.outwait()
		h.watchdog.Reset(h.untilStuck())
	}
	h.enter(control.Recovering)
	lifecycle(control.FaultsOver)
	h.recover()
	if h.auditor != nil {
		h.watchdog.Stop()
		h.awaitObligations()
	}
	h.checkStarts()
	h.settlePassages(h.failNever)
	os.Exit(0)
}

// untilStuck returns the time from now after which a run that has not ended is stuck.
func (h *Harness) untilStuck() time.Duration {
	return h.Deadline() - Now() + h.recovery() + checkTimeout
}

// New joins the run that the executor has prepared, as machine 0.
func New(c *spec.Spec) *Harness {
	shared, err := share(nil)
	must(err)
	h := &Harness{Spec: c, names: c.Roster(), shared: shared, head: control.HeadOf(shared), changed: make(chan struct{})}
	h.block = control.BlockOf(h.head)
	h.script = &h.block.Script
	first := &abi.Plan{Machines: uint64(len(c.Machines)), Watch: h.script.Watch, Examines: h.examines()}
	for k, name := range h.names {
		copy(first.Names[k][:], name)
	}
	_, err = share(first)
	must(err)
	h.reporter = observe(c.OneProcess)
	passages.harness = h
	c.Run = ofWorkloads{h, &h.block.Status.Tally}
	return h
}

// ofWorkloads is the spec.Run of a harness.
type ofWorkloads struct {
	*Harness
	*control.Tally
}

// Tolerate is part of spec.Run.
func (w ofWorkloads) Tolerate(what string) { w.Harness.Tolerate(what) }

// Tolerate counts something that would fail the run, or a check that is left out.
func (h *Harness) Tolerate(what string) { h.block.Status.Tally.Tolerate(what) }

// Sticky is part of spec.Run.
func (h *Harness) Sticky() bool { return h.script.Sticky }

// Traffic is part of spec.Run.
func (h *Harness) Traffic() (now, asked, answered time.Duration) {
	return Now(), time.Duration(h.block.Credit.LastAsked), time.Duration(h.block.Credit.LastAnswered)
}

// recover makes the checks that hold after the faults.
func (h *Harness) recover() {
	time.Sleep(time.Second) // what goes wrong while they recover is noticed, too
	h.checkReady()
	if lost := h.lost(); lost != 0 && !h.setsUpInTime() { // the set-up may need every machine
		h.bringBack(lost)
	}
	h.awaitRequests()
	for len(h.Clients) > 0 && !h.returned {
		h.poll(time.Second) // until the harness is stuck
	}
	if lost := h.lost(); lost != 0 {
		for _, check := range h.WithoutOne {
			h.await(check)
		}
		h.bringBack(lost)
	}
	h.compareWithStep()
	for _, check := range h.Finally {
		h.await(check)
	}
	h.awaitRewrites()
	h.check(h.Always)
	h.block.Status.AlwaysAt = Now()
	if h.withholds() {
		h.endWithheld()
	}
	h.checkHangs()
	h.compareViews()
	h.block.Status.ViewedAt = Now()
}

// bringBack starts the machines that were down for ever, and begins the recovery again.
func (h *Harness) bringBack(lost spec.Set) {
	h.release(lost, Now())
	h.end = Now()
	h.checkReady()
}

// notify wakes all who are in awaitChange.
func (h *Harness) notify() {
	close(h.changed)
	h.changed = make(chan struct{})
}

// awaitChange waits for the next notify, or until some time.
func (h *Harness) awaitChange(until time.Duration) {
	changed, timer := h.changed, time.NewTimer(until-Now())
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	}
}

// Deadline returns when the time to recover is over.
func (h *Harness) Deadline() time.Duration {
	return max(h.end+h.recovery(), h.extendedTo) + h.overslept
}

// await makes a check until it holds, or until the cluster had all the time that it has
// to recover.
func (h *Harness) await(c spec.Check) {
	began := Now() // of the attempt
	defer h.refundIfKnown(h.block.Status.Passed.Checks, h.Deadline()-began)
	var b backoff
	for {
		h.doing = c.Name
		h.countCheck(control.RecordChecking, c.Name)
		h.block.Status.Readings.Begin(c.Name, &h.block.Credit, began)
		err := c.Holds()
		h.block.Status.Readings.End(c.Name, &h.block.Credit)
		h.countCheck(control.RecordChecked, c.Name)
		h.doing = ""
		if err == nil {
			h.makeUp(&b)
			return
		}
		failed := Now()
		if failed >= h.Deadline() && !b.owesLastTry(h.Deadline()) {
			b.explain(c.Name)
			if !h.withholds() { // the check may rely on the crash
				Fail(h.Spec, c.Name, "", err.Error(), err)
			}
			return
		}
		h.checkCost(c.Name)
		h.measure()
		began = failed + h.pauseAfter(&b, h.retryAfter())
	}
}

// poll is the pause of a loop that waits for something in the recovery.
func (h *Harness) poll(pause time.Duration) {
	h.checkCost("")
	h.measure()
	time.Sleep(pause)
}

func sleepUntil(at time.Duration) { time.Sleep(at - Now()) }

// work is the client with some index.
func (h *Harness) work(client int, needsPermits bool) {
	do := h.Clients[client]
	h.awaitSetup()
	for first := true; first || !h.block.Status.Healed && !h.quiet; first = false {
		h.operating[client] = Now()
		if h.block.Credit.LastAnswered != 0 {
			h.noteServed(h.operating[client])
		}
		do()
		h.operating[client], h.returned = 0, true
		h.check(h.Always)
		h.checkCost("")
		time.Sleep(time.Duration(rand.Int63n(int64(2 * h.script.Think))))
		if needsPermits {
			h.awaitPermit()
		} else {
			h.backOff()
		}
		h.keepQuiet()
	}
}

// check ends the run if something does not hold.
func (h *Harness) check(list []spec.Check) {
	h.checking.Lock()
	defer h.checking.Unlock()
	for _, c := range list {
		h.doing = c.Name
		if err := c.Holds(); err != nil {
			Fail(h.Spec, c.Name, "", err.Error(), err)
		}
		h.doing = ""
	}
}

// listen receives what machines say, which states they visit, and that they have ended.
func (h *Harness) listen() {
	for m := new(mail); ; {
		text, err := receive(m)
		must(err)
		switch from, at := int(m.From), time.Duration(m.At); m.Kind {
		case abi.MailGone:
			h.crashed(from, at-abi.MinLatency, strings.HasPrefix(text, "power "))
			h.ended(from, at, text)
			h.dropObligations(from, at-abi.MinLatency)
		case abi.MailVisit:
			if at -= abi.MinLatency; !h.passed(from, at, text) && !h.obliged(from, at, text) {
				h.visited(from, at, parseVisit(text))
			}
		case abi.MailExamined:
			h.examined(from, at-abi.MinLatency, text)
		case abi.MailLine:
			h.sawLine(from, at, text)
		default:
			h.received(from, at, text)
		}
	}
}

// Say sends a message on a topic to the harness.
func Say(topic, text string) { send(topic + "\x00" + text) }

func (h *Harness) received(from int, at time.Duration, message string) {
	i := strings.IndexByte(message, 0)
	topic, text, name := message[:i], message[i+1:], h.names[from]
	h.Hear(topic, name, at, text)
	record(abi.Record{Kind: abi.RecordSaid}, name, name+" says "+topic+": "+text)
	h.check(h.Always)
}
