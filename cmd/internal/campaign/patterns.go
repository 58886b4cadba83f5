package campaign

import (
	"slices"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// unmatched lists those of [Config.KnownPatterns] that have matched no failure so far. Any goroutine may use it.
type unmatched struct {
	mu       sync.Mutex
	patterns []knownPattern
}

type knownPattern struct {
	text  string
	class func(*wire.Outcome) wire.Class
}

func newUnmatched(patterns []string) (*unmatched, error) {
	u := new(unmatched)
	for _, text := range patterns {
		class, err := wire.Which{Known: text}.Classes()
		if err != nil {
			return nil, err
		}
		u.patterns = append(u.patterns, knownPattern{text, class})
	}
	return u, nil
}

// remove removes the patterns that match a failure.
func (u *unmatched) remove(o *wire.Outcome) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.patterns = slices.DeleteFunc(u.patterns, func(p knownPattern) bool { return p.class(o) == wire.Known })
}

// removeCheck removes the patterns that match the name of a check.
func (u *unmatched) removeCheck(name string) {
	u.remove(&wire.Outcome{Key: name, Text: "violated: " + name + "\n"})
}

func (u *unmatched) clear() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.patterns = nil
}

func (u *unmatched) texts() (all []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, p := range u.patterns {
		all = append(all, p.text)
	}
	return all
}

// notePatterns takes runs that a worker has set aside. It sends an example whenever a pattern first matches.
func (s *search) notePatterns(a wire.Aside) {
	if a.Class != wire.Known || a.Example == nil {
		return
	}
	if s.triage.class(&a.Example.Outcome) != wire.Known {
		s.triage.unmatched.clear() // a cluster keeps only the beginning of the text, so any of them may have matched
	}
}

// unmatchedPatterns returns the patterns that have neither matched a failure nor turned a check off.
func (s *search) unmatchedPatterns(p *Progress) []string {
	u := s.triage.unmatched
	if p.Account != nil {
		for _, check := range p.Account.TurnedOff {
			u.removeCheck(check)
		}
	}
	if s.AFL != nil { // its runs go past known annotations, and do not report that
		for _, item := range s.desc.Items {
			u.removeCheck(item.Kind + " " + item.Name)
		}
	}
	return u.texts()
}
