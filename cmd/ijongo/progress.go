package main

import (
	"io"
	"os"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/ijongo/screen"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// A progressLine says how far a command has got. On a terminal that is one line, which the next replaces. Elsewhere
// it is a line now and then, so that results are not buried in a log.
type progressLine struct {
	w     io.Writer
	shown time.Duration // when the last line was
}

// The times between two lines. In a log they double, from the first to the longest.
const (
	terminalPause = 200 * time.Millisecond
	firstPause    = 10 * time.Second
	longestPause  = 5 * time.Minute
)

// show reports a line, some time after the command has begun. It returns whether the line stays.
func (p *progressLine) show(elapsed time.Duration, line string) (stays bool) {
	pause := min(max(p.shown, firstPause), longestPause)
	if isTerminal(p.w) {
		pause = terminalPause
	}
	return elapsed-p.shown >= pause && p.showNow(elapsed, line)
}

// showNow is like show, for a line that must not wait.
func (p *progressLine) showNow(elapsed time.Duration, line string) (stays bool) {
	p.shown = elapsed
	if isTerminal(p.w) {
		transient.show(unescaped(p.w).(*os.File), line)
		return false
	}
	io.WriteString(p.w, line+"\n") // like every message
	return true
}

// progressOf returns a function that reports the progress of work that begins now.
func progressOf(w io.Writer) func(line string) {
	p, began := &progressLine{w: w}, time.Now()
	return func(line string) { p.show(time.Since(began), "ijongo: "+line) }
}

// transient is the line of progress on the terminal. All other output erases it first.
var transient transientLine

type transientLine struct {
	mu sync.Mutex
	on *os.File // nil if no line is shown
}

const eraseLine = "\r\x1b[K"

func (t *transientLine) show(terminal *os.File, line string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.on = terminal
	terminal.WriteString(eraseLine + quote.Cut(quote.Line(line), screen.Width(terminal)-2)) // a line that wraps could not be erased
}

func (t *transientLine) erase() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.on != nil {
		t.on.WriteString(eraseLine)
		t.on = nil
	}
}
