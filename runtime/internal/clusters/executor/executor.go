//go:build go1.27

package executor

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/schedule"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/search"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Executor makes the runs of one cluster, one after the other. It is a [run.Executor].
type Executor struct {
	*spec.Spec // of the latest run

	test     string
	config   wire.Config
	dir      control.Dir
	host     host
	searcher *searcher // or nil outside a search
	head     *abi.Head // of the run in the directory, if there is one
	active   *execution
	cache    *snapshotCache
	inSearch bool   // and not a replay
	dismiss  func() // ends the janitor

	request  *run.Request       // in progress
	played   *scenario.Scenario // of the latest request that was not drawn
	unstable string             // for its outcome
	violated string             // the first annotation that a machine has violated in the request

	unrepeated *run.Withdrawal // its failure, if that has not happened in a new process

	withheld *suspectCrash // the crash that its run leaves out, or nil
	rechecks recheckBudget

	callSites abi.CallSites // what earlier runs have read from the machine code

	limiter limiter // of a search
	viewing

	// For its account:
	meter    meter           // of the request in progress
	firsts   firsts          // of the run that was taken over last
	listed   map[string]bool // the methods that it has
	timers   uint64          // the classes of the timers that it has
	observed bool            // the cluster has operations or workloads, so a success can be seen

	oomKills uint64 // of the host, before the first run
	unplayed int    // inputs since the latest run began

	// Of the latest run:
	unsimulated string // what C has asked for in vain
	workloads   *wire.Workloads
	passed      []run.Failure

	denial    denial  // in the latest run
	faultless *denial // in the run without faults, once that has been made

	// Of a cluster in one process:
	process  *sharedProcess // nil between two runs, unless it searches
	searches bool           // its runs need not be the same in a new process
	picked   bool           // the trial is over
	alone    bool           // each run has a new one
	deadline time.Time      // for runs; zero is no limit
}

// New returns the executor of a cluster, which the fuzz test of that name describes in
// each process of a run. A process has at most one.
func New(variants *spec.Variants, test string, config wire.Config) (e *Executor, err error) {
	c, err := variants.With(variants.Fixed)
	if err != nil {
		return nil, err
	}
	if _, err := search.RulesIn(leftOut(config)); err != nil { // the command learns of it before it starts a worker
		return nil, err
	}
	removeStale()
	e = &Executor{
		Spec: c, test: test, dir: dirOf(os.Getpid()), request: &run.Request{Alive: func([]byte) {}, Update: func([]byte) {}},
		listed: map[string]bool{}, config: config, oomKills: crash.OOMKills(),
		inSearch: config.Mode == wire.Search,
		searches: config.Mode == wire.Search || os.Getenv(abi.EnvReuse) != "",
	}
	if config.BeforeSearch {
		if err := e.checkSuspicions(config.Goal); err != nil {
			return nil, err
		}
	}
	if e.host, err = newHost(); err != nil {
		return nil, err
	}
	if err := e.readMasks(); err != nil {
		return nil, err
	}
	cacheInHugePages("/proc/self/exe")
	for _, m := range c.Machines {
		for _, path := range m.Versions {
			if _, err := os.Stat(spec.ProgramFile(path)); err != nil {
				return nil, fmt.Errorf("machine %s: %v (ijongo fuzz builds programs whose path is a literal or a constant)", m.Name, err)
			}
			cacheInHugePages(spec.ProgramFile(path))
		}
	}
	if e.inSearch {
		if e.searcher, err = e.newSearcher(config); err != nil {
			return nil, err
		}
	}
	go e.explainHang()
	e.cache = e.newCache(config)
	e.dismiss, err = startJanitor()
	return e, err
}

// Close ends all processes and removes all files.
func (e *Executor) Close() error {
	defer e.dismiss()
	return also(also(e.clear(), e.cache.close()), removeAll(e.dir))
}

