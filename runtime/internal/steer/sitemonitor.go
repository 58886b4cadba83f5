package steer

import (
	"strconv"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// The machines know a site by its number alone. As a visit it has the name "site 4711", which no
// annotation has.
const sitePrefix = "site "

func appendSiteName(b []byte, site int) []byte {
	return strconv.AppendInt(append(b, sitePrefix...), int64(site), 10)
}

func siteName(site int) string { return string(appendSiteName(nil, site)) }

// siteOf is the inverse of siteName. It reports false for any other name.
func siteOf(name string) (site int, ok bool) {
	site, err := strconv.Atoi(strings.TrimPrefix(name, sitePrefix))
	return site, err == nil && strings.HasPrefix(name, sitePrefix)
}

// SiteKey returns what stands for a site in a trigger.
func SiteKey(site int) uint64 {
	var name [16]byte
	return Key(string(appendSiteName(name[:0], site)))
}

// Hear marks the sites that the machines have to report.
func (w *Wants) Hear(heard []bool) {
	for _, site := range w.heard[:w.numHeard] {
		heard[site] = true
	}
	for _, site := range w.sites[:w.numSites] {
		heard[site] = true
	}
}

// SeeSite is See and Claim for a site. The step of t is open if open says so, and inLibrary reports
// whether a goroutine on the clients' machine can be delayed.
func (l *Monitor) SeeSite(t *abi.Trigger, open bool, site int, at Moment, inLibrary func() bool) {
	var name [16]byte
	seen := ijon.Visit{Name: string(appendSiteName(name[:0], site))}
	v := abi.Visit{Name: Key(seen.Name)}
	if wanted := l.See(&v, &seen, at); open && (wanted || l.preempts(site, at, inLibrary)) {
		l.Claim(t, &v, &seen, at)
	}
}

// preempts reports whether a visit of a site is wanted for a delay. After one by the harness's own
// code no other on that machine is: the trigger would have come at the first.
func (l *Monitor) preempts(site int, at Moment, inLibrary func() bool) bool {
	for i, wanted := range l.sites[:l.numSites] {
		if int(wanted) != site {
			continue
		}
		if at.Clients && !l.passed[i] {
			l.passed[i] = !inLibrary()
		}
		return !at.Clients || !l.passed[i]
	}
	return false
}
