//go:build go1.27

package wire

import "bytes"

// ByName returns the funnels by their names.
func (f *Funnels) ByName() map[string]*Funnel {
	all := make(map[string]*Funnel, len(f.Each))
	for i := range f.Each {
		all[f.Each[i].Name] = &f.Each[i]
	}
	return all
}

// One run is often the nearest of many funnels, so a message has it only once.

// OmitRepeatedRuns removes each nearest run that is the same as the one before it.
func (f *Funnels) OmitRepeatedRuns() {
	var previous *Outcome
	for i := range f.Each {
		switch n := &f.Each[i].Nearest; {
		case n.Run == nil:
		case previous != nil && len(n.Run.Input) > 0 && bytes.Equal(n.Run.Input, previous.Input) && n.Run.Key == previous.Key:
			n.Run = nil
		default:
			previous = n.Run
		}
	}
}

// RestoreRepeatedRuns undoes [Funnels.OmitRepeatedRuns]. The funnels then share those runs.
func (f *Funnels) RestoreRepeatedRuns() {
	var previous *Outcome
	for i := range f.Each {
		if n := &f.Each[i].Nearest; n.Run != nil {
			previous = n.Run
		} else if n.Rank != 0 {
			n.Run = previous
		}
	}
}
