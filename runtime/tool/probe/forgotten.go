//go:build go1.27

package probe

import (
	"fmt"
	"math"
	"strings"
)

// mostInstances returns how many the group remembers at once.
func (g *Group) mostInstances() int {
	switch {
	case !g.forbids:
		return maxLive
	case !on: // an ordinary test can only pass or fail, so its checks must not forget
		return math.MaxInt32
	case len(g.meetings) > 0:
		return maxCrossed
	}
	return maxChecked
}

// noteUnchecked is called when the group forgets an instance for the first time in a run.
func (g *Group) noteUnchecked() {
	if g.forbids {
		leaveUnchecked(fmt.Sprintf("group %s: a process has more than %d instances, and the never bins of those that it forgets "+
			"are not checked (add an if clause that leaves out some)", g.spec.Name, g.mostInstances()))
	}
}

// Forgotten appends the items that may have missed hits, as indices in Items: their
// group had more instances at once than it remembers, in the life of the process.
func (Run) Forgotten(buf []int) []int {
	for _, g := range program.allGroups() {
		g.mu.Lock()
		if g.live.forgot {
			buf = append(buf, g.instanced...)
		}
		g.mu.Unlock()
	}
	return buf
}

// instanced reports whether what an item counts depends on the instances.
func (i *Item) instanced() bool {
	return i.Kind == "trans" || i.Kind == "seq" || len(i.Axes) > 0 && strings.Contains(i.Axes[0].Name, "@")
}
