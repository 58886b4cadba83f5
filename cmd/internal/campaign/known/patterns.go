package known

import (
	"slices"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Unmatched lists the patterns of -known that have matched no failure so far. Any goroutine may use it.
type Unmatched struct {
	mu       sync.Mutex
	patterns []knownPattern
}

type knownPattern struct {
	text  string
	class func(*wire.Outcome) wire.Class
}

// NewUnmatched returns a list of all the patterns.
func NewUnmatched(patterns []string) (*Unmatched, error) {
	u := new(Unmatched)
	for _, text := range patterns {
		class, err := wire.Which{Known: text}.Classes()
		if err != nil {
			return nil, err
		}
		u.patterns = append(u.patterns, knownPattern{text, class})
	}
	return u, nil
}

// Remove removes the patterns that match a failure.
func (u *Unmatched) Remove(o *wire.Outcome) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.patterns = slices.DeleteFunc(u.patterns, func(p knownPattern) bool { return p.class(o) == wire.Known })
}

// RemoveCheck removes the patterns that match the name of a check.
func (u *Unmatched) RemoveCheck(name string) {
	u.Remove(&wire.Outcome{Key: name, Text: "violated: " + name + "\n"})
}

// Clear removes all patterns.
func (u *Unmatched) Clear() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.patterns = nil
}

// Texts returns the patterns that are left, as the user has written them.
func (u *Unmatched) Texts() (all []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, p := range u.patterns {
		all = append(all, p.text)
	}
	return all
}
