//go:build go1.27

package player

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// playLedger tells a ledger of some events, one a second from 1s on, and returns its outcomes. The
// time allowed is 3s. An event is one of these, or anything else to wait:
//
//	a?1  a!1   an antecedent or a consequent on machine a, with key 1; h is the clients'
//	=ab  =     the majority is now a and b, or there is none
//	~ab        there is none, but the faults spare a and b
//	+a         the process of machine a ends
func playLedger(survives probe.Survival, events string) string {
	const machines = "habc"
	var outcomes []string
	l := &ledger{keys: map[obligationKey]keyState{}, ended: func(o *obligation, end outcome) {
		outcomes = append(outcomes, fmt.Sprintf("%c%d %v %v", machines[o.machine], o.by, end.how, end.took))
	}}
	a, c := &probe.Annotation{Within: 3 * time.Second, Survives: survives}, condition{members: 0xf}
	for i, e := range strings.Fields(events) {
		at := time.Duration(1+i) * time.Second
		if e[0] == '=' {
			c = condition{since: at}
			for _, name := range e[1:] {
				c.members |= spec.Clients | spec.Only(strings.IndexRune(machines, name))
			}
		}
		if e[0] == '~' {
			c = condition{}
			for _, name := range e[1:] {
				c.spared |= spec.Only(strings.IndexRune(machines, name))
			}
		}
		if e[0] == '+' {
			l.deaths[strings.IndexByte(machines, e[1])]++
		}
		l.review(at, c)
		switch m := strings.IndexByte(machines, e[0]); {
		case m < 0:
		case e[1] == '?':
			l.oblige(obligation{by: uint64(e[2] - '0'), Annotation: a, machine: m, opened: at}, c)
		default:
			l.fulfill(obligationKey{by: uint64(e[2] - '0')}, m, at, func() condition { return c })
		}
	}
	return strings.Join(outcomes, ", ")
}

func TestLedger(t *testing.T) {
	const nothing, partition, crash = probe.SurvivesNothing, probe.SurvivesPartition, probe.SurvivesCrash
	for _, c := range []struct {
		name         string
		survives     probe.Survival
		events, want string
	}{
		{"met at the bound", nothing, "a?1 . . b!1 . . . .", "a1 met 3s"},
		{"late", nothing, "a?1 . . . b!1", "a1 late 4s"},
		{"another key", nothing, "a?1 b!2 . . .", "a1 late 4s"},
		{"the oldest counts", nothing, "a?1 a?1 a?1 a?1 .", "a1 late 4s"},
		{"one consequent meets all machines", nothing, "a?1 h?1 b?2 c!1", "a1 met 3s, h1 met 2s"},
		{"a key opens again", nothing, "a?1 b!1 a?1 . . . .", "a1 met 1s, a1 late 4s"},

		{"a change begins the time again", nothing, "a?1 . =ab . . b!1", "a1 met 3s"},
		{"and it can still be late", nothing, "a?1 . =ab . . . .", "a1 late 4s"},
		{"a cut-off leader appends", nothing, "=bc a?1 =abc . . . .", "a1 dropped 0s"},
		{"a leader is cut off", nothing, "a?1 =bc =abc . . . .", "a1 dropped 0s"},
		{"no majority", nothing, "a?1 h?2 = . . . .", "a1 dropped 0s, h2 dropped 0s"},
		{"another machine is slow", nothing, "a?1 b?2 ~ac . . . . =abc . . . .", "b2 dropped 0s, a1 late 4s"},
		{"the clients are in the majority", nothing, "h?1 =bc . . . .", "h1 late 4s"},
		{"it waits for its machine", partition, "a?1 =bc . . . . =abc . b!1", "a1 met 2s"},
		{"and is late then", partition, "=bc a?1 =abc . . . .", "a1 late 4s"},
		{"met while no time counts", partition, "a?1 =bc . b!1", "a1 met 0s"},
		{"any majority owes it", crash, "a?1 =bc . . . .", "a1 late 4s"},
		{"but no minority", crash, "a?1 = . . . . . =bc b!1", "a1 met 1s"},

		{"a deposed leader steps down", crash, "a!0 b!0 a?0 . . . .", "a0 early 0s"},
		{"the latest leader steps down", crash, "a!0 b!0 b?0 . . . .", "b0 late 4s"},
		{"early only once", crash, "b!0 a?0 a?0 . . . .", "a0 early 0s, a0 late 4s"},
		{"early on each machine", crash, "b?0 c!0 a?0 h?0", "b0 met 1s, a0 early 0s, h0 early 0s"},

		{"the leader has died", crash, "a!0 +a =bc b?0 c?0 . . . .", "b0 late 4s, c0 late 4s"},
		{"and has started again", crash, "a!0 +a =abc b?0 . . . .", "b0 late 4s"},
		{"and is replaced", crash, "a!0 +a =bc b?0 c!0", "b0 met 1s"},
		{"the leader is cut off", crash, "a!0 =bc b?0 . . . .", "b0 late 4s"},
		{"and is back in time", crash, "a!0 =bc . . . . b?0 . =abc . . . .", "b0 early 0s"},
		{"the election was long ago", crash, "a!0 . . . b?0 . . . .", "b0 late 4s"},
		{"but the machine was away", crash, "a!0 =ac . . . . =abc b?0", "b0 early 0s"},
		{"a key names its occasion", crash, "a!1 +a =bc . . . . b?1", "b1 early 0s"},
	} {
		if got := playLedger(c.survives, c.events); got != c.want {
			t.Errorf("%s: %s gives %q, want %q", c.name, c.events, got, c.want)
		}
	}
}

func TestDueIsTheFirstLateInstant(t *testing.T) {
	o := &obligation{Annotation: &probe.Annotation{Within: time.Second}, machine: 1, opened: time.Second}
	c := condition{members: 0xf, since: 3 * time.Second}
	if due := c.due(o, 3500*time.Millisecond); due != 4*time.Second+1 || c.elapsed(o, due) <= o.Within {
		t.Errorf("due at %v", due)
	}
}

func BenchmarkLedger(b *testing.B) {
	l := &ledger{keys: map[obligationKey]keyState{}, ended: func(*obligation, outcome) {}}
	a, c := &probe.Annotation{Within: time.Second}, condition{members: 0xf}
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		k, at := obligationKey{by: uint64(i % 1000)}, time.Duration(i)
		l.oblige(obligation{obligationKey: k, Annotation: a, machine: 1, opened: at}, c)
		l.fulfill(k, 2, at, func() condition { return c })
	}
}
