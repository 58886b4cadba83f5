//go:build go1.27

package check

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A Quiet says how much an idle node may send. The zero value demands nothing.
type Quiet struct {
	Most   int
	Period time.Duration
}

// quiet waits for a period in which no node sends too much.
type quiet struct {
	*context
	sent  [course.MaxNodes]int
	names [course.MaxNodes]map[string]int // only in the last periods, because names are costly
}

func newQuiet(c *context) any { return &quiet{context: c} }

func (c *quiet) observe(e Event) {
	if e.Kind == Period {
		*c = quiet{context: c.context}
		return
	}
	c.sent[e.Node]++
	if e.Name == "" {
		return
	}
	if c.names[e.Node] == nil {
		c.names[e.Node] = map[string]int{}
	}
	c.names[e.Node][e.Name]++
}

func (c *quiet) stall(*Poll) *Stall {
	busiest := slices.Index(c.sent[:], slices.Max(c.sent[:]))
	if c.sent[busiest] <= c.Quiet.Most || c.isWaived() {
		return nil
	}
	return &Stall{Check: GoesQuiet, Why: func() string {
		return fmt.Sprintf("%s still sends %d messages in %v, most of them %s, where c.Quiet allows %d",
			course.Name(busiest), c.sent[busiest], c.Quiet.Period, Commonest(c.names[busiest]), c.Quiet.Most)
	}}
}

// Commonest returns the name with the highest count. There has to be one.
func Commonest(counts map[string]int) string {
	return slices.MaxFunc(slices.Sorted(maps.Keys(counts)), func(a, b string) int { return counts[a] - counts[b] })
}
