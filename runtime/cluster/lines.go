package cluster

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// A sign is a text that means something in the output of a machine. The machine's kernel
// looks for it, and sends the harness only the lines that have it.
type sign struct {
	text      string
	machines  []string // none is all
	forbidden bool     // or else the machine is ready
}

// Ready says that a machine is ready once it has printed a line that contains text, on
// standard output or standard error. With no machines it applies to all. If several
// texts apply to a machine, it needs each of them, and again after each start.
//
// Clients begin when every running machine is ready, and [Cluster.Start] waits for it.
// After the faults, a machine that is not ready within [Cluster.Recovery] fails the run. The
// timeline shows when each was ready, which is a lower bound for [Cluster.Startup].
func (c *Cluster) Ready(text string, machines ...string) {
	c.signs = append(c.signs, sign{text: text, machines: machines})
}

// Forbid fails the run if a machine prints a line that contains text, on standard output or
// standard error. With no machines it applies to all. Failures are grouped by the line,
// without its numbers.
func (c *Cluster) Forbid(text string, machines ...string) {
	c.signs = append(c.signs, sign{text: text, machines: machines, forbidden: true})
}

const (
	readyCheck     = "every machine gets ready"
	forbiddenCheck = "no machine prints a forbidden line"
)

func (s sign) appliesTo(machine string) bool {
	return len(s.machines) == 0 || index(s.machines, machine) >= 0
}

// postSigns checks the signs, and puts them in the environments of their machines.
func (c *Cluster) postSigns() error {
	for _, s := range c.signs {
		if s.text == "" || len(s.text) > abi.MaxSign || strings.ContainsAny(s.text, "\n\x00") {
			return fmt.Errorf("the text %.40q of Ready or Forbid (write a part of one line, of 1 to %d bytes)", s.text, abi.MaxSign)
		}
		for _, name := range s.machines {
			if c.roster().number(name) < 1 {
				return fmt.Errorf("the text %q for machine %q, which is not there (write the text first, then machines that were added)", s.text, name)
			}
		}
	}
	for i := range c.machines {
		m, texts := &c.machines[i], []string(nil)
		for _, s := range c.signs {
			if s.appliesTo(m.name) {
				if texts = append(texts, s.text); !s.forbidden {
					m.readiness = append(m.readiness, s.text)
				}
			}
		}
		if len(texts) > 0 {
			m.Env = append(m.Env, abi.EnvSigns+"="+strings.Join(texts, "\n"))
		}
	}
	return nil
}

// sawLine takes a line that has a sign.
func (h *harness) sawLine(m int, line string) {
	name, l := h.names[m], &h.lives[m]
	h.checkLine(name, line)
	var awaited []string
	for _, text := range l.awaited {
		if !strings.Contains(line, text) {
			awaited = append(awaited, text)
		}
	}
	if len(l.awaited) > 0 && len(awaited) == 0 {
		record(abi.Record{Kind: abi.RecordLifecycle}, name, name+" is ready")
		h.notify()
	}
	l.awaited = awaited
}

// checkLine fails the run if a machine must not print a line.
func (h *harness) checkLine(machine, line string) {
	for _, s := range h.signs {
		if s.forbidden && s.appliesTo(machine) && strings.Contains(line, s.text) {
			h.failIn(forbiddenCheck, gist(line, h.names), machine+": "+plain(line))
			return
		}
	}
}

// checkCrash is checkLine for the message of a panic or fatal error. That bypasses the machine's
// kernel, and ends the tail of its output.
func (h *harness) checkCrash(m int) {
	if len(h.signs) == 0 {
		return
	}
	if report := panicIn(tailOf(outputOf(h.shared, m))); report != "" {
		for _, line := range strings.Split(report, "\n") {
			h.checkLine(h.names[m], line)
		}
	}
}

// starting reports whether a machine is up, and not ready yet.
func (l *life) starting() bool { return l.up && len(l.awaited) > 0 }

// awaitReady holds a client back while a machine is starting.
func (h *harness) awaitReady() {
	for m := 1; m < len(h.names); m++ {
		for h.lives[m].starting() && !h.impatient {
			h.awaitChange(forever)
		}
	}
}

// checkReady waits until all machines are ready, but for those that stay down.
func (h *harness) checkReady() {
	if len(h.signs) == 0 {
		return
	}
	if !h.passes(readyCheck) {
		h.await(check{readyCheck, h.unready})
	}
	h.impatient = true
	h.notify()
}

func (h *harness) unready() error {
	for _, m := range (h.names.servers() &^ h.lost()).numbers() {
		l, name := &h.lives[m], h.names[m]
		switch {
		case l.starting():
			return fmt.Errorf("%s has not printed %q%s", name, l.awaited[0], h.lastWords(m).quote(name))
		case !l.up && len(h.machines[m-1].readiness) > 0:
			return fmt.Errorf("%s is down%s", name, h.lastWords(m).quote(name))
		}
	}
	return nil
}
