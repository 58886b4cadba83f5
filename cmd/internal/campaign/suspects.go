package campaign

import (
	"maps"
	"os"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/death"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A comparison says how a failing run is told apart from earlier failures.
type comparison int

const (
	compareByKey   comparison = iota // a run with the same key is the same failure
	compareByCause                   // a run with the same key may be examined for another cause
)

// addSuspect queues a failing run, unless one with the same key has been queued. A worker
// that waits for its suspect always gets it confirmed.
func (s *search) addSuspect(c triage.Suspect, how comparison) {
	s.jobs.heard++
	c.Order = s.jobs.heard
	if c.Died {
		s.tally.restarts++
	}
	if class := s.triage.Class(&c.Outcome); class != "" {
		s.tally.past.Known++
		s.setAsideEnded(triage.AsideOf(class, "", c.Outcome))
		s.clear(c)
		c.Answer(false)
		return
	}
	if how == compareByCause && s.isRepeat(&c.Outcome) {
		s.tally.past.Count(verdict.Known, true)
		c.IsCounted = true
		s.addRepeat(c)
		return
	}
	if s.seen[c.Key] && (s.KeepGoing || !c.Died) {
		s.dropSuspect(c)
		return
	}
	s.seen[c.Key] = true
	c.Parsed = engines.Parse(c.Input, s.desc)
	s.saveUnconfirmed(c)
	s.queue = append(s.queue, c)
}

// dropKnown removes suspects from the front of the queue whose failure has been recorded
// in the meantime.
func (s *search) dropKnown() {
	for len(s.queue) > 0 && s.index(s.queue[0].Key) >= 0 {
		s.dropSuspect(s.queue[0])
		s.queue = s.queue[1:]
	}
}

// dropSuspect drops a suspect. If it was an entry of the corpus, it stays in suspects/,
// and the next campaign confirms it: a worker may have been killed from outside, or too
// slow.
func (s *search) dropSuspect(c triage.Suspect) {
	s.clear(c)
	c.Answer(!s.KeepGoing)
}

// clear removes the file of a dropped suspect from suspects/, unless its input was an entry of the corpus.
func (s *search) clear(c triage.Suspect) {
	if !c.Died {
		return
	}
	buried, err := s.Folder.Buried(c.Input)
	if err == nil && len(buried) == 0 {
		err = s.Folder.ClearSuspect(c.Input)
	}
	s.fail(err)
}

// index returns the index in found of the failure with this key, or -1.
func (s *search) index(key string) int {
	return slices.IndexFunc(s.found, func(f *folder.Failure) bool { return f.Key == key })
}

// dropSuspects drops the waiting suspects after an interrupt. A suspect that ended its
// process stays in suspects/.
func (s *search) dropSuspects() {
	for _, c := range s.queue {
		s.leaveSuspect(c)
		c.Answer(true)
	}
	s.queue = nil
}

// leaveSuspect counts a hang or a lack of memory that the campaign has no time to confirm. Other suspects
// have been saved as failures, or were killed by whoever has ended the campaign.
func (s *search) leaveSuspect(c triage.Suspect) {
	if !c.Pending && (c.Ending == wire.Hang || c.Ending == wire.Memory) {
		s.setAsideEnded(triage.AsideOf(wire.Unexamined, "and the search ended before that was confirmed", c.Outcome))
	}
}

// confirmed takes a suspect back from the triage, with its failure or the reason why it has none.
func (s *search) confirmed(v triage.Suspect) {
	s.confirming = nil
	s.fail(refine.UnlessCanceled(v.Err))
	if v.Failure != nil {
		s.tally.credit(advice.Credit(s.desc, v.Causes, wire.Yield{Failures: 1}))
		s.seen[v.Failure.Key] = true
		s.addFailure(v.Failure)
		v.Failure = v.Failure.Clone() // the refiner changes it
		s.jobs.add(v)
		s.addOthers(v.Order, v.Others)
	}
	if v.Err == nil {
		s.settle(v)
	} else {
		s.leaveSuspect(v)
	}
	if v.Aside != nil && !v.Pending {
		s.setAsideEnded(*v.Aside)
	}
	if v.Note != "" {
		if v.Pending {
			s.logHarmless(v.Note)
		} else {
			s.Logf("%s", v.Note)
		}
		delete(s.seen, v.Key)
	}
	if v.Pending {
		if v.Err == nil {
			s.fail(s.dropPending(v))
		}
		s.fail(s.addPending())
	}
	v.Answer(v.Failure != nil && !s.KeepGoing || v.Err != nil)
}

// addFailure counts a failure when it has been recorded.
func (s *search) addFailure(f *folder.Failure) {
	s.found = append(s.found, f)
	s.Failed(f)
	if !s.KeepGoing {
		s.halt()
	}
}

// saveUnconfirmed records a suspect before it is run again, so that no interrupt or kill loses
// it. The record has a directory of its own: it must not replace one that is confirmed. Hangs,
// kills and a lack of memory are often not the fault of their input, and wait in suspects/.
func (s *search) saveUnconfirmed(c triage.Suspect) {
	if c.Ending == wire.Hang || c.Ending == wire.Memory || death.IsKilled(c.Outcome) || s.unconfirmed[c.Key] != nil || s.index(c.Key) >= 0 {
		return
	}
	f := s.triage.NewFailure(c.Outcome, c.Parsed)
	f.FoundIn = c.FoundIn
	f.Name, f.Unconfirmed = folder.NameOf(s.Folder.Name+"\x00"+f.Key, "unconfirmed "+f.Key), true
	if err := f.Save(s.Folder.FailuresDir(), s.desc); err != nil {
		s.Logf("%v", err) // the triage tries again, and knows what to do about a full disk
		s.fail(os.RemoveAll(f.Dir))
		return
	}
	s.unconfirmed[f.Key] = f
	s.Suspected(f)
}

// settle removes the unconfirmed records that the result of a triage replaces.
func (s *search) settle(v triage.Suspect) {
	keys := []string{v.Key}
	if v.Failure != nil {
		keys = append(keys, v.Failure.Key)
	}
	for _, key := range keys {
		f := s.unconfirmed[key]
		if f == nil {
			continue
		}
		if v.Failure != nil && v.Failure.Key != key {
			s.Logf("alone, the input that failed with %q fails in another way", key)
		}
		delete(s.unconfirmed, key)
		s.fail(os.RemoveAll(f.Dir))
	}
	// A record of an earlier campaign stays if it does not fail now: the code may have changed.
	if old := v.Record; old != nil && s.index(old.Key) >= 0 {
		s.fail(os.RemoveAll(old.Dir))
	}
}

// reportUnconfirmed adds the failures that the campaign had no time to confirm to its result.
func (s *search) reportUnconfirmed() {
	for _, key := range slices.Sorted(maps.Keys(s.unconfirmed)) {
		f := s.unconfirmed[key]
		s.found = append(s.found, f)
		s.write(folder.Line{Type: "failure", Failure: f})
		s.Minimized(f)
	}
}
