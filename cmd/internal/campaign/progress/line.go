package progress

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// shown is the number of best values in a progress line.
const shown = 3

// String returns the progress line, similar to that of go test -fuzz.
func (p Progress) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "fuzz: elapsed: %v, runs: %d (%s)", p.Elapsed.Round(time.Second), p.Runs, p.Rate())
	if p.Random && p.Corpus == 0 {
		b.WriteString(", all random")
	} else {
		fmt.Fprintf(&b, ", corpus: %d", p.Corpus)
	}
	if p.AFL == nil {
		fmt.Fprintf(&b, ", values: %d", p.Values)
	}
	fmt.Fprintf(&b, ", edges: %d", p.Edges)
	if p.Wanted > 0 {
		fmt.Fprintf(&b, ", bins: %d/%d", p.Bins, p.Wanted)
	}
	if p.Sweep != nil {
		fmt.Fprintf(&b, ", sweep: %v", p.Sweep)
	}
	b.WriteString(p.injected() + p.extremes())
	if p.AFL != nil {
		fmt.Fprintf(&b, ", %v", p.AFL)
	}
	if p.Unexamined > 0 { // examining them can go on long after the last run
		fmt.Fprintf(&b, ", failing runs not examined: %d", p.Unexamined)
	}
	if p.Confirming == "" || p.Failures > 0 {
		fmt.Fprintf(&b, ", failures: %d", p.Failures)
	}
	if p.Confirming != "" {
		fmt.Fprintf(&b, ", %s has failed and is being confirmed", p.Confirming)
	}
	if p.Known > 0 {
		fmt.Fprintf(&b, ", known: %d", p.Known)
	}
	if n := p.Undecided(); n > 0 {
		fmt.Fprintf(&b, ", not decided: %d", n)
	}
	if p.Costly > 0 {
		fmt.Fprintf(&b, ", costly: %d", p.Costly)
	}
	if p.Shrinking != "" {
		fmt.Fprintf(&b, ", shrinking: %s", p.Shrinking)
	}
	return b.String()
}

// injected returns the part of the progress line about injections at states.
func (p Progress) injected() string {
	if p.Steering == nil || p.Steering.Strikes == 0 {
		return ""
	}
	return fmt.Sprintf(", injected: %d/%d states", p.Steering.Struck, p.Steering.States)
}

// extremes returns the values of the first max and min annotations.
func (p Progress) extremes() string {
	var b strings.Builder
	n := 0
	for _, best := range p.Best {
		if best.Verb != "max" && best.Verb != "min" {
			continue
		}
		if n++; n > shown {
			b.WriteString(", …")
			break
		}
		fmt.Fprintf(&b, ", %s %s: %s", best.Verb, best.Name, rounded(best.Value))
	}
	return b.String()
}

// rounded shortens a value with a long fraction.
func rounded(value string) string {
	if f, err := strconv.ParseFloat(value, 64); err == nil && strings.Contains(value, ".") {
		return strconv.FormatFloat(f, 'g', 6, 64)
	}
	return value
}

// Rate returns the runs a second: since the last Progress, or of the whole search if they are few.
func (p Progress) Rate() string {
	if p.PerSec < 10 && p.Elapsed > 0 {
		return fmt.Sprintf("%.1f/sec", float64(p.Runs)/p.Elapsed.Seconds())
	}
	return fmt.Sprintf("%d/sec", p.PerSec)
}

// String returns their part of the progress line.
func (a *Instances) String() string {
	text := fmt.Sprintf("crashes: %d, hangs: %d", a.Crashes, a.Hangs)
	if a.Stability > 0 {
		text = fmt.Sprintf("stability: %.2f %%, ", 100*a.Stability) + text
	}
	return text
}
