//go:build go1.27

package waits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// The bounds of a chain.
const (
	mostStarts   = 4  // goroutines from which it is followed
	mostLinks    = 10 // goroutines in all, of the starts on one machine
	letters      = 26 // goroutines of all machines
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

	// Only in the result of [Across]:
	Deadlocked []string        // the machines of the cycle that the chain is, or nil
	requests   map[int]request // by the goroutine that waits for the answer
}

// Chain follows the waits of some goroutines at an instant. It leaves out the bystanders: goroutines that
// are at the same place as one in the chain, or that queue up for the same lock.
func (e *Examination) Chain(now time.Duration, starts ...int) *Chain {
	c := &Chain{Examination: e, now: now, visited: map[int]bool{}}
	c.start(starts)
	return c
}

func (c *Chain) start(starts []int) {
	followed, most := 0, min(len(c.visited)+mostLinks, letters)
	for _, g := range starts {
		if followed < mostStarts && !c.visited[g] && !c.isBystander(g) {
			followed++
			c.follow(g, most)
		}
	}
}

func (c *Chain) isBystander(g int) bool {
	return slices.ContainsFunc(c.links, func(link int) bool {
		return link/perMachine == g/perMachine && placeOf(c.stacks[link]) == placeOf(c.stacks[g]) || sameLock(c.waits[link], c.waits[g])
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

// follow adds a goroutine after its partners, unless the chain has the most that it may.
func (c *Chain) follow(g, most int) {
	if c.visited[g] || c.stacks[g] == "" || len(c.visited) == most {
		return
	}
	c.visited[g] = true
	for _, p := range c.named(g) {
		c.follow(p.Goroutine, most)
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
	case c.requests[g].to != "":
		return c.requests[g].servers
	case awaited(c.stacks[g]) == "a WaitGroup":
		return c.members(w)
	}
	return c.withHeirs(w.Partners)
}

// withHeirs replaces each holder that has ended by the goroutine that has started it, if that goroutine waits too. A
// worker may take a lock for its starter to release when all workers are done.
func (c *Chain) withHeirs(partners []Partner) []Partner {
	partners = slices.Clone(partners)
	for i, p := range partners {
		mayRelease := p.Signal || awaited(c.stacks[p.heir]) == "a WaitGroup"
		if mayRelease && c.waits[p.heir] != nil {
			partners[i].Goroutine = p.heir
			partners[i].Role = roleHeir
		}
	}
	return partners
}

// members returns the goroutines for which a WaitGroup waits. The simulator takes those that are started after an
// Add to be meant. But the caller may do the work itself, and start others on the way, as an HTTP client does.
func (c *Chain) members(w *Wait) []Partner {
	started := slices.DeleteFunc(slices.Clone(w.Partners), func(p Partner) bool {
		f, _ := starter(c.stacks[p.Goroutine])
		return f.Standard() && !strings.HasPrefix(f.Func, "sync.")
	})
	adders := slices.DeleteFunc(slices.Clone(w.adders), func(p Partner) bool { return p.Goroutine == w.Goroutine })
	if len(adders) == 0 && len(started) > 0 {
		return started
	}
	living := slices.DeleteFunc(started, func(p Partner) bool {
		return p.Goroutine == 0 || slices.ContainsFunc(adders, func(a Partner) bool { return a.Goroutine == p.Goroutine })
	})
	if len(w.Partners)+len(adders) == 0 { // the simulator remembers only the latest goroutines
		living = c.startedBy(w.Goroutine)
	}
	if len(living)+len(adders) == 0 {
		return w.adders
	}
	return append(living, adders...)
}

// startedBy returns the goroutines that g has started, and that are stuck at a lock.
func (c *Chain) startedBy(g int) (started []Partner) {
	for _, child := range c.Select(func(stack string, _ *Wait) bool { return AtLock(stack) }) {
		if _, parent := starter(c.stacks[child]); child/perMachine*perMachine+parent == g {
			frames := crash.Frames(c.stacks[child])
			statement := frames[len(frames)-1]
			calls := []crash.Frame{{Func: statement.Func, Pos: statement.Pos}}
			started = append(started, Partner{Goroutine: child, Role: abi.RoleStarted, Calls: calls})
		}
	}
	return started
}

// named returns the partners that the sentence about a goroutine has. In a cycle that is the next member.
func (c *Chain) named(g int) []Partner {
	partners := c.partners(g)
	if c.Deadlocked != nil {
		next := c.links[(slices.Index(c.links, g)+1)%len(c.links)]
		return partners[slices.IndexFunc(partners, func(p Partner) bool { return p.Goroutine == next }):][:1]
	}
	if AtLock(c.stacks[g]) { // a lock may have more readers than a sentence names
		partners = slices.SortedStableFunc(slices.Values(partners), func(p, q Partner) int {
			return cmp.Compare(c.hope(g, p), c.hope(g, q))
		})
	}
	return partners[:min(len(partners), mostPartners)]
}

// hope ranks the holders of a lock for which g waits, from the least likely to release it.
func (c *Chain) hope(g int, holder Partner) int {
	switch {
	case holder.Goroutine == g:
		return 0
	case holder.Goroutine == 0 || AtLock(c.stacks[holder.Goroutine]):
		return 1
	}
	return 2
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
	roleQueued:       " that %s has asked for first %s",
	roleHeir:         " that an ended goroutine has taken %[2]s; %[1]s had started that goroutine",
	roleAdds:         " to which %s has added %s",
	roleServes:       "; there %s serves that connection%.0s",
	roleAccepts:      "; there %s accepts the connections%.0s",
	abi.RoleSent:     "; %s last sent on that channel %s",
	abi.RoleReceived: "; %s last received from that channel %s",
	abi.RoleAdded:    " to which %s was added %s",
	abi.RoleTook:     "; %s last received from the channel of its request %s",
	abi.RoleStarted:  "; it has started %s %s",
}

// sentence says where a goroutine waits, and for whom. The callers follow its place.
func (c *Chain) sentence(g int, callers string) string {
	stack := c.stacks[g]
	if awaited(stack) == "" {
		return fmt.Sprintf("%s is busy %s%s", c.name(g), Where(stack), callers)
	}
	text := fmt.Sprintf("%s waits %s%s for %s", c.name(g), Where(stack), callers, cmp.Or(c.requests[g].awaited(stack), awaited(stack)))
	for i, p := range c.named(g) {
		who, place := c.name(p.Goroutine), "in the standard library"
		if p.Goroutine == g {
			who = "it"
		}
		if calls := ofSystem(p.Calls); len(calls) > 0 {
			place = at(calls[0])
		} else if p.Role != roleHolds && p.Goroutine == 0 {
			continue // such as a timer
		} else if p.Role == roleHolds {
			place = "in " + p.Calls[0].Short() // such as sync.(*Once).doSlow
		}
		if other := c.stacks[p.Goroutine]; p.Role == roleHolds && p.Goroutine != g && stateOf(other) == "sync.RWMutex.Lock" && isAt(other, p.Calls[0].Pos) {
			p.Role = roleQueued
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
	if c.Deadlocked != nil {
		return c.sentence(g, "")
	}
	return c.sentence(g, callersOf(Calls(c.stacks[g])))
}

// LockMark precedes a position in the result of [Chain.Lines].
const LockMark = "\t"

// Lines has a line for each goroutine in both of its results: its position, which is empty in the standard
// library, and its Line. The position follows [LockMark] if the holder of a lock keeps the goroutine waiting.
// The machines are those of the texts that were read.
func (c *Chain) Lines(machines ...string) (positions, sentences string) {
	var places, lines []string
	for _, g := range c.links {
		f, _ := Innermost(c.stacks[g])
		if p := c.partners(g); AtLock(c.stacks[g]) && len(p) > 0 && (p[0].Role == roleHolds || p[0].Role == roleHeir) {
			f.Pos = LockMark + f.Pos
		}
		places, lines = append(places, f.Pos), append(lines, "on "+machines[g/perMachine]+", "+c.Line(g))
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
