package scaffold

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Evidence is what a run without faults shows of whether its machines have formed a cluster. That they
// are ready shows little, because a server usually listens before it has a leader.
type Evidence struct {
	Served   bool     // a write of a workload has succeeded, which outweighs all signs to the contrary
	Answered bool     // a server has sent something to a client
	Alone    []string // the machines, if there are several, that have exchanged no data with another
	Unformed string   // why the cluster does not seem to have formed, or ""
}

// Examine returns the evidence of a run that has passed.
func Examine(p *wire.Played) (e Evidence) {
	talked := map[string]bool{}
	for _, r := range p.Records {
		switch {
		case r.Kind != wire.Packet || r.Machine == r.To || r.Machine == scenario.Clients:
		case r.To == scenario.Clients:
			e.Answered = true
		default:
			talked[r.Machine], talked[r.To] = true, true
		}
	}
	if len(p.Machines) > 1 {
		e.Alone = slices.DeleteFunc(slices.Clone(p.Machines), func(name string) bool { return talked[name] })
	}
	switch writes := writesOf(p.Workloads); {
	case slices.ContainsFunc(writes, func(k wire.OpKind) bool { return k.OK > 0 }):
		e.Served = true
	case len(writes) > 0:
		e.Unformed = fmt.Sprintf("no %s of the workload succeeded (%s)", writes[0].Name, quote.Line(writes[0].Error))
	case len(e.Alone) > 0 && !e.Answered:
		e.Unformed = e.Silence()
	default:
		e.Unformed = leaderless(p.Records)
	}
	return e
}

// Silence says which machines are alone.
func (e Evidence) Silence() string {
	return strings.Join(e.Alone, ", ") + " never talked to another server"
}

// writesOf returns the kinds of operation other than reads, which a server may answer by itself.
func writesOf(w *wire.Workloads) []wire.OpKind {
	if w == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(w.Kinds), func(k wire.OpKind) bool { return slices.Contains([]string{"read", "read-only", "poll"}, k.Name) })
}

// What logs and the values of annotations say about elections.
var (
	noLeader = regexp.MustCompile(`(?i)\b(no|not|without|waiting for)( \w+)? leader\b|\bleaderless\b`)
	electing = regexp.MustCompile(`(?i)\b(state|role)?(follower|candidate)\b|(abort|start)ing (an? )?(new )?election\b`)
	leading  = regexp.MustCompile(`(?i)\b(state|role)?(leader|leadership|leading|leads|primary|master|elected|won)($|[^\w=-]|="?\w)`)
)

// leaderless returns a reason if servers speak of an election, and none ever mentions a leader. Otherwise
// it returns "". Any mention counts, because a wrong guess would keep a sound cluster from being measured.
func leaderless(records []wire.Record) (reason string) {
	for _, r := range records {
		switch {
		case r.Kind != wire.Printed && r.Kind != wire.Annotation || r.Machine == scenario.Clients:
		case leading.MatchString(noLeader.ReplaceAllString(r.Text, "")):
			return ""
		case noLeader.MatchString(r.Text) || electing.MatchString(r.Text):
			reason = fmt.Sprintf("no machine reported a leader, and %s reported %q", r.Machine, quote.Cut(strings.TrimSpace(r.Text), 200))
		}
	}
	return reason
}
