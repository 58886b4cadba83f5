//go:build go1.27

package probe

import (
	"strconv"
	"strings"
	"sync"
	"time"
)

// MaxSites bounds the sites of a program.
const MaxSites = 1 << 17

// A Site is a place between two statements of a simulated cluster that reports its visits. A
// scenario can wait for it, and the search delays goroutines there.
type Site struct {
	Kind  SiteKind
	Func  string // as a stack trace names it; that of a function literal is the one around it
	After string // the statement before it, or the line that opens its block; "" at the entry
	Pos   string // file:line
}

// A SiteKind says what happens around a site.
type SiteKind uint8

// The kinds of site. One that is of several has the last.
const (
	SiteStatement SiteKind = iota // after a statement that may touch shared memory, or at an entry
	SiteAtomic                    // after an atomic operation
	SiteChannel                   // next to a channel operation, select, go statement or wait
	SiteLock                      // before a lock, or after an unlock
	SiteGap                       // after an unlock that a lock follows in the same function
	SiteError                     // where a function begins to handle an error
	SiteLog                       // after a log call
)

// Sites returns those of the program, by the number that [Reach] takes. Entries come first, and
// statements of one function that have the same text are adjacent. The caller must not modify them.
func Sites() []Site {
	decodeSites.Do(func() { decodedSites = DecodeSites(injected.Sites) })
	return decodedSites
}

var (
	decodeSites  sync.Once
	decodedSites []Site
)

// EncodeSites returns sites as one text, which compiles much faster than a literal of each, and
// costs a machine no memory. A line leaves out the function and the file if the line before has them.
func EncodeSites(sites []Site) string {
	var b strings.Builder
	var lastFunc, lastFile string
	changed := func(last *string, now string) string {
		if *last == now {
			return ""
		}
		*last = now
		return now
	}
	for _, s := range sites {
		colon := strings.LastIndexByte(s.Pos, ':')
		fields := []string{strconv.Itoa(int(s.Kind)), changed(&lastFunc, s.Func), changed(&lastFile, s.Pos[:colon]), s.Pos[colon:], s.After}
		b.WriteString(strings.Join(fields, "\x00") + "\n")
	}
	return b.String()
}

// DecodeSites is the inverse of [EncodeSites]. It stops at a line that is not complete.
func DecodeSites(text string) (sites []Site) {
	var function, file string
	for _, line := range strings.SplitAfter(text, "\n") {
		fields := strings.SplitN(line, "\x00", 5)
		if len(fields) < 5 || len(fields[0]) != 1 || !strings.HasSuffix(line, "\n") {
			break
		}
		if fields[1] != "" {
			function = fields[1]
		}
		if fields[2] != "" {
			file = fields[2]
		}
		sites = append(sites, Site{SiteKind(fields[0][0] - '0'), function, strings.TrimSuffix(fields[4], "\n"), file + fields[3]})
	}
	return sites
}

// NumSites returns len(Sites()), and does not allocate.
func NumSites() int { return injected.NumSites }

// FuncPrefix begins the name of a function that stands in for annotations. The function follows
// as a stack trace has it.
const FuncPrefix = "func "

// Functions returns the names of the functions whose entries are guessed states, by the
// number of their site. There are none if the program has annotations.
func Functions() (names []string) {
	for _, s := range Sites()[:injected.Guesses] {
		names = append(names, FuncPrefix+s.Func)
	}
	return names
}

// HarnessPackages returns the packages that are the harness's own code, as a stack trace names
// them. The caller must not modify them.
func HarnessPackages() []string { return injected.Harness }

// SiteCounters are about the sites, by number. The processes of a run share them.
type SiteCounters struct {
	Counts [MaxSites]uint8 // of visits, up to 255
	Heard  [MaxSites]bool  // the observer hears of it

	// These two come from [SiteObserver.Credit].
	Requests [MaxSites]uint16 // the latest request, other than 0, that has visited it
	Marks    [MaxSites]uint8  // bits that the simulator defines
}

// siteCounters is nil outside of a simulator.
var siteCounters *SiteCounters

// A SiteObserver hears of sites, which are far more frequent than annotations. Its functions may be nil.
type SiteObserver struct {
	Site func(site int) // is called for those that are heard; see [SiteCounters]

	// Credit is called at each visit of a site, and must neither block nor grow the stack. It returns
	// the request for which the goroutine works, or 0, and the marks that the site gets.
	Credit func(site int) (request uint16, marks uint8)
}

var observer SiteObserver

// ObserveSites sets the observer. Call it between runs.
func (Run) ObserveSites(o SiteObserver) { observer = o }

// Reach reports a visit of a site. It takes no simulated time.
//
//go:norace
func Reach(site int) {
	l := siteCounters
	if l == nil {
		return
	}
	if n := &l.Counts[site]; *n < 255 {
		*n++
	}
	if observer.Credit != nil {
		request, marks := observer.Credit(site)
		if request != 0 {
			l.Requests[site] = request
		}
		l.Marks[site] |= marks
	}
	if observer.Site == nil {
		return
	}
	reserveStack(site)
	if l.Heard[site] {
		hear(site)
	}
}

// Spin ends each iteration of a loop that only polls, as for a spin lock whose holder may be delayed. The simulator lets
// time pass and other goroutines run if one keeps reading the clock.
func Spin() { _ = time.Now() }

func hear(site int) {
	if raceEnabled {
		defer Hide()()
	}
	observer.Site(site)
}

// reserveStack grows the stack as much as an observer may, by the size of its frame. So a run has
// the same addresses whichever sites are heard, and its scenario need not list them.
//
//go:noinline
//go:norace
func reserveStack(never int) byte {
	if never >= 0 {
		return 0
	}
	var frame [4096]byte
	frame[-never] = 1
	return frame[-never/2]
}
