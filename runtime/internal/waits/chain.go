//go:build go1.26

package waits

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// The bounds of a chain.
const (
	mostStarts   = 4  // goroutines from which it is followed
	mostLinks    = 10 // goroutines in all
	mostPartners = 2  // of one wait
	mostCallers  = 4  // in a line of Lines
)

// Stuck is how long a goroutine has to wait before it counts as stuck itself, and not as busy.
const Stuck = time.Second

// A Chain is some goroutines that are stuck, and those for which they wait. A goroutine comes after those for
// which it waits, so the first is the one that holds the others up. They have letters in place of their numbers,
// which differ between equal runs.
type Chain struct {
	*Examination
	now     time.Duration
	links   []int
	visited map[int]bool
}

// Chain follows the waits of some goroutines at an instant. It leaves out the bystanders: goroutines that
// are at the same place as one in the chain, or that queue up for the same lock.
func (e *Examination) Chain(now time.Duration, starts ...int) *Chain {
	c := &Chain{Examination: e, now: now, visited: map[int]bool{}}
	followed := 0
	for _, g := range starts {
		if followed < mostStarts && !c.visited[g] && !c.isBystander(g) {
			followed++
			c.follow(g)
		}
	}
	return c
}

func (c *Chain) isBystander(g int) bool {
	return slices.ContainsFunc(c.links, func(link int) bool {
		return placeOf(c.stacks[link]) == placeOf(c.stacks[g]) || sameLock(c.waits[link], c.waits[g])
	})
}

func placeOf(stack string) string { return fmt.Sprint(ofSystem(crash.Frames(stack))) }

// sameLock reports whether two waits are for a lock that the same goroutine has taken at the same place.
func sameLock(a, b *Wait) bool {
	if a == nil || b == nil || len(a.Partners) == 0 || len(b.Partners) == 0 {
		return false
	}
	p, q := a.Partners[0], b.Partners[0]
	return p.Role == roleHolds && q.Role == roleHolds && p.Goroutine == q.Goroutine && p.Calls[0] == q.Calls[0]
}

// follow adds a goroutine after its partners.
func (c *Chain) follow(g int) {
	if c.visited[g] || c.stacks[g] == "" || len(c.visited) == mostLinks {
		return
	}
	c.visited[g] = true
	for _, p := range c.partners(g) {
		c.follow(p.Goroutine)
	}
	c.links = append(c.links, g)
}

// partners returns those of a goroutine that are worth following. One that has not waited for long at a channel
// is at work, and its partners say nothing.
func (c *Chain) partners(g int) []Partner {
	w := c.waits[g]
	switch {
	case w == nil, c.now-w.Since < Stuck && !AtLock(c.stacks[g]):
		return nil
	case len(w.Partners) > mostPartners:
		return w.Partners[:mostPartners]
	}
	return w.Partners
}

// name returns what a goroutine is called.
func (c *Chain) name(g int) string {
	for i, link := range c.links {
		if link == g {
			return "goroutine " + string(rune('A'+i))
		}
	}
	if g == 0 {
		return "a goroutine that has ended"
	}
	return "another goroutine"
}

// roles has the end of the sentence about a wait, by the role of its partner.
var roles = map[string]string{
	roleHolds:        " that %s has taken %s",
	abi.RoleSent:     "; %s last sent on that channel %s",
	abi.RoleReceived: "; %s last received from that channel %s",
	abi.RoleAdded:    " to which %s was added %s",
	abi.RoleTook:     "; %s took its request %s",
	abi.RoleStarted:  "; it has started %s %s",
}

// sentence says where a goroutine waits, and for whom. The callers follow its place.
func (c *Chain) sentence(g int, callers string) string {
	stack := c.stacks[g]
	if awaited(stack) == "" {
		return fmt.Sprintf("%s is busy %s%s", c.name(g), Where(stack), callers)
	}
	text := fmt.Sprintf("%s waits %s%s for %s", c.name(g), Where(stack), callers, awaited(stack))
	for i, p := range c.partners(g) {
		who, place := c.name(p.Goroutine), "in the standard library"
		if p.Goroutine == g {
			who = "it"
		}
		if calls := ofSystem(p.Calls); len(calls) > 0 {
			place = at(calls[0])
		} else if p.Role != roleHolds && p.Goroutine == 0 {
			continue // such as a timer
		}
		if i > 0 && !strings.HasPrefix(roles[p.Role], ";") {
			text += ", and"
		}
		text += fmt.Sprintf(roles[p.Role], who, place)
	}
	return text
}

// Line returns the sentence about a goroutine, with its first callers.
func (c *Chain) Line(g int) string {
	callers := ""
	for i, f := range ofSystem(crash.Frames(c.stacks[g])) {
		if 0 < i && i <= mostCallers {
			callers += " from " + f.Short()
		}
	}
	return c.sentence(g, callers)
}

// LockMark precedes a position in the result of [Chain.Lines].
const LockMark = "\t"

// Lines has a line for each goroutine in both of its results: its position, which is empty in the standard
// library, and its Line. The position follows [LockMark] if the holder of a lock keeps the goroutine waiting.
func (c *Chain) Lines() (positions, sentences string) {
	var places, lines []string
	for _, g := range c.links {
		f, _ := Innermost(c.stacks[g])
		if p := c.partners(g); AtLock(c.stacks[g]) && len(p) > 0 && p[0].Role == roleHolds {
			f.Pos = LockMark + f.Pos
		}
		places, lines = append(places, f.Pos), append(lines, c.Line(g))
	}
	return strings.Join(places, "\n"), strings.Join(lines, "\n")
}

// String returns a sentence for each goroutine, and then their stacks.
func (c *Chain) String() string {
	var sentences, stacks []string
	for _, g := range c.links {
		sentences = append(sentences, c.sentence(g, ""))
		stacks = append(stacks, strings.Replace(c.stacks[g], fmt.Sprint("goroutine ", g), c.name(g), 1))
	}
	return strings.Join(append([]string{strings.Join(sentences, "\n")}, stacks...), "\n\n")
}
