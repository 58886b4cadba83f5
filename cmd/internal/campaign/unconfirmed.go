package campaign

import (
	"maps"
	"os"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// saveUnconfirmed records a suspect before it is run again, so that no interrupt or kill loses
// it. The record has a directory of its own: it must not replace one that is confirmed. Hangs,
// kills and a lack of memory are often not the fault of their input, and wait in suspects/.
func (s *search) saveUnconfirmed(c suspect) {
	if c.Fault == wire.Hang || c.Fault == wire.Memory || killed(c.Outcome) || s.unconfirmed[c.Key] != nil || s.index(c.Key) >= 0 {
		return
	}
	f := s.triage.newFailure(c.Outcome, c.Input)
	f.FoundIn = c.foundIn
	f.Name, f.Unconfirmed = nameOf(s.Folder.name+"\x00"+f.Key, "unconfirmed "+f.Key), true
	if err := f.save(s.Folder.failures(), s.desc); err != nil {
		s.Logf("%v", err) // the triage tries again, and knows what to do about a full disk
		s.fail(os.RemoveAll(f.Dir))
		return
	}
	s.unconfirmed[f.Key] = f
	s.Suspected(f)
}

// settle removes the unconfirmed records that the result of a triage replaces.
func (s *search) settle(v suspect) {
	keys := []string{v.Key}
	if v.failure != nil {
		keys = append(keys, v.failure.Key)
	}
	for _, key := range keys {
		f := s.unconfirmed[key]
		if f == nil {
			continue
		}
		if v.failure != nil && v.failure.Key != key {
			s.Logf("alone, the input that failed with %q fails in another way", key)
		}
		delete(s.unconfirmed, key)
		s.fail(os.RemoveAll(f.Dir))
	}
	// A record of an earlier campaign stays if it does not fail now: the code may have changed.
	if old := v.record; old != nil && s.index(old.Key) >= 0 {
		s.fail(os.RemoveAll(old.Dir))
	}
}

// reportUnconfirmed adds the failures that the campaign had no time to confirm to its result.
func (s *search) reportUnconfirmed() {
	for _, key := range slices.Sorted(maps.Keys(s.unconfirmed)) {
		f := s.unconfirmed[key]
		s.tally.failed()
		s.found = append(s.found, f)
		s.write(line{Type: "failure", Failure: f})
		s.Minimized(f)
	}
}
