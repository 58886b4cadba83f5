package main

import (
	"context"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/bench/stat"
	"github.com/ijongo/ijongo/bench/trial"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// systems measures how soon searches find bugs that released versions of servers have.
func systems(flags *flag.FlagSet) action {
	file := flags.String("bugs", "bench/systems.csv", "read the bugs from `FILE`")
	most := flags.Int("n", 200, "end a search for a bug after `N` runs")
	seeds := flags.Int("seeds", 10, "or after it has found the bug with `N` seeds")
	chosen := flags.String("arms", "random,crashes,guided,aimed,fixed,fixed-aimed", "run the searches in `LIST`, and compare them with the first")
	verbose := flags.Bool("v", false, "print how each run fails")
	which := onlyFlag(flags, leaveOut)
	return func(ctx context.Context, dir string) error {
		bugs, err := readBugs(*file)
		if err != nil {
			return err
		}
		names := strings.Split(*chosen, ",")
		for _, name := range names {
			if searches[name] == nil {
				return fmt.Errorf("-arms %s: no search %s (there are %s)", *chosen, name, strings.Join(slices.Sorted(maps.Keys(searches)), ", "))
			}
		}
		fmt.Printf("| bug | version | fixed in | %s | that replay |\n|---|---|---|%s---|\n", strings.Join(names, " | "), strings.Repeat("---|", len(names)))
		found := map[string][]hunted{}
		for i, b := range bugs {
			if !which.MatchString(b.name) {
				continue
			}
			h := hunt{bug: b, most: *most, seeds: *seeds, verbose: *verbose, work: filepath.Join(dir, fmt.Sprint(i))}
			if err := h.all(ctx, names, found); err != nil {
				return fmt.Errorf("%s: %w", b.name, err)
			}
		}
		fmt.Println()
		for _, name := range names[1:] {
			if base, arm := found[names[0]], found[name]; !strings.HasPrefix(name, "fixed") {
				fmt.Printf("%s / %s, for a find: %v in runs, %v in CPU time\n", names[0], name, compare(base, arm, inRuns), compare(base, arm, inCPU))
			}
		}
		return nil
	}
}

// searches are the ways to look for a bug. A control must search as hard as what it controls: random
// schedules pass the fixed version in any case if only an aimed search finds the bug.
var searches = map[string]func(*hunt, context.Context) (hunted, error){
	"crashes":     func(h *hunt, ctx context.Context) (hunted, error) { return h.random(ctx, h.has, false, anyLength) },
	"random":      func(h *hunt, ctx context.Context) (hunted, error) { return h.random(ctx, h.has, true, anyLength) },
	"random-6":    ofLength(6),
	"random-25":   ofLength(25),
	"random-100":  ofLength(100),
	"fixed":       func(h *hunt, ctx context.Context) (hunted, error) { return h.random(ctx, h.fixed, true, anyLength) },
	"guided":      func(h *hunt, ctx context.Context) (hunted, error) { return h.guided(ctx, h.has, false) },
	"aimed":       func(h *hunt, ctx context.Context) (hunted, error) { return h.guided(ctx, h.has, true) },
	"changed":     (*hunt).changed,
	"fixed-aimed": func(h *hunt, ctx context.Context) (hunted, error) { return h.guided(ctx, h.fixed, true) },
}

// changed is aimed at all that differs between the two versions, and is told no function.
func (h *hunt) changed(ctx context.Context) (hunted, error) {
	untold := *h
	untold.aims, untold.work = nil, filepath.Join(h.work, "changed")
	return untold.guided(ctx, h.has, true)
}

// ofLength is the search with random schedules that all have so many events.
func ofLength(events int) func(*hunt, context.Context) (hunted, error) {
	return func(h *hunt, ctx context.Context) (hunted, error) { return h.random(ctx, h.has, true, events) }
}

// A bug is what some version of a system has and another one does not.
type bug struct {
	name        string
	dir, target string         // the harness
	env         []string       // NAME=VALUE
	modules     []string       // that have the version
	has, fixed  string         // versions; fixed may be open
	failure     *regexp.Regexp // what a run says in which the bug shows
	aims        []string       // suspected functions; without any the aim is what the fixed version changes
}

// open stands for the fixed version if there is none.
const open = "open"

// readBugs reads a file with a line for each bug.
func readBugs(file string) (bugs []bug, err error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r := csv.NewReader(f)
	r.Comment, r.TrimLeadingSpace, r.FieldsPerRecord = '#', true, 7
	for {
		fields, err := r.Read()
		if errors.Is(err, io.EOF) {
			return bugs, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w (write bug, directory and function, modules, version, fixed version, what fails, functions to aim at)", file, err)
		}
		harness := strings.Fields(fields[1])
		if line, column := r.FieldPos(1); len(harness) < 2 {
			return nil, fmt.Errorf("%s:%d:%d: no harness (write directory and function)", file, line, column)
		}
		failure, err := regexp.Compile(fields[5])
		if err != nil {
			line, column := r.FieldPos(5)
			return nil, fmt.Errorf("%s:%d:%d: %w", file, line, column, err)
		}
		bugs = append(bugs, bug{
			name: fields[0], dir: harness[0], target: harness[1], env: harness[2:],
			modules: strings.Fields(fields[2]), has: fields[3], fixed: fields[4], failure: failure, aims: strings.Fields(fields[6]),
		})
	}
}

// A hunt is the search for a bug. A run that fails is the find of a seed, and with the next run
// another seed begins.
type hunt struct {
	bug
	most, seeds int
	verbose     bool
	work        string // a directory
}

// all prints the line of the bug, and adds what each search has found.
func (h *hunt) all(ctx context.Context, names []string, found map[string][]hunted) error {
	fmt.Printf("| %s | %s | %s |", h.name, h.has, h.fixed)
	finds, again := 0, 0
	for _, name := range names {
		if h.fixed == open && (strings.HasPrefix(name, "fixed") || name == "changed" || name == "aimed" && len(h.aims) == 0) {
			found[name] = append(found[name], hunted{})
			fmt.Print(" |")
			continue
		}
		r, err := searches[name](h, ctx)
		if err != nil {
			return err
		}
		found[name] = append(found[name], r)
		fmt.Printf(" %v |", r)
		finds += len(r.finds)
		again += r.again
	}
	fmt.Printf(" %d of %d |\n", again, finds)
	return nil
}

// aim is what the aimed search of a version is told.
func (b *bug) aim(version string) build.Options {
	if len(b.aims) > 0 {
		return build.Options{Aims: b.aims}
	}
	other := b.fixed
	if version == b.fixed {
		other = b.has
	}
	return build.Options{Changed: b.modules[0] + "@" + other}
}

// build builds the harness with a version of the system. All searches share what is not aimed.
func (h *hunt) build(ctx context.Context, version string, aimed bool) (t campaign.Target, err error) {
	o, out := build.Options{}, version
	if aimed {
		o, out = h.aim(version), version+"-aimed"
	}
	var with []string
	for _, m := range h.modules {
		with = append(with, m+"@"+version)
	}
	if ctx, err = module.With(ctx, h.dir, with); err != nil {
		return t, err
	}
	t, err = makeTarget(ctx, h.dir, h.target, o, filepath.Join(h.work, out))
	t.Env = h.env
	return t, err
}

// hunted is what came of a search.
type hunted struct {
	runs  int
	after []stat.Cost // runs of each seed; without a find it is censored
	finds []wire.Outcome
	again int // finds that fail in the same way when they are run again
	cpu   time.Duration
}

func (h hunted) String() string {
	if len(h.finds) == 0 {
		return fmt.Sprintf("0 of %d", h.runs)
	}
	return fmt.Sprintf("%d of %d, %.0f s", len(h.finds), h.runs, h.cpu.Seconds()/float64(len(h.finds)))
}

// add adds the runs of a seed.
func (h *hunted) add(runs int, find *wire.Outcome) {
	h.runs += runs
	h.after = append(h.after, stat.Cost{Value: float64(runs), Censored: find == nil})
	if find != nil {
		h.finds = append(h.finds, *find)
	}
}

// The prices of a run. That in CPU time includes the start of campaigns, which random runs do not have.
func inRuns(hunted) float64  { return 1 }
func inCPU(h hunted) float64 { return h.cpu.Seconds() / float64(h.runs) }

// compare divides what a find costs one search by what it costs another, for the bugs that either finds.
func compare(one, other []hunted, price func(hunted) float64) stat.Interval {
	return stat.Bootstrap(func(pick stat.Pick) float64 {
		var ratios []float64
		for i := range one {
			if one[i].runs > 0 && other[i].runs > 0 && len(one[i].finds)+len(other[i].finds) > 0 {
				mean := func(h hunted) float64 { return price(h) * stat.MeanOf(h.after, pick(len(h.after))).Value }
				ratios = append(ratios, mean(one[i])/mean(other[i]))
			}
		}
		return stat.GeoMean(ratios)
	})
}

// leaveOutSoon leaves out faults that happen soon after a rare operation.
func leaveOutSoon(l *wire.Layout) {
	for i := range l.Kinds {
		if strings.HasSuffix(l.Kinds[i].Name, " soon") {
			l.Kinds[i].Weight = -1
		}
	}
}

// random runs random schedules, with or without faults soon after rare operations.
func (h *hunt) random(ctx context.Context, version string, soon bool, length int) (r hunted, err error) {
	t, err := h.build(ctx, version, false)
	if err != nil {
		return r, err
	}
	d, err := campaign.Describe(ctx, t, time.Minute)
	if err != nil {
		return r, err
	}
	if !soon {
		leaveOutSoon(&d.Layout)
	}
	before := rig.ChildrenCPU()
	runner := campaign.NewRunner(t, clusterTimeout)
	runs := 0
	for o, err := range runner.Each(ctx, randomSchedules(d.Layout, h.most, length), false) {
		if err != nil {
			return r, err
		}
		runs++
		if h.shows(&o) {
			r.add(runs, &o)
			runs = 0
		}
		if len(r.finds) == h.seeds {
			break
		}
	}
	if runs > 0 {
		r.add(runs, nil)
	}
	runner.Fresh()
	r.cpu = rig.ChildrenCPU() - before
	return r, r.replay(ctx, t)
}

// shows reports whether a run shows the bug.
func (h *hunt) shows(o *wire.Outcome) bool {
	if h.verbose && o.Fault != wire.OK {
		fmt.Fprintf(os.Stderr, "%s: %s\n", h.name, o.Text)
	}
	return o.Fault != wire.OK && h.failure.MatchString(o.Text)
}

// guided runs campaigns, each until a run shows the bug. They are guided at once, or else aimed
// at something.
func (h *hunt) guided(ctx context.Context, version string, aimed bool) (r hunted, err error) {
	t, err := h.build(ctx, version, aimed)
	if err != nil {
		return r, err
	}
	for seed := 1; r.runs < h.most && len(r.finds) < h.seeds; seed++ {
		c := campaign.Config{
			Target: t, Execs: uint64(h.most - r.runs), Seed: uint64(seed), Workers: runtime.NumCPU(), Feedback: guidance, AtOnce: !aimed,
			Timeout: clusterTimeout, Which: wire.Which{Sought: h.failure.String()},
		}
		name := "guided"
		if aimed {
			name, c.Goal = "aimed", ijon.ChangeGoal
		}
		if err := h.campaign(ctx, c, filepath.Join(h.work, name, version, fmt.Sprint("seed", seed)), &r); err != nil {
			return r, err
		}
	}
	return r, r.replay(ctx, t)
}

// campaign ends with the first run that shows the bug. What it does after that costs nothing.
func (h *hunt) campaign(ctx context.Context, c campaign.Config, dir string, r *hunted) error {
	searching, stop := context.WithCancel(ctx)
	defer stop()
	var find *wire.Outcome
	var cpu time.Duration // of a worker; the others take as long
	c.Received = func(m wire.Message) {
		if m.Spent != nil && find == nil {
			cpu = m.Spent.CPU
		}
		if m.Failure != nil && find == nil && h.shows(m.Failure) { // one that ended its process may be another
			find = m.Failure
			stop()
		}
	}
	done, err := trial.RunIn(searching, dir, c)
	if err != nil {
		return err
	}
	r.add(max(int(done.Runs), 1), find)
	r.cpu += cpu * time.Duration(c.Workers)
	return ctx.Err()
}

// replay runs the finds again.
func (h *hunted) replay(ctx context.Context, t campaign.Target) error {
	runner := campaign.NewRunner(t, clusterTimeout)
	defer runner.Fresh()
	for _, o := range h.finds {
		again, err := runner.Run(ctx, o.Input, false)
		if err != nil {
			return err
		}
		if again.Key == o.Key {
			h.again++
		}
	}
	return nil
}
