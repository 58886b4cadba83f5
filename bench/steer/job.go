package steer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/bench/trial"
	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// The arms are the values of ijongo fuzz -x steer. goalArm+NAME is the default with -goal NAME.
const (
	Random  = string(wire.SteerOff)
	Blind   = string(wire.SteerBlind)
	Faults  = string(wire.SteerFaults)
	Default = string(wire.SteerOn)
	goalArm = "goal-"
)

// A Job is one campaign.
type Job struct {
	Subject Subject
	Arm     string
	Seed    uint64
	Limit   time.Duration // of CPU time

	Target campaign.Target // built for the subject
	Edges  []*cover.Edge   // of its counters
	Finds  string          // a directory for the input and timeline of each failure that looks like a bug

	Scenarios map[string]string // by bug: the file for its first find, as a scenario of the package
}

// timeout is for one run, also on a busy machine.
const timeout = 10 * time.Minute

// config is the campaign as ijongo fuzz -workers 1 -keep-going would set it up.
func (j *Job) config() campaign.Config {
	c := campaign.Config{
		Target: j.Target, Edges: j.Edges, Seed: j.Seed, Workers: 1, Timeout: timeout,
		KeepGoing: true, Unminimized: true, ConfirmOnce: true,
		Feedback: []string{"edges", "set", "max", "bins", "archive"}, Which: j.Subject.sought(),
	}
	c.Target.Name, c.Target.MemLimit = j.Subject.Test, campaign.DefaultMemLimit
	c.Target.Env = slices.Concat(j.Subject.Env, []string{wire.EnvKnown + "=" + j.Subject.Known})
	c.Steer = wire.SteerMode(j.Arm)
	if goal, ok := strings.CutPrefix(j.Arm, goalArm); ok {
		c.Steer, c.Goal, c.AtOnce = wire.SteerOn, goal, true
	}
	return c
}

// sought selects the failures of the bugs and no others.
func (s *Subject) sought() wire.Which {
	var patterns []string
	for _, b := range s.Bugs {
		patterns = append(patterns, b.Failure)
	}
	const nothing = `[^\s\S]`
	return wire.Which{Sought: cmp.Or(strings.Join(patterns, "|"), nothing), Apart: s.Apart}
}

// Run runs the campaign in an empty directory.
func (j *Job) Run(ctx context.Context, dir string) (*Record, error) {
	c := j.config()
	d, err := campaign.Describe(ctx, c.Target, timeout)
	if err != nil {
		return nil, err
	}
	runner := campaign.NewRunner(c.Target, timeout)
	defer runner.Fresh()
	var last []byte // several bugs may fail the same check
	var o wire.Outcome
	inputs := map[string][]byte{} // the last that was replayed for each bug
	w := newWatcher(j, d, func(b *Bug, input []byte) (_ wire.Outcome, err error) {
		if last == nil || !bytes.Equal(input, last) {
			if o, err = runner.Run(ctx, input, true); err != nil {
				return o, err
			}
			last = input
		}
		inputs[b.Name] = input
		return o, j.save(b, input, &o)
	})
	searching, stop := context.WithCancel(ctx)
	defer stop()
	c.Received = func(m wire.Message) {
		if w.receive(m); w.over {
			stop()
		}
	}
	r, err := trial.RunIn(searching, dir, c)
	if err := cmp.Or(ctx.Err(), err, w.err); err != nil {
		return nil, err
	}
	if !w.over {
		return nil, errors.New("the campaign ended before its limit")
	}
	w.Runs = r.Runs
	for _, b := range j.Subject.Bugs {
		if _, found := w.First[b.Name]; found && j.Scenarios[b.Name] != "" {
			if err := j.saveScenario(ctx, runner, &b, inputs[b.Name]); err != nil {
				return nil, fmt.Errorf("the scenario of %s: %w", b.Name, err)
			}
		}
	}
	return &w.Record, nil
}

// saveScenario writes the find of a bug with the settings that ijongo replay needs to build it.
func (j *Job) saveScenario(ctx context.Context, r *campaign.Runner, b *Bug, input []byte) error {
	subject := j.Subject
	info := campaign.Info{Target: subject.Test, With: subject.Build.With}
	info.Passes = subject.Known
	info.Env = slices.DeleteFunc(slices.Clone(subject.Env), func(v string) bool { return strings.HasPrefix(v, wire.EnvSet+"=") }) // its lines "set" say that
	s, o, err := info.Scenario(ctx, r, j.Target.Dir, input)
	if err != nil {
		return err
	}
	if !b.Matches(&o) {
		return errors.New("it does not fail as its input does")
	}
	for _, path := range subject.Build.Annotations() {
		if path, err = filepath.Rel(subject.Build.Dir, path); err != nil {
			return err
		}
		s.Build.Annotations = append(s.Build.Annotations, path)
	}
	return os.WriteFile(j.Scenarios[b.Name], s.Format(), 0o644)
}

var nonWord = regexp.MustCompile(`\W+`)

// save keeps a replayed failure, so that a reader can check that it is the bug.
func (j *Job) save(b *Bug, input []byte, o *wire.Outcome) error {
	if err := os.MkdirAll(j.Finds, 0o755); err != nil {
		return err
	}
	name := filepath.Join(j.Finds, nonWord.ReplaceAllString(fmt.Sprintf("%s %s %s %d", j.Subject.Name, b.Name, j.Arm, j.Seed), "-"))
	text := o.Text + "\n" + strings.Join(o.Timeline, "\n") + "\n"
	return errors.Join(os.WriteFile(name+".input", input, 0o644), os.WriteFile(name+".txt", []byte(text), 0o644))
}

