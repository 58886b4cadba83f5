package runner

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A replayer runs an input from the start, with a timeline. The name is that of a bug or another failure.
type replayer func(name string, input []byte) (wire.Outcome, error)

// A watcher makes a record of the messages of a worker.
type watcher struct {
	Record
	subject *Subject
	desc    *wire.Description
	bins    []string // by number: the names of those that are timed, and "" for the others
	replay  replayer
	control func(input []byte) (wire.Outcome, error) // runs it without the bugs; may be nil
	covered cover.Profile                            // has only the automatic crosses
	failed  map[string]uint64                        // the runs with the failure of each bug
	over    bool
	err     error
}

func newWatcher(j *Job, d *wire.Description, replay replayer) *watcher {
	w := &watcher{subject: &j.Subject, desc: d, replay: replay, failed: map[string]uint64{}}
	w.Record = Record{
		Subject: j.Subject.Name, Arm: j.Arm.Name, Seed: j.Seed, Setup: j.Setup, Limit: j.Limit,
		Bugs: map[string]Cost{}, Bins: map[string]Cost{}, Stages: map[string]Visits{},
	}
	if j.Subject.Bins {
		w.bins = binNames(d.Items)
	}
	return w
}

// binNames names the wanted bins of covergroups, as in "election: cross node.roles leader,candidate".
// The first word is the goal.
func binNames(items []probe.Item) (names []string) {
	for _, i := range items {
		for _, b := range i.Bins {
			name := ""
			if i.Group != "" && b.Kind == probe.Wanted {
				name = fmt.Sprintf("%s: %s %s.%s %s", i.Goal, i.Kind, i.Group, i.Name, b.Name)
			}
			names = append(names, name)
		}
	}
	return names
}

func (w *watcher) receive(m wire.Message) {
	cpu := round(m.Spent.CPU.Seconds())
	w.Charged = max(w.Charged, cpu)
	if m.Crosses != nil && w.subject.Effort { // they are sent seldom, so the last message counts even after the limit
		w.covered.AddCrosses(*m.Crosses)
	}
	if w.over {
		return
	}
	w.Spent.CPU = cpu + w.subject.Refining
	if w.Spent.exceeds(w.Limit) { // the runs since the last message do not count
		w.Spent, w.over = w.Spent.within(w.Limit), true
		return
	}
	if m.Spent.Since != nil {
		w.count(m.Spent.Since)
	}
	if m.Covered != nil && w.bins != nil {
		w.hit(m.Covered.First)
	}
	if m.Failure != nil {
		w.err = w.classify(m.Failure)
		w.Complete = !w.subject.Effort && len(w.subject.Bugs) > 0 && len(w.Bugs) == len(w.subject.Bugs)
		w.over = w.err != nil || w.Complete
	}
}

// count adds some runs. The first run that reaches a stage hits a new bin, and so ends with a message.
func (w *watcher) count(runs *wire.Runs) {
	w.Spent.Runs += runs.All
	for name, n := range runs.Reached {
		v, known := w.Stages[name]
		if !known {
			v.First = w.Spent
		}
		v.Runs += n
		w.Stages[name] = v
	}
}

// hit records the first hits of bins.
func (w *watcher) hit(bins []uint32) {
	for _, bin := range bins {
		name := w.bins[bin]
		if _, known := w.Bins[name]; !known && name != "" {
			w.Bins[name] = w.Spent
		}
	}
}

// classify credits a failure to the bug that it shows, if a replay from the start shows the same.
func (w *watcher) classify(o *wire.Outcome) error {
	alike := false
	for _, b := range w.subject.Bugs {
		matches := b.Matches(o)
		alike = alike || matches
		if matches {
			w.failed[b.Name]++
		}
		if !matches || w.Found(b.Name) {
			continue
		}
		doubt, err := w.doubt(&b, o.Input)
		if err != nil {
			return fmt.Errorf("replaying %s: %w", b.Name, err)
		}
		mayBeOfAnother := b.Env != nil && doubt == notReplayed
		switch {
		case doubt == "":
			w.Bugs[b.Name] = w.Spent
		case !mayBeOfAnother:
			w.note("a failure like " + b.Name + " " + doubt)
		}
	}
	if alike {
		return nil
	}
	return w.addOther(o)
}

// doubt says why a failing input does not show a bug, or returns "" if it does.
func (w *watcher) doubt(b *Bug, input []byte) (string, error) {
	again, err := w.replay(b.Name, input)
	if doubt := b.Doubt(&again); err != nil || doubt != "" || w.control == nil {
		return doubt, err
	}
	without, err := w.control(input)
	if without.Ending != wire.OK && without.Check == again.Check {
		return "came without the bug too: " + again.Key, err
	}
	return "", err
}

// addOther counts a failure that is none of the bugs, and keeps the first of each key. The worker may
// also report one that is not sought, if that has ended its process.
func (w *watcher) addOther(o *wire.Outcome) error {
	if i := slices.IndexFunc(w.Others, func(other Other) bool { return other.Key == o.Key }); i >= 0 {
		w.Others[i].Runs++
		return nil
	}
	w.Others = append(w.Others, Other{Key: o.Key, First: w.Spent, Runs: 1})
	if o.Ending == wire.Hang { // its replay would take as long
		return nil
	}
	_, err := w.replay(fmt.Sprint("other ", len(w.Others)), o.Input)
	return err
}

// noteAside notes the failing runs that the search has not reported, unless the subject knows them.
func (w *watcher) noteAside(all []progress.Aside) {
	for _, a := range all {
		if a.Class != wire.Known {
			w.note(fmt.Sprintf("the search has set aside a failure as %s: %s", a.Title(), a.Key))
		}
	}
}

func (w *watcher) note(text string) {
	w.Notes = ordered.Add(w.Notes, text)
}
