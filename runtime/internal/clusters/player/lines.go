//go:build go1.27

package player

import (
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// sawLine takes a line that has a pattern.
func (ms *machines) sawLine(m int, at time.Duration, line string) {
	name, l := ms.names[m], &ms.lives[m]
	ms.checkLine(name, line, false)
	ms.countLine(m, line)
	var awaited []string
	for _, text := range l.awaited {
		if !strings.Contains(line, text) {
			awaited = append(awaited, text)
		}
	}
	if len(l.awaited) > 0 && len(awaited) == 0 {
		record(abi.Record{Kind: abi.RecordLifecycle}, name, name+" is ready")
		l.announced = at
		ms.notify()
	}
	l.awaited = awaited
	ms.readiness.ready()
}

// mostLines is how many lines with one text the kernel of a process passes on.
const mostLines = 100

// countLine notes when a forbidden text has been in so many known lines that the next one would not be seen.
func (ms *machines) countLine(m int, line string) {
	l := &ms.lives[m]
	for _, s := range ms.Patterns {
		if !s.Forbidden || !s.AppliesTo(ms.names[m]) || !strings.Contains(line, s.Text) {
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
func (ms *machines) checkLine(machine, line string, crashed bool) {
	for _, s := range ms.Patterns {
		if !s.Forbidden || crashed && s.Recovered || !s.AppliesTo(machine) || !strings.Contains(line, s.Text) {
			continue
		}
		check := control.ForbiddenCheck
		if s.Recovered {
			check = control.RecoveredCheck
		}
		key, plain := logline.Key(line, ms.names), logline.Plain(line)
		Fail(ms.Spec, check, key, machine+": "+plain, wire.Facts{Machine: machine, Line: plain, Forbidden: s.Text})
		return
	}
}

// checkCrash is checkLine for the message of a panic or fatal error. That bypasses the machine's
// kernel, and ends the tail of its output.
func (ms *machines) checkCrash(m int) {
	if len(ms.Patterns) == 0 {
		return
	}
	if report := logline.Panic(tailOf(outputOf(ms.shared, m))); report != "" {
		for line := range strings.SplitSeq(report, "\n") {
			ms.checkLine(ms.names[m], line, true)
		}
	}
}

// starting reports whether a machine is up, and not ready yet.
func (l *life) starting() bool { return l.up && len(l.awaited) > 0 }
