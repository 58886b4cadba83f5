//go:build go1.27

package environment

import (
	"fmt"
	"reflect"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A World plays inputs on a harness, one after the other. It is a [sim.Harness].
type World struct {
	*Harness
	Scheduler *goroutines.Scheduler // nil for nodes without goroutines
	Tally     Tally                 // of the latest run
	Ledger    Ledger                // of the latest run
	Plan      *course.Plan          // if set, the timeline of the next run names the steps of this plan
	Sought    string                // a suspicion whose stages that timeline marks in any case, or ""
	States    *states.Table
	Files     []string       // the names of the files of records that any run has opened
	HasDirs   bool           // a node has asked for its directory in any run
	HasConns  bool           // a node has had a TCP connection in any run
	AsksMild  bool           // the harness has asked whether a run is mild
	Catalog   tamper.Catalog // the fields that the search has learned for its lies
	hasHungUp bool           // a node has called HangUp in any run
	listener  probe.Listener
	places

	senderUse     probe.SenderUse // of the functions that have got messages in any run
	TrustsRecords bool            // in any run, a start has returned without a sync of the records that it has found

	HasDecoded  bool  // c.Decode has read a message in any run
	DecodeError error // its latest error

	// Timers has the longest timer that a node has set in any run, by the number of bits in its duration.
	Timers [64]time.Duration

	// OnDraw, if set, is called when a guided run begins, and whenever the guide has changed c.Steps[from:].
	OnDraw func(c *course.Course, from int)

	// Searching is set during a search. A run that decides and answers nothing then fails a check of progress only
	// after an earlier run has been conclusive. Until then, the harness is more likely unfinished than the library
	// wrong.
	Searching  bool
	conclusive bool // at least one run has had an outcome

	// IsKnown, if set, reports whether the user has accepted a failure. A run goes on past those; see passed.go.
	IsKnown func(*run.Failure) bool
	Passed  []run.Failure // by the latest run, one of each key

	// LongestEvent is the CPU time after which a node that is still in a loop hangs. With 0 no node does.
	LongestEvent time.Duration
	hangs        hangs
	spins        spins
	watcher      watcher

	// Experiment is how the next runs differ from their course, and what they record; see experiment.go.
	Experiment wire.Experiment
	Trail      Trail // of the latest run
	history    history

	player *sim.Player
	copier deep.Copier
	kinds  messageKinds
	idle   []*coroutine

	heapBefore uint64 // the memory that the process needs without a run
	weighAt    uint64 // the value of copier.Large at which to measure the heap

	course   *course.Course // nil in a run of bytes
	guide    Guide          // or nil
	lastTask int            // see AbandonAfter
	watch    watch          // counts the visits for which triggers wait
	endings  []ending       // the scheduled ends of faults, the earliest first

	passages passages
	troubles []trouble
	liars    liars
	deeds    uint64 // counts what nodes send, write, sync and decide, and the changes of their states
	series   series
	mildness mildness
	health   health
	pace     course.Pace
	work     timesheet
	wereHeld course.Set // the nodes that may be in the middle of work; see isMidWork
	crashed  course.Set // the nodes for which a crash has been planned
	hasFiles bool       // a node has opened a file or asked for its directory
	inPoint  bool       // onPoint is looking up a place
	event    uint64     // counts the beginnings and ends of events

	spec     *Spec
	seed     uint64
	started  bool       // every node has had its first start
	away     course.Set // the nodes that stay cut off in the first phase of the recovery
	machines []machine
	running  *Process // the process whose code is running, or nil
	network  network
	log      decisionLog
	keys     map[key]statement // the values that nodes have passed to Agree
	proposed map[uint64]bool   // the hashes of the values that nodes have proposed
	flows    []*flow
	clients  clients
	recovery recovery
	upNodes  []any // a buffer that honestNodes reuses

	violation *sim.Violation
	Facts     wire.Facts // of the violation
	violated  *run.Panic // the annotation that has ended the run, or nil
	halted    bool       // a node was ended in the middle of its work
	mistake   error      // of the harness
	over      bool       // the run has a violation or a mistake, or has passed a limit
}

// New returns a world for a harness.
func New(h *Harness) *World {
	w := &World{Harness: h, machines: make([]machine, course.MaxNodes), keys: map[key]statement{}, places: newPlaces()}
	w.proposed = map[uint64]bool{}
	w.heapBefore = liveHeap()
	w.weighAt = weighEvery
	w.States = states.NewTable()
	w.listener = probe.Listener{Visit: w.onVisit, IsRepeat: w.isRepeat, Tuples: true, Serial: true}
	w.kinds = messageKinds{fields: map[reflect.Type]int{}, known: map[kindKey]string{}, w: w}
	if h.goroutines {
		w.Scheduler = new(goroutines.Scheduler)
	}
	w.player = sim.NewPlayer(h.Format, w)
	return w
}

// Run plays an input. The error is a mistake of the harness, and says nothing about the library.
func (w *World) Run(input []byte) (*sim.Violation, error) {
	return w.host(w.Format.Seed(input), course.LeastPace(), func() { w.player.Play(input) })
}

// host calls a function that plays a run, and returns the run's result.
func (w *World) host(seed uint64, pace course.Pace, play func()) (*sim.Violation, error) {
	w.seed = seed
	w.pace = pace
	draw.SetEarlyDates(pace.TakesTime() || draw.HasEarlyTime()) // scenarios without the line "work" were recorded with late dates
	defer draw.SetEarlyDates(false)
	defer draw.SetOwnDisk(false)
	w.oversee(seed, play)
	w.verifyShared()
	if w.violation == nil {
		w.refuseShared()
	}
	if w.mistake == nil {
		w.mistake = w.spec.Late // set if the harness has declared something during the run
	}
	w.conclusive = w.conclusive || w.Tally.hasOutcome()
	w.weighSubjects()
	if w.mistake != nil {
		return nil, w.mistake
	}
	return w.violation, nil
}

// oversee calls play, and ends it where a node violates an annotation, hangs or blocks.
func (w *World) oversee(seed uint64, play func()) {
	l := &probe.Listener{Fail: w.onViolation, IsKnown: w.passesAnnotation, Passage: w.onPassage}
	if probe.Tracing() {
		l.Statement = w.onStatement
	}
	probe.Run{}.Listen(l)
	defer probe.Run{}.Unlisten(l)
	if w.LongestEvent > 0 {
		draw.OnIterations = w.onIterations
		defer func() { draw.OnIterations = nil }()
	}
	if probe.Tracing() {
		defer w.traceStages()
	}
	defer sharing.End()
	defer w.keepFirstFailure()
	defer w.distrustFailure()
	if w.Scheduler != nil {
		w.Scheduler.Run(seed, play)
		w.noteScheduledTimers()
		return
	}
	defer w.leaveCoroutines()
	if (probe.Run{}).Race() { // nothing orders a blocked node before its watcher
		play()
	} else {
		w.playWatched(play)
	}
}

func (w *World) leaveCoroutines() {
	draw.NodeSleeps = nil
	w.stopCoroutines()
}

// Spec returns the harness of the latest run.
func (w *World) Spec() *Spec { return w.spec }

// Begin starts all nodes with empty disks.
func (w *World) Begin(header []byte) {
	if w.prepare(w.SpecOf(header)) {
		w.startAll(course.Header(header).Away(&w.spec.Setup))
	}
}

// prepare forgets the previous run, and reports whether the next can begin. It takes the results of SpecOf or SpecWith.
func (w *World) prepare(spec *Spec, mistake error) bool {
	narrate.Typed()
	w.violation = nil
	w.Passed = nil
	w.Facts = wire.Facts{}
	w.violated = nil
	w.halted = false
	w.spec = spec
	w.mistake = mistake
	w.over = mistake != nil
	if w.over {
		return false
	}
	if w.Scheduler != nil {
		w.scheduleChecks()
		w.Scheduler.SameOrigin = w.pace.TakesTime()
		w.Scheduler.OnSpin(w.onSpin)
	} else if w.pace.TakesTime() {
		draw.NodeSleeps = w.sleep
	}
	w.AsksMild = w.AsksMild || spec.Mild.IsStated
	draw.TakeStarted() // forget goroutines and timers that were started before this run
	w.reset()
	w.beginSharing()
	return true
}

func (w *World) startAll(away course.Set) {
	w.away = away
	w.started = false
	w.traceFaulty()
	w.onNodes(w.all(), (*machine).start)
	w.started = true
	w.checkAlways()
}

func (w *World) reset() {
	w.Tally.reset(len(w.spec.Ops))
	w.Ledger.reset()
	w.Trail.reset(&w.Experiment)
	w.history = history{}
	probe.Run{}.EndAttempts()
	w.network.reset(w.spec.Nodes)
	w.log.reset()
	clear(w.keys)
	w.clients = clients{requests: w.clients.requests[:0]}
	w.recovery.begun = false
	w.recovery.arrivedAt = nil
	w.running = nil
	w.endings = w.endings[:0]
	w.watch.it = 0
	w.watch.stepsOver = false
	w.watch.delay = 0
	w.watch.hasDelayed = false
	w.passages = passages{}
	w.troubles = w.troubles[:0]
	w.work = timesheet{}
	w.series = series{}
	w.mildness = mildness{isOver: w.spec.Faulty != 0}
	w.health = health{faultAt: -never}
	for _, c := range w.spec.Silences {
		w.Tally.noteOccasion(c.Name, "", Declared)
	}
	for _, c := range w.spec.Accepts {
		w.Tally.noteOccasion(checkAccepted, w.spec.Ops[c.Op].Name, Declared)
	}
	w.liars.reset()
	w.flows = nil
	w.recovery.traffic = nil
	clear(w.proposed)
	w.wereHeld = 0
	w.crashed = 0
	w.hasFiles = false
	w.resetPlaces()
	w.machines = w.machines[:w.spec.Nodes]
	for id := range w.machines {
		w.machines[id].reset(w, id)
	}
}

func (w *World) all() course.Set { return course.AllOf(len(w.machines)) }

func (w *World) allows(f course.Faults) bool { return w.spec.Faults&f != 0 }

// Latency returns the time between two deliveries on a link without faults.
func (w *World) Latency() time.Duration { return w.spec.LatencyAt(w.pace) }

// fail ends the run with a violation, unless that is known. The state tells failures of one check apart, and may be empty.
func (w *World) fail(check, state, format string, args ...any) {
	if w.over {
		return
	}
	if detail := fmt.Sprintf(format, args...); !w.passes(FailureOf(check, state, detail)) {
		w.failFatally(check, state, "%s", detail)
	}
}

// FailureOf returns the failure of a check. Stored failures and patterns may know a leak by its check alone.
func FailureOf(check, state, text string) run.Failure {
	f := run.Failure{Check: check, State: state, Text: text}
	if check == checkStopped && state != "" {
		f.Former = check
	}
	return f
}

// failFatally is fail for a violation after which the run cannot go on, such as a deadlock.
func (w *World) failFatally(check, state, format string, args ...any) {
	if !w.over {
		w.violation = &sim.Violation{Oracle: check, State: state, Detail: fmt.Sprintf(format, args...)}
		w.Tally.NoVerdict = ""
		w.over = true
	}
}

// endWithoutVerdict ends the run without a verdict on its recovery.
func (w *World) endWithoutVerdict(why string) {
	if !w.over {
		w.Tally.NoVerdict = why
		w.over = true
	}
}

// Refuse ends the run with a mistake of the harness.
func (w *World) Refuse(mistake error) {
	if w.mistake == nil {
		w.mistake = mistake
	}
	w.over = true
}

func (w *World) checkAlways() {
	if !w.started || w.over || len(w.spec.Always) == 0 || w.isMidWork() {
		return
	}
	up := w.honestNodes()
	w.Tally.subjects.hasAlways = w.Tally.subjects.hasAlways || len(up) > 0
	for _, c := range w.spec.Always {
		w.Tally.chronicler.noteCheck(c.Name, wire.Ongoing)
		if err := c.on(up); err != nil {
			w.fail(c.Name, "", "%v", err)
		}
		if w.over {
			return
		}
	}
}

// honestNodes returns the nodes that are up and not faulty. The result is valid until the next call.
func (w *World) honestNodes() []any {
	w.upNodes = w.upNodes[:0]
	for i := range w.machines {
		if m := &w.machines[i]; m.node != nil && !m.isFaulty {
			w.upNodes = append(w.upNodes, m.node)
		}
	}
	return w.upNodes
}
