//go:build go1.27

package control

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// The kinds of record that only a census has, beyond those of package abi. Package wire describes most.
const (
	RecordReached    = 160 + iota // Count is the site
	RecordLastSite                // likewise
	RecordLastCall                // the name is the call, and the text its callers
	RecordStack                   // the text is the traceback of the disk calls whose records have the same Count
	RecordGoroutines              // the text is the traceback of a machine that crashes
	RecordChecking
	RecordChecked
	RecordEpoch // Census.Epoch has become Step
)

// A Census is what the machines of a run share if it records its visits.
type Census struct {
	// Epoch is a number of steps that have acted. When it changes, the next visit of each site is recorded again.
	Epoch  int
	Latest [1 + spec.MaxMachines]Latest
}

// Latest is what a machine has done last. It outlives the machine's process.
type Latest struct {
	sites  [4]SiteVisit // a ring
	visits int

	Call    int // an index into abi.DiskCalls
	CallAt  time.Duration
	Stack   uint32       // a hash
	Callers monitor.Text // empty if there was no call
}

// A SiteVisit is one of a site, by its number.
type SiteVisit struct {
	Site int
	At   time.Duration
}

// Add notes a visit. One that repeats the last takes its place.
func (l *Latest) Add(v SiteVisit) {
	if l.visits == 0 || l.sites[(l.visits-1)%len(l.sites)].Site != v.Site {
		l.visits++
	}
	l.sites[(l.visits-1)%len(l.sites)] = v
}

// EachSite calls f for the last visits, in order.
func (l *Latest) EachSite(f func(SiteVisit)) {
	for i := l.visits - len(l.sites); i < l.visits; i++ {
		if i >= 0 {
			f(l.sites[i%len(l.sites)])
		}
	}
}

// beginCensus makes the machines report every site.
func (b *Block) beginCensus() {
	b.Census = Census{}
	b.hearAllSites()
}

func (b *Block) hearAllSites() {
	for i := range b.Sites.Heard[:probe.NumSites()] {
		b.Sites.Heard[i] = true
	}
}
