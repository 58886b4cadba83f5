//go:build go1.27

package player

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// sawLine takes a line that has a pattern.
func (h *Harness) sawLine(m int, at time.Duration, line string) {
	name, l := h.names[m], &h.lives[m]
	h.checkLine(name, line, false)
	h.countLine(m, line)
	var awaited []string
	for _, text := range l.awaited {
		if !strings.Contains(line, text) {
			awaited = append(awaited, text)
		}
	}
	if len(l.awaited) > 0 && len(awaited) == 0 {
		record(abi.Record{Kind: abi.RecordLifecycle}, name, name+" is ready")
		l.announced = at
		h.notify()
	}
	l.awaited = awaited
	h.ready()
}

// mostLines is how many lines with one text the kernel of a process passes on.
const mostLines = 100

// countLine notes when a forbidden text has been in so many known lines that the next one would not be seen.
func (h *Harness) countLine(m int, line string) {
	l := &h.lives[m]
	for _, s := range h.Patterns {
		if !s.Forbidden || !s.AppliesTo(h.names[m]) || !strings.Contains(line, s.Text) {
			continue
		}
		if l.forbidden == nil {
			l.forbidden = map[string]int{}
		}
		if l.forbidden[s.Text]++; l.forbidden[s.Text] == mostLines {
			cannotDecide("Forbid: a process has printed " + strconv.Itoa(mostLines) + " known lines with " + strconv.Quote(s.Text) +
				", and later ones are not checked (forbid a longer text, which the known lines lack)")
		}
	}
}

// checkLine fails the run if a machine must not print a line, which may be of the report of its crash.
func (h *Harness) checkLine(machine, line string, crashed bool) {
	for _, s := range h.Patterns {
		if !s.Forbidden || crashed && s.Recovered || !s.AppliesTo(machine) || !strings.Contains(line, s.Text) {
			continue
		}
		check := control.ForbiddenCheck
		if s.Recovered {
			check = control.RecoveredCheck
		}
		key, plain := logline.Key(line, h.names), logline.Plain(line)
		Fail(h.Spec, check, key, machine+": "+plain, wire.Facts{Machine: machine, Line: plain, Forbidden: s.Text})
		return
	}
}

// checkCrash is checkLine for the message of a panic or fatal error. That bypasses the machine's
// kernel, and ends the tail of its output.
func (h *Harness) checkCrash(m int) {
	if len(h.Patterns) == 0 {
		return
	}
	if report := logline.Panic(tailOf(outputOf(h.shared, m))); report != "" {
		for line := range strings.SplitSeq(report, "\n") {
			h.checkLine(h.names[m], line, true)
		}
	}
}

// starting reports whether a machine is up, and not ready yet.
func (l *life) starting() bool { return l.up && len(l.awaited) > 0 }

// awaitReady holds a client back while a machine is starting.
func (h *Harness) awaitReady() {
	for m := 1; m < len(h.names); m++ {
		for h.lives[m].starting() && !h.readyWaived {
			h.awaitChange(compiled.Forever)
		}
	}
}

// checkReady waits until all machines are ready, but for those that stay down.
func (h *Harness) checkReady() {
	if len(h.Patterns) == 0 {
		return
	}
	if !h.IsKnown(spec.ReadyCheck) {
		h.await(spec.Check{Name: spec.ReadyCheck, Holds: h.unready})
	}
	h.readyWaived = true
	h.notify()
}

func (h *Harness) unready() error {
	for _, m := range (h.names.Servers() &^ h.lost()).Numbers() {
		l, name := &h.lives[m], h.names[m]
		switch {
		case l.leaves:
		case l.starting():
			return fmt.Errorf("%s has not printed %q within c.Recovery%s", name, l.awaited[0], h.lastMessage(m).Quote(name))
		case !l.up && len(h.Machines[m-1].Readiness) > 0:
			return fmt.Errorf("%s is down after start number %d%s", name, len(l.starts), h.lastMessage(m).Quote(name))
		}
	}
	return nil
}
