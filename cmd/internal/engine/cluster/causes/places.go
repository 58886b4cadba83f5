package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file has the places of a cluster's failure: where the lost write is made, and where stuck goroutines wait.

// disks keeps the writes of a cluster from being lost.
type disks struct{}

// Sparing spares the calls since the previous power cut, whose losses have led to the run as it is.
func (disks) Sparing(s *scenario.Scenario, p *wire.Played, mark int) ([]cause.Write, func(int) wire.Experiment) {
	cut := p.Trail[mark]
	var from time.Duration
	for _, point := range p.Trail[:mark] {
		if point.Kind == wire.PointActed && point.Machine == cut.Machine && slices.Contains(cause.PowerCuts(s), point.Step) {
			from = point.At
		}
	}
	writes := ordered.Filter(cause.WritesBefore(p, mark), func(w cause.Write) bool { return w.Machine == cut.Machine && w.Began >= from })
	slices.SortStableFunc(writes, ordered.By(func(w cause.Write) time.Duration { return w.Began }))
	return writes, func(i int) wire.Experiment {
		return wire.Experiment{From: from, Until: writes[i].Began + 1, Spare: wire.SpareLoss}
	}
}

// OtherTrails lets the workloads run without faults, because a shrunk scenario may end after a few writes.
func (disks) OtherTrails(l *lab.Lab, s *scenario.Scenario) (all []*wire.Played) {
	const runs, length = 2, 5 * time.Second
	calm := s.Clone()
	calm.Steps = []scenario.Step{{At: length, Action: edit.Wait}}
	for n := range runs {
		p, _ := l.Trail(lab.With(lab.Rating.Of(calm, n), wire.Experiment{}))
		all = append(all, p)
	}
	return all
}

// provenLoss returns the loss of a scenario, if the run passes once the writes of that place survive. With other losses a
// run may also pass by luck.
func provenLoss(l *lab.Lab, s *scenario.Scenario) *cause.Loss {
	x := cause.LossOf(l, s, disks{})
	if x == nil || len(lostBy(l, []*finding{{loss: x}}, s)) == 0 {
		return nil
	}
	return x
}

// lostBy returns the causes at whose places a failing scenario writes, if it passes once all those writes survive.
// That is what fixing these bugs would do.
func lostBy(l *lab.Lab, causes []*finding, s *scenario.Scenario) []*finding {
	causes = ordered.Filter(causes, func(c *finding) bool { return c.loss != nil })
	if len(causes) == 0 || len(cause.PowerCuts(s)) == 0 {
		return nil
	}
	p, fails := l.Trail(lab.With(s, wire.Experiment{}))
	writes := cause.WritesOf(p)
	passesWithout := func(fixed ...*finding) bool {
		x := wire.Experiment{Until: scenario.MaxDuration, Spare: wire.SpareLoss}
		spared := map[uint32]bool{}
		for _, w := range writes {
			spared[w.Hash] = spared[w.Hash] || slices.ContainsFunc(fixed, func(c *finding) bool { return c.loss.Includes(&w) })
		}
		for hash, isSpared := range spared {
			if !isSpared {
				x.Except = append(x.Except, hash)
			}
		}
		slices.Sort(x.Except)
		isExact := len(x.Except) < len(spared) && len(x.Except) <= wire.MaxExceptions
		return isExact && !l.FailsIn(lab.With(s, x)) && l.Err() == nil
	}
	if !fails || !passesWithout(causes...) {
		return nil
	}
	if c := ordered.Find(causes, func(c *finding) bool { return passesWithout(c) }); c != nil {
		return ordered.Filter(causes, func(other *finding) bool { return other.loss.IsLike(c.loss) })
	}
	return causes // the run has several of these bugs
}

// isOneMissingSync reports whether c and another cause with a like loss are both a missing sync: their place hardly
// ever syncs, or they need no other fault than the power cut.
func (c *finding) isOneMissingSync(other *finding) bool {
	isMissingSync := func(c *finding) bool {
		return c.loss != nil && (c.loss.IsHabit || c.loss.LacksSync && len(c.Faults()) == 1)
	}
	return isMissingSync(c) && isMissingSync(other)
}

// stuckAt returns the positions at which the goroutines of a cluster wait at the end of a run that has stalled.
func (r *run) stuckAt() (positions []string) {
	const lately = time.Second // earlier waits have been ended by a crash
	if f := r.outcome.Facts; f == nil || !f.Stalled && !f.Chained {
		return nil
	}
	end := time.Duration(r.outcome.Played.Digest.Length)
	for _, rec := range r.outcome.Played.Records {
		if rec.Kind == wire.Remark && rec.Name == wire.RemarkWaiters && rec.Pos != "" && end-rec.At <= lately {
			positions = ordered.Add(positions, rec.Pos)
		}
	}
	return positions
}

// isHang reports whether the failure of a cluster's run is that goroutines wait, as in a deadlock. In other stalls they
// may only be an effect.
func (r *run) isHang() bool { return r.outcome.Facts != nil && r.outcome.Facts.Chained }

// stuckWaits returns the waits of a cluster's failure, given its failing runs. Those of a hang are from the first run,
// because another seed may lead to another hang. Those of another stall are what all runs end with.
func stuckWaits(failing []*run) (all []string) {
	if len(failing) == 0 || len(failing) < leastRuns && !failing[0].isHang() {
		return nil
	}
	for _, pos := range failing[0].stuckAt() {
		isLacking := func(r *run) bool { return !slices.Contains(r.stuckAt(), pos) }
		if failing[0].isHang() || !slices.ContainsFunc(failing, isLacking) {
			all = append(all, pos)
		}
	}
	return all
}

// hangs reports whether the failure of a cluster's cause is a hang whose waits are known.
func (c *finding) hangs() bool { return len(c.waits) > 0 && c.failing[0].isHang() }

// isStuckIn reports whether a cluster's run ends with the waits of c. For a hang one is enough, because its waits
// include the goroutines that happen to queue up behind it.
func (c *finding) isStuckIn(r *run) bool {
	stuck := r.stuckAt()
	shared := ordered.Count(c.waits, func(pos string) bool { return slices.Contains(stuck, pos) })
	return shared == len(c.waits) || shared > 0 && c.hangs()
}

// waitsElsewhere reports whether two causes have waits, and the runs of neither end with those of the other.
func (c *finding) waitsElsewhere(other *finding) bool {
	return len(c.waits) > 0 && len(other.waits) > 0 && !c.isStuckIn(other.failing[0]) && !other.isStuckIn(c.failing[0])
}

// isOneHang reports whether two hangs with like waits need the same kinds of fault. Their operations are then only two
// ways there.
func (c *finding) isOneHang(other *finding) bool {
	sameKind := func(a, b cause.Move) bool { return madeBy(a, b) || madeBy(b, a) }
	return c.hangs() && other.hangs() && c.Known() && other.Known() && slices.EqualFunc(c.Faults(), other.Faults(), sameKind)
}
