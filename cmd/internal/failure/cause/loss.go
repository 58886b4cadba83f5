package cause

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds where the write is made that a power cut has to lose, for nodes and for clusters.

// A loss is the place of a write that a failure needs to lose.
type loss struct {
	write
	place place

	anyFile   bool // the place writes several files, whose names are data
	lacksSync bool // the write is not synced next, even without the power cut
	isHabit   bool // nor are most writes of its place
}

// includes reports whether a write, which may be nil, is made at the place of x.
func (x *loss) includes(w *write) bool {
	return w != nil && x.place.begins(w.stack) && (x.anyFile || SameFile(x.Name, w.Name))
}

func (x *loss) isLike(other *loss) bool { return x.includes(&other.write) && other.includes(&x.write) }

// A disks is how the experiments of an engine keep writes from being lost.
type disks interface {
	// sparing returns the writes that the power cut with the mark at an index of the trail may lose. The experiment for
	// the index of one of them keeps that write, and those before it.
	sparing(s *scenario.Scenario, p *wire.Played, mark int) (all []write, through func(int) wire.Experiment)

	// otherTrails returns runs with the settings of s that show which writes the code syncs.
	otherTrails(l *lab.Lab, s *scenario.Scenario) []*wire.Played
}

// lossOf returns the loss that a failing scenario needs, or nil.
func lossOf(l *lab.Lab, s *scenario.Scenario, d disks) *loss {
	w, uncut := neededWrite(l, s, d)
	if w == nil || len(w.stack) == 0 {
		return nil
	}
	p, _ := l.Trail(lab.With(uncut, wire.Experiment{}))
	seen := writesOf(p)
	isItself := func(other write) bool { // the runs may part at the trigger of the power cut
		return other.Machine == w.Machine && other.Number == w.Number && slices.Equal(other.stack, w.stack)
	}
	i := slices.IndexFunc(seen, isItself)
	x := &loss{write: *w, lacksSync: i >= 0 && !seen[i].isSynced()}

	for _, p := range d.otherTrails(l, s) {
		seen = append(seen, writesOf(p)...)
	}
	if l.Err() != nil { // the place would differ from that of another failure of the same bug
		return nil
	}
	x.place = placeOfWrite(w.stack, seen)
	x.anyFile = x.place.isInSystem() && writesSeveralFiles(madeAt(x.place, seen))
	synced := syncRate(ordered.Filter(seen, func(other write) bool { return x.includes(&other) }))
	x.lacksSync = x.lacksSync || synced.Runs > 0 && synced.Hits == 0
	x.isHabit = x.lacksSync && isSeldom(synced)
	return x
}

// neededWrite returns the last write that a failing scenario needs to lose: the run passes if that write and those
// before it survive, and fails if only those before it do. It also returns the scenario without that power cut. The
// write is nil if there is none.
func neededWrite(l *lab.Lab, s *scenario.Scenario, d disks) (_ *write, uncut *scenario.Scenario) {
	for _, cut := range slices.Backward(powerCuts(s)) {
		// A later power cut would give a run that is spared this one another chance to fail, so it has become a kill.
		killed := edit.Killed(s, cut)
		if l.Fails(killed) {
			s = killed
			continue
		}
		p, fails := l.Trail(lab.With(s, wire.Experiment{}))
		marks := MarksOf(p, cut)
		if !fails || len(marks) == 0 {
			return nil, nil
		}
		for _, mark := range slices.Backward(marks) {
			writes, through := d.sparing(s, p, mark)
			passes := func(i int) bool { return !l.FailsIn(lab.With(s, through(i))) }
			if last := len(writes) - 1; last >= 0 && passes(last) {
				if first, _ := lab.Edge(last, -1, passes); l.Err() == nil {
					return &writes[first], edit.Without(s, cut)
				}
			}
		}
		return nil, nil
	}
	return nil, nil
}

// sparing syncs all disks after a write. What an earlier power cut has lost by then stays lost.
func (ofNodes) sparing(_ *scenario.Scenario, p *wire.Played, mark int) ([]write, func(int) wire.Experiment) {
	return writesBefore(p, mark), func(i int) wire.Experiment { return wire.Experiment{SyncAfter: i + 1} }
}

// otherTrails runs random inputs, because a shrunk scenario of nodes has few of the operations and their arguments.
func (ofNodes) otherTrails(l *lab.Lab, s *scenario.Scenario) (all []*wire.Played) {
	const runs = 32
	for _, read := range l.ReadRandom(runs) {
		in, err := repro.Reported(read)
		if err != nil {
			l.Stop(err)
			return nil
		}
		random := in.Scenario
		if random == nil { // the harness does not work with the settings of this input
			continue
		}
		random.Set = s.Set
		o := l.One(lab.With(random, wire.Experiment{Trail: true}))
		if o.Played == nil { // each further run might cost a process or a timeout too
			break
		}
		all = append(all, o.Played)
	}
	return all
}
