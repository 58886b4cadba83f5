//go:build go1.27

package testcluster

import (
	"slices"
	"strconv"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Cluster is a search.Cluster. A test may change its fields between two runs.
type Cluster struct {
	Spec scope.Spec

	Secret []scenario.Verb // the faults that open the lock
	Until  int             // the record from which the until of "step" is true, or 0
	Staged bool            // the records of the lock are the stages of the suspicion "lock" instead

	Crowd     int    // so many further states, "crowd 0" and so on, take most of the ticks of "often"
	Busy      bool   // the ticks visit the background sites in turn
	Timers    uint64 // the classes of the servers' long timers
	Codecs    bool   // the setting codecs = on gives Put a further argument
	Snapshots bool   // a prefix costs nothing, nor does a start with the seed of an earlier run
	Untraced  bool   // hardly any request is seen to write
	FailOneIn int    // one run in so many fails, at any time

	RequestCosts map[string]float64 // what the results of some operations report

	Usage    *scope.Usage // nil if all disks and links are used
	Timeouts fault.Timeouts

	Record int // the highest value of "step" in any run
	Runs   int

	world   *world
	monitor monitor.Monitor
	seeds   []uint64 // of the runs so far
}

// Servers returns a cluster of n servers, a, b and so on, that allows some faults.
func Servers(n int, faults fault.Class) *Cluster {
	c := &Cluster{Spec: scope.Spec{Faults: faults}}
	for i := range n {
		c.Spec.Machines = append(c.Spec.Machines, string(rune('a'+i)))
	}
	return c
}

// UsualFaults are those of most tests.
const UsualFaults = fault.Kill | fault.Power | fault.Pause | fault.Partition | fault.Disk | fault.Stop

// Lock returns three servers whose lock has so many steps.
func Lock(steps int) *Cluster {
	verbs := []scenario.Verb{scenario.Kill, scenario.PowerCut, scenario.Pause, scenario.Partition, scenario.FailDisk, scenario.Stop, scenario.Delay}
	c := Servers(3, UsualFaults)
	c.Snapshots = true
	for i := range steps {
		c.Secret = append(c.Secret, verbs[probe.HashUint(1, uint64(i))%uint64(len(verbs))])
	}
	return c
}

// Store returns three servers that have all operations.
func Store() *Cluster {
	c := Servers(3, UsualFaults)
	c.Spec.Operations = Operations()
	return c
}

// Opened reports whether a run has opened the lock.
func (c *Cluster) Opened() bool { return c.Record > len(c.Secret) }

// The sites, by their number. The first ones are visited by calls, and the others in the background.
const (
	PutGap = iota
	SealGap
	BackgroundGap
	BackgroundLog
	numSites = 40
)

// Features returns the model's topics and sites, for a search without a goal.
func (c *Cluster) Features() feature.Config {
	f := feature.Config{Code: true, Symptoms: true}
	for _, name := range []string{"often", "seldom", "retries", "exported"} {
		f.Topics = append(f.Topics, feature.Topic{Name: name, Weight: 1, Written: true})
	}
	f.Topics = append(f.Topics, feature.Topic{Name: "step", Weight: 1, Written: true, Ranked: true, Valued: true})
	for i := 0; c.Staged && i <= len(c.Secret); i++ {
		f.Topics = append(f.Topics, feature.Topic{
			Name: stageName(1 + i), Weight: 1, Written: true, Spans: true,
			Suspicion: "lock", Passed: 1 + i, Completes: i == len(c.Secret), Stage: new(probe.Stage),
		})
	}
	for i := 0; i < c.Crowd; i++ {
		f.Topics = append(f.Topics, feature.Topic{Name: "crowd " + strconv.Itoa(i), Weight: 1})
	}
	f.Topics = append(f.Topics, feature.SystemCalls()...)
	kinds := [numSites]probe.SiteKind{PutGap: probe.SiteGap, SealGap: probe.SiteGap, BackgroundGap: probe.SiteGap, BackgroundLog: probe.SiteLog}
	for i, kind := range kinds {
		f.Sites = append(f.Sites, probe.Site{Kind: kind, Func: SiteFunc, After: Statement(i)})
	}
	return f
}

func stageName(number int) string { return "lock/" + strconv.Itoa(number) }

// SiteFunc is the function that has all sites.
const SiteFunc = "model.serve"

// Statement returns the one before a site.
func Statement(site int) string { return "f(" + strconv.Itoa(site) + ")" }

// Variant returns the cluster with some settings.
func (c *Cluster) Variant(choose func(scope.Setting) string) (*scope.Spec, error) {
	spec := c.Spec
	if c.Codecs {
		codecs := scope.Setting{Name: "codecs", Values: []string{"off", "on"}}
		codecs.Value = choose(codecs)
		spec.Settings = []scope.Setting{codecs}
		if codecs.Value == "on" {
			spec.Operations = withCodecs(spec.Operations)
		}
	}
	return &spec, nil
}

// Applies reports whether the cluster has all operations, arguments and versions that a scenario names.
func (c *Cluster) Applies(s *scenario.Scenario) bool {
	spec, err := c.Variant(scope.SettingsIn(s.Set))
	for i := 0; i < len(s.Steps) && err == nil; i++ {
		err = checkNames(spec, &s.Steps[i].Action)
	}
	return err == nil
}

// Ended gives a table the best record of the run that has just ended.
func (c *Cluster) Ended(t *feature.Table) {
	if c.world.record > 0 {
		t.NoteBest(c.world.recordVisit())
	}
}

// Play continues the current run, or begins one.
func (c *Cluster) Play(s *scenario.Scenario, wants *monitor.Wants) (generate.Stop, error) {
	begins := c.world == nil || c.world.over
	if begins {
		c.Runs++
		c.monitor.Reset()
		c.world = newWorld(c, s, &c.monitor)
		if c.FailOneIn > 0 && c.Runs%c.FailOneIn == 0 {
			c.world.failsAt = time.Duration(1+probe.HashUint(1, uint64(c.Runs))%300) * tick
		}
	}
	w := c.world
	w.want(wants)
	err := w.playUntil(s, len(s.Steps)-1, true)
	if begins && c.Snapshots {
		if len(s.Steps) > 1 || slices.Contains(c.seeds, s.Seed) {
			w.saved = w.cost()
		}
		c.seeds = append(c.seeds, s.Seed)
	}
	return w.stop(), err
}

// recovery is how long the servers work after the last step.
const recovery = time.Second

// End ends the run, and checks it.
func (c *Cluster) End(s *scenario.Scenario, wants *monitor.Wants, recover bool) (generate.Stop, error) {
	w := c.world
	w.want(wants)
	missed := s.Steps[w.step].When != nil && !w.triggered
	if err := w.act(&s.Steps[w.step]); err != nil {
		return generate.Stop{}, err
	}
	w.step++
	if recover {
		w.await(nil, w.now+recovery, false)
	}
	w.over = true
	stop := w.stop()
	stop.Passed = recover && !w.failed
	for _, name := range s.Views {
		stop.Viewed |= view.Named(name)
	}
	return stop, w.checkRun(s, missed)
}

func (c *Cluster) usage() scope.Usage {
	if c.Usage != nil {
		return *c.Usage
	}
	var all scope.Links
	for m := range all {
		all[m] = c.Spec.Servers() | scope.ClientsBit
	}
	return scope.Usage{Writes: c.Spec.Servers(), Syncs: c.Spec.Servers(), Sends: all, Connects: all}
}
