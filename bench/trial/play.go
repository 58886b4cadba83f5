package trial

import (
	"cmp"
	"context"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Plan is one campaign to run.
type Plan struct {
	Measure string
	Arm     Arm
	Seed    uint64
	Budget  float64 // events
	CPU     float64 // seconds, of an engine that is not ours
}

// Run runs a campaign of our engine on a target that was built for its arm.
func (s *Build) Run(ctx context.Context, t campaign.Target, p Plan) (Campaign, error) {
	t.Env = append(slices.Clone(t.Env), s.Env...)
	w := &watcher{result: Campaign{Measure: p.Measure, Subject: s.Name, Arm: p.Arm.Name, Seed: p.Seed, Budget: p.Budget}, best: map[int32]float64{}}
	if p.Measure == States {
		w.goal = p.Arm.declared()
		var err error
		if w.desc, err = campaign.Describe(ctx, t, campaign.DefaultTimeout); err != nil {
			return w.result, err
		}
	}
	dir, err := os.MkdirTemp(s.dir, "campaign-")
	if err != nil {
		return w.result, err
	}
	defer os.RemoveAll(dir)
	enough, stop := context.WithCancel(ctx)
	defer stop()
	w.stop = stop
	r, err := RunIn(enough, dir, campaign.Config{
		Target: t, Events: uint64(p.Budget), Seed: p.Seed, Workers: 1, Timeout: campaign.DefaultTimeout,
		Feedback: p.Arm.feedback, Goal: p.Arm.goal, Length: p.Arm.length, AtOnce: p.Arm.atOnce,
		Unminimized: true, Unmuted: p.Arm.unmuted, NoSnapshots: p.Arm.noSnapshots,
		KeepGoing: p.Measure == States, Received: w.heard, Failed: w.failed,
	})
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return w.result, err
	}
	w.result.Runs = r.Runs
	w.end(p)
	return w.result, s.Control.review(ctx, s, &w.result, w.find)
}

// RunIn runs a campaign in a new directory.
func RunIn(ctx context.Context, dir string, c campaign.Config) (_ *campaign.Result, err error) {
	if c.Folder, err = campaign.Open(dir, "", campaign.Info{Target: c.Target.Name, Dir: c.Target.Dir}); err != nil {
		return nil, err
	}
	defer c.Folder.Close()
	return campaign.Run(ctx, c)
}

// A watcher collects the result of a campaign from what the worker reports.
type watcher struct {
	result Campaign
	goal   string // of the situations that count; empty for all
	desc   *wire.Description
	best   map[int32]float64
	find   find
	fail   Cost // when the first failure came
	latest Cost // of the latest message
	stop   func()
}

func (w *watcher) heard(m wire.Message) {
	at := Cost{float64(m.Spent.Events), m.Spent.CPU.Seconds()}
	if at.Events >= w.latest.Events {
		w.latest = at
	}
	switch {
	case m.Failure != nil && w.fail == Cost{}:
		w.fail = at
	case m.Covered != nil && w.desc != nil:
		for _, bin := range m.Covered.First {
			if name := binName(w.desc.Items, int(bin), w.goal); name != "" {
				w.result.Hits = append(w.result.Hits, Hit{name, at})
			}
		}
	case m.Stats != nil && w.desc != nil:
		w.result.Values = max(w.result.Values, m.Stats.Values)
		w.improve(m.Stats.Best, at)
	}
}

// frozen are the groups whose bins are compared. They were declared before any
// campaign was measured, and have not changed since.
var frozen = map[string]bool{"cluster": true, "member": true}

// binName is the name of a bin that is compared, and empty for others. An arm with a goal is
// compared by what has that goal.
func binName(items []ijon.Item, bin int, goal string) string {
	for k := range items {
		i := &items[k]
		if bin >= len(i.Bins) {
			bin -= len(i.Bins)
			continue
		}
		if b := i.Bins[bin]; frozen[i.Group] && b.Kind == ijon.Wanted && (goal == "" || i.Goal == goal) {
			return i.Kind + " " + i.Group + "." + i.Name + " " + b.Name
		}
		break
	}
	return ""
}

// improve records the values of max annotations that are higher than before.
func (w *watcher) improve(values []wire.Best, at Cost) {
	for _, b := range values {
		if int(b.ID) >= len(w.desc.Annotations) || w.desc.Annotations[b.ID].Verb != ijon.VerbMax {
			continue
		}
		v, err := strconv.ParseFloat(strings.TrimSpace(b.Value), 64)
		if old, ok := w.best[b.ID]; err == nil && (!ok || v > old) {
			w.best[b.ID] = v
			w.result.Best = append(w.result.Best, Best{w.desc.Annotations[b.ID].Name, v, at})
		}
	}
}

// failed is called with a failure after that has been run again, alone.
func (w *watcher) failed(f *campaign.Failure) {
	if w.result.Measure != Bugs {
		w.result.Note = "it fails: " + f.Key // the module as it is should not
		return
	}
	w.stop()
	if f.Hits == 0 {
		w.result.Note = "a failure that did not come again: " + f.Key
		return
	}
	w.result.Found, w.result.Key = true, f.Key
	w.find = find{f.Input, f.Oracle}
}

// end fills in what the campaign cost. A failure after the end of the budget, in
// the run that exceeded it, does not count.
func (w *watcher) end(p Plan) {
	w.result.Cost = w.latest
	if w.result.Found {
		w.result.Cost = w.fail
	}
	if w.result.Events > p.Budget {
		w.result.Events = p.Budget
		w.result.Found = false
	}
}