// Note returns the lines that a search begins with: how runs are made, and what it leaves out.
func (e *Executor) Note() (string, error) {
	var uncalled, unfilled []string
	for _, o := range e.Operations {
		unfilled = append(unfilled, o.Unfilled...)
		if !o.Searched {
			uncalled = append(uncalled, strconv.Quote(o.Name))
		}
	}
	note, err := e.processNote()
	if len(e.Patterns) > 0 {
		e.TurnsOff(spec.ReadyCheck) // the harness makes this check without declaring it
	}
	for _, check := range e.TurnedOff {
		note += fmt.Sprintf("\n-known turns off the check %q, since it matches its name (to keep the check, match words of the failure's message)", check)
	}
	note += e.masksNote()
	if len(uncalled) > 0 {
		note += fmt.Sprintf("\nthe search never calls %s: an Operation is for scenarios only (if the checks hold whenever it is called, "+
			"write c.Move(%s, func(call cluster.Call) error {...}) instead)", strings.Join(uncalled, ", "), uncalled[0])
	}
	if len(unfilled) > 0 {
		note += "\n" + refusal.Listed("package calls can fill nothing of these parameters, so they are empty in every call:", unfilled) +
			" (add functions that make them to the Funcs of calls.Client, or add them to its Skip)"
	}
	return note, err
}

// Layout returns how an engine is to see the inputs.
func (e *Executor) Layout() probe.Layout {
	l := schedule.Layout(e.Scope())
	l.Unchecked = len(e.Clients)+len(e.Operations)+len(e.Setup)+len(e.Always)+len(e.Finally)+len(e.WithoutOne) == 0
	return l
}

// CPU returns the time that living snapshots have used, and the process that makes many runs.
func (e *Executor) CPU() time.Duration {
	if p := e.process; p != nil && p.cmd.Process != nil {
		return e.cache.cpu() + cpuOf(p.cmd.Process.Pid)
	}
	return e.cache.cpu()
}

// Searcher returns the search of the cluster.
func (e *Executor) Searcher() run.Searcher { return e.searcher }

// Config returns the configuration that New was given.
func (e *Executor) Config() wire.Config { return e.config }

// Run makes one run: it starts the harness, waits for its end, and takes over the feedback of
// all processes.
func (e *Executor) Run(request *run.Request) (o run.Outcome, err error) {
	if e.needsMasks(request) {
		if err := e.learnMasks(request.Alive); err != nil {
			return run.Outcome{}, crash.Explain(fmt.Errorf("cluster.Fuzz: %w", err))
		}
	}
	if request.Stop != nil {
		o, err = e.debug(request)
	} else {
		o, err = e.serveAndRecheck(request)
	}
	if err == nil && (e.process == nil || !e.searches) {
		err = e.clear()
	}
	if err == nil {
		err = e.countInput()
	}
	if err != nil {
		return run.Outcome{}, crash.Explain(fmt.Errorf("cluster.Fuzz: %w", err))
	}
	return o, nil
}

func (e *Executor) serveAndRecheck(request *run.Request) (run.Outcome, error) {
	o, err := e.serve(request, nil)
	if err != nil {
		return o, err
	}
	return e.recheck(o)
}

