package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// anchors returns the visits that step i of a run could wait for, the most promising first.
//
// A crash often interrupts work that frequent calls have begun and that a rare call would have finished. The
// rare call is a good anchor, but only a run without the crash shows it.
func (k *shrinker) anchors(w witness, l *visit.Log, i int) []visit.Anchor {
	s, all := w.Steps[i], l.Anchors(w.Steps[i], i)
	acts, acted := l.Acted[i]
	victim := l.Victim(s, acts)
	if !s.IsCrash() || s.IsWindow() || !acted || victim == "" || edit.Triggered(s) && s.Delay == 0 && len(all) > 0 && all[0].Coincidence < visit.Significant {
		return all
	}
	next := slices.DeleteFunc(k.visitsWithout(w, i).Around(acts, acts+edit.Settle), func(a visit.Anchor) bool { return a.Machine != victim })
	if len(next) == 0 {
		return all
	}
	next[0].Acts = next[0].At
	at := slices.IndexFunc(all, func(a visit.Anchor) bool { return a.Machine != victim || a.Coincidence > 2*next[0].Coincidence })
	if at < 0 {
		at = len(all)
	}
	return slices.Insert(all, at, next[0])
}

// visitsWithout returns the visits of a run that is like w up to step i, in which step i does nothing.
func (k *shrinker) visitsWithout(w witness, i int) *visit.Log {
	return k.visitsOf(edit.Watching(w.Scenario, i, edit.Settle), true)
}
