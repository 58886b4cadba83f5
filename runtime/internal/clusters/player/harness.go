//go:build go1.27

package player

import (
	"os"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A Harness is the process of machine 0: it starts the machines, injects the faults, works as their clients, and checks.
// It holds the parts that do so together. One of its goroutines runs at a time, so they need no locks.
type Harness struct {
	runContext
	plan plan

	machines  machines
	readiness readiness
	health    health

	stepper   stepper
	triggers  triggers
	following following
	outages   outages
	Operator  Operator

	clients  clients
	permits  permits
	requests requests

	recovery    recovery
	hangs       hangs
	views       views
	obligations obligations
	suspicions  suspicions
	meter       meter
}

// New joins the run that the executor has prepared, as machine 0.
func New(c *spec.Spec) *Harness {
	shared, err := share(nil)
	must(err)
	h := &Harness{Spec: c, names: c.Roster(), shared: shared, head: control.HeadOf(shared), changed: make(chan struct{})}
	h.block = control.BlockOf(h.head)
	h.script = &h.block.Script
	h.connect()
	first := &abi.Plan{Machines: uint64(len(c.Machines)), Watch: h.script.Watch, Examines: h.hangs.examines()}
	for k, name := range h.names {
		copy(first.Names[k][:], name)
	}
	_, err = share(first)
	must(err)
	h.reporter = observe(c.OneProcess)
	passages.suspicions = &h.suspicions
	c.Run = ofWorkloads{&h.block.Status.Tally, h}
	return h
}

// Run plays the script, and makes the checks. It ends the process.
//
// Each call of the simulator takes simulated time. So a change to the order of the calls changes every run, and saved
// scenarios may then no longer fail in the very run that was recorded.
func (h *Harness) Run() {
	h.begin()
	h.endFaults(h.stepper.play())
	h.judge()
	os.Exit(0)
}

// begin starts the machines, and the goroutines of the harness.
func (h *Harness) begin() {
	h.machines.bootAll()
	go h.listen()
	if len(h.Setup) > 0 {
		go h.requests.setUp()
	}
	h.permits.beginPermits() // the clients may wait for one at once
	h.clients.operating = make([]time.Duration, len(h.Clients))
	for i := range h.Clients {
		go h.clients.work(i, h.script.NearSteps && h.permits.isPaced(i))
	}
}

// endFaults is called after the last step. It returns when no fault is left, which is at the given time or later.
func (h *Harness) endFaults(end time.Duration) {
	r := &h.recovery
	r.end = end
	h.outages.closeOutages(end) // their lengths add to the deadline, from which the watchdog counts
	r.watchdog = time.AfterFunc(r.untilStuck(), r.stuck)

	// The machines have to learn of the heal a little ahead of its time, as of any fault.
	sleepUntil(end - lead)
	h.following.delayEnd() // this moves r.end if the cluster has started later than in the recorded run
	h.stepper.healAll()
	h.meter.measure() // the cost is known only after the next pause
	sleepUntil(r.end)
	h.meter.checkCost("")

	h.block.Status.Healed = true // the clients end after their present operation
	h.permits.endPermits()
	if h.health.lingersUntil() > Now() { // for example, a server still shuts down, which is no hang of the harness
		r.watchdog.Stop()
		r.outwait()
		r.watchdog.Reset(r.untilStuck())
	}
}

// judge makes the checks that come after the faults.
func (h *Harness) judge() {
	h.meter.enter(control.Recovering)
	lifecycle(control.FaultsOver)
	h.recovery.recover()
	if h.obligations.auditor != nil {
		h.recovery.watchdog.Stop() // each obligation has a time of its own
		h.obligations.awaitObligations()
	}
	h.recovery.checkStarts()
	h.suspicions.settlePassages(h.suspicions.failNever) // last, since any check may pass a stage
}

// listen receives what machines say, which states they visit, and that they have ended.
func (h *Harness) listen() {
	for m := new(mail); ; {
		text, err := receive(m)
		must(err)
		switch from, at := int(m.From), time.Duration(m.At); m.Kind {
		case abi.MailGone:
			h.suspicions.crashed(from, at-abi.MinLatency, strings.HasPrefix(text, "power "))
			h.machines.ended(from, at, text)
			h.obligations.dropObligations(from, at-abi.MinLatency)
		case abi.MailVisit:
			if at -= abi.MinLatency; !h.suspicions.passed(from, at, text) && !h.obligations.obliged(from, at, text) {
				h.triggers.visited(from, at, parseVisit(text))
			}
		case abi.MailExamined:
			h.hangs.examined(from, at-abi.MinLatency, text)
		case abi.MailLine:
			h.machines.sawLine(from, at, text)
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
	h.recovery.check(h.Always)
}