// serve returns the outcome of a request. Its run leaves out a crash, unless that is nil.
func (e *Executor) serve(request *run.Request, withheld *suspectCrash) (o run.Outcome, err error) {
	e.request, e.unstable, e.unrepeated, e.workloads, e.passed, e.viewed = request, "", nil, nil, nil, nil
	e.violated = ""
	e.withheld = withheld
	play := e.play
	if e.searcher != nil {
		play = e.searcher.play
	}
	e.limiter.open(request, e.Spec)
	e.meter = meter{}
	if o, err = play(); err == nil {
		o, err = e.discountTime(o)
	}
	e.limiter.describe(&o)
	o.Account = e.account()
	if o.Account != nil {
		o.Mutants = append(o.Mutants, e.sharedBlock().Mutants.Uses()...)
		o.Traits, o.Faults = e.traits(), new(e.sharedBlock().Faults)
		o.Chronicle = e.chronicle()
	}
	o.Unsimulated, o.Workloads, o.Passed, o.Withdrawn = e.unsimulated, e.workloads, e.passed, e.unrepeated
	if err == nil && o.Unsimulated == "" {
		o.Unsimulated, err = e.hiddenVariables()
	}
	denial := e.denial // review may make another run
	if err == nil {
		err = e.review(&o)
	}
	if o.Account != nil {
		e.meter.addTo(o.Account)
	}
	if err == nil && o.Failure != nil {
		err = e.blameConfinement(o.Failure, denial)
	}
	if e.violated != "" { // an annotation names the failure, whichever check has noticed it
		o.Failure = cmp.Or(o.Failure, &run.Failure{Facts: new(wire.Facts)})
		o.Failure.Check, o.Failure.State, o.Failure.Facts.Annotation = e.violated, "", true
	}
	o.Unstable = e.unstable
	return o, err
}

// Read returns what is known of an input without a run, or nil if it does not apply.
func (e *Executor) Read(input []byte) *wire.Played {
	j, refused := compiled.Prepare(e.Variants, input)
	if refused != nil {
		return nil
	}
	p := &wire.Played{Scenario: string(j.Scenario.Format()), Machines: j.Cluster.Roster()[1:], Go: goVersion(runtime.GOARCH), DefaultFaults: j.Cluster.DefaultFaults}
	p.Settings, p.Args = choicesOf(j)
	p.Build = e.build()
	return p
}

// play makes the run of the request's input.
func (e *Executor) play() (run.Outcome, error) { return e.playInput(e.request.Input) }

func (e *Executor) playInput(input []byte) (o run.Outcome, err error) {
	j, refused := compiled.Prepare(e.Variants, input)
	e.Spec = cmp.Or(j.Cluster, e.Spec)
	played := &wire.Played{Machines: e.Roster()[1:], Go: goVersion(runtime.GOARCH), DefaultFaults: e.DefaultFaults}
	o.Played = played
	if refused != nil && !j.Written { // the harness function does not work with these settings
		return o, errors.New(refused.Msg)
	} else if refused != nil {
		played.Refused, o.LeftOut = refusal.Mistake(j.Scenario, refused), "no longer applies: "+refused.Msg
		return o, nil
	}
	o.LeftOut, err = e.foreign(j)
	if o.LeftOut != "" || err != nil {
		return o, err
	}
	played.Settings, played.Args = choicesOf(j)
	if j.Scenario.Expect != "" || j.Scenario.Check != "" {
		played.Checks = player.Checks(e.Spec)
		if (probe.Run{}).Race() {
			played.Checks = append(played.Checks, raceCheck)
		}
	}
	if !e.DefaultOutage {
		played.LongestOutage = e.LongestOutage
		if e.LongestOutage == 0 {
			played.LongestOutage = -1
		}
	}
	e.played, j.Watch.Census, j.Experiment = j.Scenario, e.request.Census, e.request.Experiment
	if e.withheld != nil {
		e.withheld.withhold(j.Script)
	}
	var output []byte
	if o.Failure, output, err = e.onceBy(e.request.Shortcut, j, played); err != nil {
		return o, err
	}
	if err := e.takeOver(j); err != nil {
		return o, err
	}
	block, sum := e.sharedBlock(), e.head.Summary
	played.Acted, played.Failed = block.Status.Times(), block.Status.Failed()
	played.Workloads, played.Manual = e.workloads, manualRequests(j.Cluster, j.Scenario)
	played.BeyondLimits = j.Written && e.Scope().Exceeds(j.Scenario.Steps, e.injected())
	played.Digest = wire.Digest{Length: sum.Now, Turns: sum.Turns, Output: crc32.ChecksumIEEE(output)}
	played.Hash, played.Build = sum.Hash, e.build()
	if block.Status.Healed {
		played.Recovering = time.Duration(sum.Now) - block.Status.FaultsEnd
	}
	if j.Scenario.Digest != 0 && !e.inSearch {
		if played.Outside, err = e.outside(); err != nil {
			return o, err
		}
	}
	if j.Written || j.Watch.Census {
		t := timeline.Read(output, e.Roster(), j.Scenario)
		played.Missed = t.MissedStep(&block.Values)
		if played.Missed != nil && block.Status.OnClients {
			played.Missed.Text += " (the clients visit it: write on " + spec.HarnessName + ")"
		}
		played.Idle = t.IdleSteps(len(played.Acted), o.Failure == nil)
		if x := j.Experiment; x != nil && x.Trail {
			played.Trail, played.Stacks = t.Trail(e.host.workDir)
		}
		if j.Watch.Census {
			var reports []wire.Record
			reports, err = timeline.Packets(e.dir, e.host.workDir, e.Roster(), nil)
			played.Records, played.Stacks = t.Census(reports)
			played.Scenario = string(j.Scenario.Format())
		}
	}
	e.audit(j).report(played, o.Failure == nil)
	if e.request.Trace && !j.Watch.Census {
		o.Timeline, played.Spans, err = e.trace(j, o.Failure, output)
		played.Records = o.Timeline
	} else if e.request.Journal && o.Failure != nil {
		played.Journal, err = timeline.Journal(e.dir, e.host.workDir, e.Roster())
		if played.Journal != nil {
			played.Journal.OneProcess = e.OneProcess
		}
	}
	return o, err
}

