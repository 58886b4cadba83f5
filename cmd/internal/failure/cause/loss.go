package cause

import (
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds where the write is made that a power cut has to lose, for nodes and for clusters.

// A Loss is the place of a write that a failure needs to lose.
type Loss struct {
	Write
	Place Place

	anyFile   bool // the place writes several files, whose names are data
	LacksSync bool // the write is not synced next, even without the power cut
	IsHabit   bool // nor are most writes of its place
}

// Includes reports whether a write, which may be nil, is made at the place of x.
func (x *Loss) Includes(w *Write) bool {
	return w != nil && x.Place.Begins(w.Calls) && (x.anyFile || SameFile(x.Name, w.Name))
}

func (x *Loss) IsLike(other *Loss) bool { return x.Includes(&other.Write) && other.Includes(&x.Write) }

// A Disks is how the experiments of an engine keep writes from being lost.
type Disks interface {
	// Sparing returns the writes that the power cut with the mark at an index of the trail may lose. The experiment for
	// the index of one of them keeps that write, and those before it.
	Sparing(s *scenario.Scenario, p *wire.Played, mark int) (all []Write, through func(int) wire.Experiment)

	// OtherTrails returns runs with the settings of s that show which writes the code syncs.
	OtherTrails(l *lab.Lab, s *scenario.Scenario) []*wire.Played
}

// LossOf returns the loss that a failing scenario needs, or nil.
func LossOf(l *lab.Lab, s *scenario.Scenario, d Disks) *Loss {
	w, uncut := NeededWrite(l, s, d)
	if w == nil || len(w.Calls) == 0 {
		return nil
	}
	p, _ := l.Trail(lab.With(uncut, wire.Experiment{}))
	seen := WritesOf(p)
	isItself := func(other Write) bool { // the runs may part at the trigger of the power cut
		return other.Machine == w.Machine && other.Number == w.Number && slices.Equal(other.Calls, w.Calls)
	}
	i := slices.IndexFunc(seen, isItself)
	x := &Loss{Write: *w, LacksSync: i >= 0 && !seen[i].isSynced()}

	for _, p := range d.OtherTrails(l, s) {
		seen = append(seen, WritesOf(p)...)
	}
	if l.Err() != nil { // the place would differ from that of another failure of the same bug
		return nil
	}
	x.Place = placeOfWrite(w.Calls, seen)
	x.anyFile = x.Place.IsInSystem() && writesSeveralFiles(madeAt(x.Place, seen))
	synced := syncRate(ordered.Filter(seen, func(other Write) bool { return x.Includes(&other) }))
	x.LacksSync = x.LacksSync || synced.Runs > 0 && synced.Hits == 0
	x.IsHabit = x.LacksSync && isSeldom(synced)
	return x
}

// NeededWrite returns the last write that a failing scenario needs to lose: the run passes if that write and those
// before it survive, and fails if only those before it do. It also returns the scenario without that power cut. The
// write is nil if there is none.
func NeededWrite(l *lab.Lab, s *scenario.Scenario, d Disks) (_ *Write, uncut *scenario.Scenario) {
	for _, cut := range slices.Backward(PowerCuts(s)) {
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
			writes, through := d.Sparing(s, p, mark)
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

var digits = regexp.MustCompile(`\d+`)

// RoleOf returns the name of a file without its digits, because files are numbered differently in each run.
func RoleOf(file string) string { return digits.ReplaceAllString(file, "") }

// SameFile reports whether two files have one role.
func SameFile(a, b string) bool { return RoleOf(a) == RoleOf(b) }

// PowerCuts returns the indexes of the steps that cut the power.
func PowerCuts(s *scenario.Scenario) []int {
	return edit.Where(s, func(step scenario.Step) bool { return step.Verb == scenario.PowerCut })
}

// MarksOf returns the indexes of the points at which a step has acted on a node.
func MarksOf(p *wire.Played, step int) (marks []int) {
	for i, point := range p.Trail {
		if point.Kind == wire.PointActed && point.Step == step {
			marks = append(marks, i)
		}
	}
	return marks
}

// DiffersFrom reports whether both losses are known, and are of other writes.
func (x *Loss) DiffersFrom(other *Loss) bool { return x != nil && other != nil && !x.IsLike(other) }
