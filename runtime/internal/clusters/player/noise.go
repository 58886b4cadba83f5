//go:build go1.27

package player

import (
	"os"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file has the runs that report what differs between their views, and do not fail: twins, and the simple
// runs from which masks are learnt.

// playTwin waits until a moment, reports what has changed by then, and ends the run.
func (vw *views) playTwin(base *baseline, t *view.Moment) {
	for base != nil && Now() < t.At {
		vw.block.Status.Progress++
		time.Sleep(max(0, min(t.At-Now(), progressTime)))
	}
	if t.Writes {
		for _, w := range repeatAll(vw.writes()) {
			vw.viewed.Noise = append(vw.viewed.Noise, view.Noise{Place: w.Text, By: view.Time})
		}
	} else if base != nil {
		for _, d := range vw.diff(base.of[t.Machine], vw.takeView(t.Machine), view.Time) {
			vw.viewed.Noise = append(vw.viewed.Noise, view.Noise{Difference: d, By: view.Time})
		}
	}
	vw.saveViews()
	os.Exit(0)
}

// learnBaseline is agreeingViews for a run that learns. It returns nil if the cluster is not well.
func (vw *views) learnBaseline() *baseline {
	const mostSilent = 3 // methods that may block by design
	machines := vw.viewers()
	time.Sleep(spec.Patience) // or slow replication would look like noise
	if vw.order.Empty || len(vw.order.Partial) > 0 {
		vw.learnRefusals()
	}
	first := vw.takeView(machines[0])
	if vw.noteNoise(first, first, view.Time); len(vw.methods) == 0 || len(vw.viewed.Noise) > mostSilent {
		return nil
	}
	time.Sleep(2 * time.Second) // a clock may count whole seconds
	first = vw.noteNoise(first, vw.takeView(machines[0]), view.Time)
	base := &baseline{map[string]*view.Node{machines[0]: first}, Now()}
	for _, machine := range machines[1:] {
		base.of[machine] = vw.learn(first, view.Machines, machine)
	}
	return base
}

// learnRefusals reports the errors by which the machines send a client to another one. A run without calls
// reports those that may be such errors, and ends.
func (vw *views) learnRefusals() {
	var all []*view.Node
	for _, machine := range vw.viewers() {
		all = append(all, vw.takeView(machine))
	}
	if !vw.order.Empty {
		vw.viewed.Refusals = view.Refusals(all, vw.order.Partial)
		vw.order.Refusals = append(vw.order.Refusals, vw.viewed.Refusals...)
		return
	}
	vw.viewed.Refusals = view.PartialErrors(all, func(call *view.Node) bool {
		return vw.allows(view.Machines, all[0], view.Difference{Fields: []string{call.Field}})
	})
	vw.saveViews()
	os.Exit(0)
}

// noteWriters reports the calls that should only have moved the leader, and whose arguments are new in some answers.
func (vw *views) noteWriters(calls []view.Move, noise []view.Noise) {
	for _, call := range calls {
		for _, n := range noise {
			for _, text := range call.Sent {
				if strings.Contains(n.Is+n.SentIs, text) && !strings.Contains(n.Was+n.SentWas, text) {
					vw.viewed.Writers = append(vw.viewed.Writers, call.Method)
				}
			}
		}
	}
}

// learn is expect for a run that learns. It returns the new view, or ends the run if that lacks an answer.
func (vw *views) learn(before *view.Node, c view.Change, machine string) *view.Node {
	latest := vw.takeView(machine)
	for until, pause := Now()+spec.Patience, 4*firstPause; Now() < until && len(vw.diff(before, latest, c)) > 0; pause *= 4 {
		time.Sleep(min(pause, until-Now()))
		latest = vw.takeView(machine)
	}
	if latest.Contains(view.Silent) { // it has not made all changes, so it would count against their noise
		os.Exit(0)
	}
	return vw.noteNoise(before, latest, c)
}

// noteNoise reports the differences between two views, and leaves them out for the rest of the run. It
// returns the second view.
func (vw *views) noteNoise(before, after *view.Node, c view.Change) *view.Node {
	for _, d := range vw.diff(before, after, c) {
		if d.Around && c == view.Time { // such as the ID of a trace after a value
			d.Data, d.About = false, false
		}
		n := view.Noise{Difference: d, By: c}
		if c != view.Time {
			n.Scalars = vw.lostScalars(d)
		}
		for _, client := range vw.Views {
			if n.Sources = append(n.Sources, client.Sources(d.Place, d.Was)...); c == view.Machines {
				n.Sources = append(n.Sources, client.Sources(d.Place, d.Is)...)
			}
		}
		if !d.Silent || !vw.filter.Masked[d.Field()] {
			vw.viewed.Noise = append(vw.viewed.Noise, n)
		}
		switch {
		case d.Silent:
			vw.stopCalling(d)
		case (d.Data || d.Failed) && c == view.Leader: // the method may have stored it, and later changes should see it
		case d.Data || d.Failed:
			vw.filter.Expired[d.Place] = true
		default:
			vw.filter.Masked[d.Path] = true
		}
	}
	return after
}

// lostScalars returns the scalars of a difference, and marks each that a call has sent.
func (vw *views) lostScalars(d view.Difference) []view.Scalar {
	all := d.Lost()
	for i, s := range all {
		all[i].Sent = slices.ContainsFunc(vw.Views, func(client view.Client) bool { return client.HasSent(d.Place, s.Text) })
	}
	return all
}
