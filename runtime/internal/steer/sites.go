package steer

import (
	"math"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file is the search of interleavings. A program has too many sites to make each a state, so
// a run that preempts wants a few at each step, drawn from those that runs have visited.

// A siteTable is what the search knows of the sites.
type siteTable struct {
	sites     []siteRecord
	visited   [numPools][]int32
	reached   map[cause]*reach
	gaps      []int32 // visited or not
	sweepable []int32 // those that a sequence leads to

	choosers    []chooser
	standIns    int  // as in Config
	symptoms    bool // log calls and error paths become states; a goal has its own
	hasBaseline bool

	runs      int
	intervals int     // between two pauses, or whole random runs
	cost      float64 // of the runs that have preempted in place of scattering
	tried     topic   // of the cells of all sites; the archive does not have it
	delay     row
}

// A siteRecord is what has happened at a site.
type siteRecord struct {
	ijon.Site
	visits    int // up to 255 in an interval
	intervals int // with a visit
	asked     int // steps that have wanted it
	cell      *cell

	// Of a gap:
	swept    int       // its tries in the sweep
	via      *sequence // that leads to it
	viaCalls int       // before the one that does
	needsAll bool      // of those, and not only the ones that have made its objects
	misses   int       // runs in a row in which it has not come

	history uint64 // a hash of its counts in each interval
	usual   bool   // a run without faults visits it
	chosen  bool   // it is a state
}

// A pool is the sites of some kinds. Each has a share of the draws, however many sites it has.
type pool int

const (
	gaps pool = iota
	locks
	signals
	statements
	numPools
)

var (
	poolOf = [...]pool{
		ijon.SiteGap: gaps, ijon.SiteLock: locks, ijon.SiteChannel: signals, ijon.SiteAtomic: signals,
		ijon.SiteStatement: statements, ijon.SiteError: statements, ijon.SiteLog: statements,
	}
	poolShares = [numPools]int{gaps: 4, locks: 2, signals: 2, statements: 2}
)

// A cause is the action of a step, without its machines and amounts.
type cause struct {
	verb scenario.Verb
	name string
}

// A reach is the uncommon sites that runs have visited between an action and the next step.
type reach struct {
	pools [numPools][]int32
	has   map[int32]bool
}

const (
	// The runs that preempt have preemptingShare of the cost of those that scatter, which is a sixth
	// of the steered cost. One round in sweepingOneIn sweeps gaps, and one of the others in
	// preemptingOneIn preempts.
	preemptingShare = 0.4
	sweepingOneIn   = 3
	preemptingOneIn = 4

	// harnessActs is about how long after a trigger the next step can act.
	harnessActs = 250 * time.Microsecond

	// preemptions is the budget of such a run: its cost usually ends it first.
	preemptions = 96

	// A step wants up to drawnSites, each the least loaded of siteRivals. A sweep of gaps wants more.
	drawnSites     = 12
	maxWantedSites = 2048
	siteRivals     = 6

	// A site that does not come when it is wanted is charged one try for asksPerTry steps.
	asksPerTry = 16

	// A site is uncommon if at most one interval in uncommonOneIn has it.
	uncommonOneIn = 4
	maxReach      = 2048 // sites of one cause
)

// Every correct system survives a preemption. A longer delay is a pause, which a harness may rule out.
var (
	preemption = fault.Times(20*time.Microsecond, time.Millisecond)
	shortDelay = fault.Times(200*time.Microsecond, 20*time.Millisecond) // another request, or a round trip
	longDelay  = fault.Times(20*time.Millisecond, 500*time.Millisecond) // a shutdown, or an election

	// aftermath is how long after a delay the next one is sought.
	aftermath = fault.Times(time.Millisecond, 50*time.Millisecond)

	// forSites is how long a step waits for them. Most come with each request, or not without a fault.
	forSites = fault.Times(10*time.Millisecond, 300*time.Millisecond)
)

func newSiteTable(c *Config) *siteTable {
	t := &siteTable{sites: make([]siteRecord, len(c.Sites)), reached: map[cause]*reach{}, choosers: newChoosers(), standIns: c.StandIns}
	t.symptoms = !c.Goal && defaults.Preemptions.On() // the sweep delays goroutines at each state
	t.delay = row{verb: scenario.Delay, move: &fault.Moves[scenario.Delay], target: scenario.It, atSite: true, delay: &delays[0]}
	for i, s := range c.Sites {
		if t.sites[i].Site = s; s.Kind == ijon.SiteGap {
			t.gaps = append(t.gaps, int32(i))
		}
	}
	return t
}

// NoteSites takes how often a run that was not steered has visited each site.
func (s *Search) NoteSites(counts []uint8) {
	s.sites.note(counts, cause{})
	s.chooseSites()
}

// note takes the counts of an interval that has followed an action. It returns how many of its
// sites no run had visited before.
func (t *siteTable) note(counts []uint8, after cause) (fresh int) {
	t.intervals++
	for i, n := range counts {
		if n == 0 {
			continue
		}
		s := &t.sites[i]
		if p := poolOf[s.Kind]; s.visits == 0 {
			t.visited[p] = append(t.visited[p], int32(i))
			fresh++
		}
		s.visits, s.history = s.visits+int(n), (s.history+uint64(t.intervals)<<8+uint64(n))*0x9e3779b97f4a7c15
		if s.intervals++; after.verb != scenario.Wait && t.uncommon(s) {
			t.reachOf(after).add(int32(i), poolOf[s.Kind])
		}
	}
	return fresh
}

func (t *siteTable) uncommon(s *siteRecord) bool { return (s.intervals-1)*uncommonOneIn < t.intervals }

func (t *siteTable) reachOf(c cause) *reach {
	if t.reached[c] == nil {
		t.reached[c] = &reach{has: map[int32]bool{}}
	}
	return t.reached[c]
}

func (r *reach) add(site int32, p pool) {
	if !r.has[site] && len(r.has) < maxReach {
		r.has[site], r.pools[p] = true, append(r.pools[p], site)
	}
}

// load orders the sites of a pool: the least tried goes first, and of those the one with the
// fewest visits. Frequent ones get their tries anyway, as they come before the others.
func (s *siteRecord) load() float64 {
	tries := 1 + float64(s.asked)/asksPerTry
	if s.cell != nil {
		tries += float64(s.cell.injections)
	}
	return tries * math.Log2(8+float64(s.visits))
}

// lastCause returns the action of the step before the open one.
func (r *run) lastCause() cause {
	if n := len(r.s.Steps); n >= 2 {
		return cause{r.s.Steps[n-2].Verb, r.s.Steps[n-2].Name}
	}
	return cause{}
}

// noteSites takes the sites that the run has visited since it was paused last. Only an interval of
// one step says what that step's action reaches, and a call that reaches a new site is a find.
func (r *run) noteSites(stop *Stop) {
	var after cause
	if !stop.Over && len(r.s.Steps) == r.pausedAt+1 && r.pausedAt > 0 {
		after = r.lastCause()
	}
	if r.pausedAt = len(r.s.Steps); r.sites.note(stop.Sites, after) > 0 && after.verb == scenario.Do && !r.Goal {
		r.noteFind(r.pausedAt - 1)
	}
	if after.verb == scenario.Do && len(stop.Sites) > 0 && r.swarm != nil && r.faultless() {
		r.notes[r.pausedAt-2].gaps = r.sites.gapsOf(stop.Sites)
	}
}

// preempting is where a run is in the search of interleavings.
type preempting struct {
	preempts bool          // its steps want sites
	dense    bool          // it seeks the next site while goroutines are still delayed, and so tries more for its cost
	held     time.Duration // how much longer than until the open step a goroutine is delayed
	rests    bool          // the open step only waits for the end of that

	pausedAt int // the steps that it had at the last pause
}

// planPreempting decides whether a round, or a run that scatters, preempts. A goal has its own states.
func (s *Search) planPreempting(r *run) {
	switch {
	case len(s.sites.sites) == 0 || s.Goal || s.OnlyFaults || !defaults.Preemptions.On():
	case r.arm == armCalls && len(s.sites.gaps) > 0 && s.RNG.Intn(sweepingOneIn) == 0:
		r.preempts = true
		s.planSweep(r)
	case r.arm == armCalls:
		r.preempts = s.RNG.Intn(preemptingOneIn) == 0
	case s.sites.cost < preemptingShare*s.shares.cost[armScatter]:
		r.preempts, r.dense, r.left = true, s.RNG.Intn(2) == 0, preemptions
	}
}

// wantSites lets some sites claim the next step. After an action they are mostly those that it
// has reached before.
func (r *run) wantSites() {
	t, w := r.sites, &r.wants
	pools := &t.visited
	if reach := t.reached[r.lastCause()]; reach != nil && r.RNG.Intn(4) > 0 {
		pools = &reach.pools
	}
	// One pool for the step: the sites of statements would come before all others.
	var from []int32
	sum := 0
	for p, share := range poolShares {
		if len(pools[p]) > 0 {
			if sum += share; r.RNG.Intn(sum) < share {
				from = pools[p]
			}
		}
	}
	last := r.lastSite()
	for draws := 0; draws < drawnSites && draws*siteRivals < len(from); draws++ {
		best := from[r.RNG.Intn(len(from))]
		for n := 1; n < siteRivals; n++ {
			if rival := from[r.RNG.Intn(len(from))]; t.sites[rival].load() < t.sites[best].load() {
				best = rival
			}
		}
		if s := &t.sites[best]; s.Func != last.Name || s.After != last.Value {
			s.asked++
			w.sites[w.numSites] = best
			w.numSites++
		}
	}
}

// lastSite returns the trigger of the step before the open one, if that is a site. It may not claim
// this one: other goroutines can still be reporting it.
func (r *run) lastSite() scenario.State {
	if n := len(r.s.Steps); n >= 2 && r.s.Steps[n-2].When != nil && r.s.Steps[n-2].When.Kind == scenario.Func {
		return r.s.Steps[n-2].When.State
	}
	return scenario.State{}
}

// wantInterleavings is want for a run that preempts, and may change when the open step is due. It
// reports false if states are to be wanted instead.
//
// Every other delay is followed by a step within it, for a rival or a second delay. Then the run
// rests until the goroutine has gone on, unless it is dense.
// A run of operations wants sites only after its calls.
func (r *run) wantInterleavings() bool {
	if r.sweeps {
		r.wantGaps()
	}
	if r.sweeps || !r.preempts || r.arm != armCalls && len(r.planned) > 0 {
		return r.sweeps
	}
	step := r.last()
	if r.holds() {
		r.held = r.tried.lasts
	}
	switch r.rests = false; {
	case r.holds() && r.held > 2*harnessActs && r.RNG.Intn(2) == 0:
		step.At = between(r.RNG, harnessActs, r.held/2)
		if r.held -= step.At; r.RNG.Intn(4) == 0 {
			r.wantSites()
		}
	case r.held > 0 && !r.dense:
		step.At, r.held, r.rests = r.held+aftermath.Time(r.RNG), 0, true
	case r.arm != armCalls:
		if r.held > 0 {
			r.held, r.tried = 0, nil // no rival follows
		}
		if r.left > 0 {
			step.At = forSites.Time(r.RNG)
			r.wantSites()
		}
	case r.lastCause().verb == scenario.Do && r.RNG.Intn(2) == 0:
		step.At += aftermath.Time(r.RNG) // for the call to get there
		r.wantSites()
	default:
		return r.lastSite().Name != ""
	}
	return true
}

// awaitsRival reports whether a goroutine is delayed at the step where the run stands.
func (r *run) awaitsRival() bool { return r.holds() && !r.rests }

// holds reports whether the last action was to delay a goroutine at a site.
func (r *run) holds() bool { return r.tried != nil && r.tried.atSite }

// arriveAtSite is arrive for a site that is no state.
func (r *run) arriveAtSite(site int) *cell {
	s := &r.sites.sites[site]
	*r.last() = scenario.Step{When: onClients(siteTrigger(s.Site), r.at.Monitor.claimed.clients)}
	if s.cell == nil {
		s.cell = &cell{topic: &r.sites.tried, value: siteName(site)}
	}
	return s.cell
}

func siteTrigger(s ijon.Site) *scenario.Trigger {
	return &scenario.Trigger{State: scenario.State{Kind: scenario.Func, Name: s.Func, Value: s.After}, Nth: 1}
}

// preempt returns the try at a site. It is mostly a delay, and always the first time.
func (r *run) preempt(c *cell) try {
	if r.arm == armCalls {
		r.left++ // its budget is for faults
	}
	if r.sweeps {
		return r.sweepGap(c)
	}
	if c.injections > 0 && r.RNG.Intn(4) == 0 {
		if t, ok := r.rival(); ok {
			return t
		}
	}
	length := preemption
	if r.mayPause() {
		if length = shortDelay; r.RNG.Intn(2) == 0 {
			length = longDelay
		}
	}
	return r.delayFor(length)
}

func (r *run) delayFor(length fault.Range) try {
	lasts := length.Time(r.RNG)
	return try{row: &r.sites.delay, lasts: lasts, amount: int64(lasts)}
}

// mayPause reports whether the harness allows pauses on the machine of the trigger.
func (r *run) mayPause() bool {
	if r.at.Clients {
		return r.Faults&fault.Pause != 0
	}
	a := scenario.Action{Verb: scenario.Pause, Target: scenario.Target{Kind: scenario.It}}
	return r.Allows(&fault.Moves[a.Verb]) && r.Restrict(&a, r.at.It)
}

// rival returns a try that makes other goroutines of the trigger's machine run, unlike a crash: a
// SIGTERM or an operation. Or it is any fault. It reports false if that is not allowed now.
func (r *run) rival() (try, bool) {
	t := r.followUp()
	if r.sweeps || r.RNG.Intn(4) > 0 {
		verb, n := []scenario.Verb{scenario.Stop, scenario.Do, scenario.Do}[r.RNG.Intn(3)], 0
		if r.swarm == nil {
			verb = scenario.Stop
		} else if r.sweeps {
			verb = r.rivalVerb
		}
		for i := range r.rows {
			if row := &r.rows[i]; row.verb == verb && row.target == scenario.It && row.delay.Max == 0 {
				if n++; r.RNG.Intn(n) == 0 {
					t = row.draw(r.RNG, r.longest)
				}
			}
		}
	}
	if r.sweeps && t.move.Has(fault.Graceful) { // the process has to outlive the delay
		t.amount = int64(r.held + time.Second)
	}
	if t.verb == scenario.Do {
		t.call = r.drawRival(r.Machines[r.at.It])
	}
	return t, t.fits(r.Spec, &r.at)
}

// injectAfterDelay chooses the action of a timed step that a delay at a site has led to, and reports
// whether it has. Some that end a rest are left to a random fault, after which other sites come.
func (r *run) injectAfterDelay() bool {
	rival, rests := r.awaitsRival(), r.rests
	if rival {
		if t, ok := r.rival(); ok {
			r.last().Action = t.action(r.Spec, &r.at)
		}
	}
	if rival || rests {
		r.tried = nil
	}
	return rival || rests && r.arm != armCalls && r.RNG.Intn(6) > 0
}

// describe adds the search of interleavings to a report.
func (t *siteTable) describe(s *wire.Steering) {
	for _, pool := range t.visited {
		s.Sites += len(pool)
	}
	s.Preempted, s.Preemptions = t.tried.injected, t.tried.injections
}