// foreign says why a search does not run a stored scenario, or returns "". Its settings may contradict
// -set, or be those of an option that is not meant to pass.
func (e *Executor) foreign(j *compiled.Job) (why string, err error) {
	if !j.Written || !e.inSearch || e.request.Drawn {
		return "", nil
	}
	nearest, err := e.Variants.Draw(scope.SettingsIn(j.Scenario.Set))
	if err != nil {
		return "", err
	}
	for _, s := range j.Cluster.Settings {
		if own := nearest.Setting(s.Name); own != nil && own.Value != s.Value {
			return fmt.Sprintf("has %s=%s, and this search %[1]s=%[3]s", s.Name, s.Value, own.Value), nil
		}
	}
	return "", nil
}

// takeOver makes the feedback of the run that has just ended that of this process.
func (e *Executor) takeOver(j *compiled.Job) error {
	e.firsts = firsts{}
	violated, err := e.dir.CollectFeedback(func(m probe.Map, t probe.Touch, at time.Duration) int {
		e.firsts.add(m, t, at)
		return j.Event(at)
	})
	if err != nil {
		return err
	}
	e.violated = cmp.Or(e.violated, violated)
	for i := 1; i < j.Length; i++ { // the last step of a schedule is no event
		probe.Step()
	}
	probe.Run{}.SetWork(e.head.Summary.Turns)
	return nil
}

// once makes a run.
func (e *Executor) once(j *compiled.Job) (f *run.Failure, output []byte, err error) {
	if e.OneProcess {
		return e.inOne(j)
	}
	return e.verdict(e.whole(j))
}

// whole makes a run from its start to its end, and returns how the harness has ended.
func (e *Executor) whole(j *compiled.Job) (*os.ProcessState, error) {
	x, err := e.begin(j, nil)
	if err != nil {
		return nil, err
	}
	return x.finish()
}

// sharedBlock returns the control block of the latest run.
func (e *Executor) sharedBlock() *control.Block { return control.BlockOf(e.head) }

// injected returns the faults of the latest run.
func (e *Executor) injected() []abi.Fault { return e.head.Plan.Faults[:e.head.Plan.Planned] }