// A replayer runs an input from the start, with a timeline.
type replayer func(b *Bug, input []byte) (wire.Outcome, error)

// A watcher makes a record of the messages of a worker.
type watcher struct {
	Record
	bugs   []Bug
	desc   *wire.Description
	bins   []string // names of those that are timed, by number; empty for the others
	replay replayer
	over   bool
	err    error
}

func newWatcher(j *Job, d *wire.Description, replay replayer) *watcher {
	w := &watcher{bugs: j.Subject.Bugs, desc: d, replay: replay}
	w.Record = Record{Subject: j.Subject.Name, Arm: j.Arm, Seed: j.Seed, First: map[string]float64{}, Best: map[string][]Level{}}
	w.Limit = j.Limit.Seconds()
	if j.Subject.Set == Goals {
		w.bins = binNames(d.Items)
	}
	return w
}

// binNames names the wanted bins of crosses, each beginning with its goal and a colon.
func binNames(items []ijon.Item) (names []string) {
	for _, i := range items {
		for _, b := range i.Bins {
			name := ""
			if i.Kind == "cross" && b.Kind == ijon.Wanted {
				name = fmt.Sprintf("%s: %s %s", i.Goal, i.Group, b.Name)
			}
			names = append(names, name)
		}
	}
	return names
}

func (w *watcher) receive(m wire.Message) {
	at := m.Spent.CPU.Seconds()
	w.Charged = max(w.Charged, at)
	if w.over {
		return
	}
	w.CPU = min(at, w.Limit)
	if w.over = at > w.Limit; w.over {
		return // the run that passes the limit does not count
	}
	if m.Stats != nil {
		w.climb(m.Stats)
	}
	if m.Covered != nil && w.bins != nil {
		for _, bin := range m.Covered.First {
			w.note(w.bins[bin])
		}
	}
	if m.Failure != nil {
		w.err = w.classify(m.Failure)
		w.Complete = len(w.bugs) > 0 && len(w.First) == len(w.bugs)
		w.over = w.err != nil || w.Complete
	}
}

// note records the first time of a name.
func (w *watcher) note(name string) {
	if _, known := w.First[name]; !known && name != "" {
		w.First[name] = w.CPU
	}
}

// climb records new values of the max annotations.
func (w *watcher) climb(s *wire.Stats) {
	for _, b := range s.Best {
		w.raise(w.desc.Annotations[b.ID].Name, b.Value)
	}
	if s.Steering != nil {
		for _, t := range s.Steering.Topics {
			w.raise(t.Name, t.Best)
		}
	}
}

func (w *watcher) raise(name, value string) {
	isMax := slices.ContainsFunc(w.desc.Annotations, func(a ijon.Annotation) bool { return a.Name == name && a.Verb == ijon.VerbMax })
	v, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
	if levels := w.Best[name]; isMax && err == nil && (levels == nil || v > levels[len(levels)-1].Value) {
		w.Best[name] = append(levels, Level{v, w.CPU})
	}
}

// classify credits a failure to the bug that it shows, if a replay from the start shows the same.
func (w *watcher) classify(o *wire.Outcome) error {
	for _, b := range w.bugs {
		if _, found := w.First[b.Name]; found || !b.Matches(o) {
			continue
		}
		again, err := w.replay(&b, o.Input)
		if err != nil {
			return fmt.Errorf("replaying %s: %w", b.Name, err)
		}
		if doubt := b.Doubt(&again); doubt == "" {
			w.note(b.Name)
		} else if note := "a failure like " + b.Name + " " + doubt; !slices.Contains(w.Notes, note) {
			w.Notes = append(w.Notes, note)
		}
	}
	return nil
}

// lastLines is the end of a timeline.
const lastLines = 100

// Doubt says why a replay does not show the bug, or is empty if it does.
func (b *Bug) Doubt(o *wire.Outcome) string {
	has := func(lines []string, pattern string) bool {
		return regexp.MustCompile(pattern).MatchString(strings.Join(lines, "\n"))
	}
	switch {
	case !b.Matches(o):
		return "did not replay"
	case b.Evidence != "" && !has(o.Timeline, b.evidence(o)):
		return "lacked its evidence"
	case b.Absent != "" && has(o.Timeline[max(0, len(o.Timeline)-lastLines):], b.Absent):
		return fmt.Sprintf("ended with %q", b.Absent)
	}
	return ""
}

var lacks = regexp.MustCompile(`lacks (\w+)`)

// evidence is the pattern for the timeline of a failure.
func (b *Bug) evidence(o *wire.Outcome) string {
	if m := lacks.FindStringSubmatch(o.Text); m != nil {
		return strings.ReplaceAll(b.Evidence, lostBytes, regexp.QuoteMeta(fmt.Sprint([]byte(m[1]))))
	}
	return b.Evidence
}

// Matches reports whether a run has the failure of the bug, whatever its cause.
func (b *Bug) Matches(o *wire.Outcome) bool {
	return o.Fault != wire.OK && regexp.MustCompile(b.Failure).MatchString(o.Text)
}
