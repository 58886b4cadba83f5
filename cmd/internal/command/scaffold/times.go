package scaffold

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Times are what a cluster was measured to need, in simulated time.
type Times struct {
	Startup  time.Duration // until all machines are ready and log nothing new
	Recovery time.Duration // from the end of a fault until all checks hold; 0 if none did
}

// A search finds worse faults than those measured, after which a cluster may depend on upkeep that
// runs every minute or so. A limit that is too low reports false failures, and one that is too high
// only costs time in runs that fail. So Recovery has a margin, and a high floor.
const (
	margin        = 3
	leastRecovery = 2 * time.Minute
)

// A timeSetting is one of the [Times], as a field of the cluster.
type timeSetting struct {
	field    string
	measured time.Duration // in whole milliseconds, so that the note determines the value
}

func (t Times) settings() []timeSetting {
	return []timeSetting{{"Startup", roundUp(t.Startup, time.Millisecond)}, {"Recovery", roundUp(t.Recovery, time.Millisecond)}}
}

func roundUp(d, step time.Duration) time.Duration { return (d + step - 1).Truncate(step) }

// Without a workload, the time that servers take to restart says nothing about when the checks will hold.
const notMeasured = "not measured: that takes a workload"

func (s timeSetting) unknown() bool { return s.field == "Recovery" && s.measured == 0 }

// value returns the time to set as Go, given the qualifier of package time.
func (s timeSetting) value(qualifier string) string {
	d := roundUp(s.measured, 100*time.Millisecond)
	if s.field == "Recovery" {
		d = roundUp(max(margin*s.measured, leastRecovery), time.Second)
	}
	switch {
	case s.unknown():
		return "5 * " + qualifier + "Minute"
	case d%time.Second == 0:
		return fmt.Sprintf("%d * %sSecond", d/time.Second, qualifier)
	}
	return fmt.Sprintf("%d * %sMillisecond", d/time.Millisecond, qualifier)
}

// note returns the comment that follows the value.
func (s timeSetting) note() string {
	switch {
	case s.unknown():
		return "// " + notMeasured
	case s.field == "Recovery":
		return fmt.Sprintf("// measured: %v, plus a margin", s.measured)
	}
	return fmt.Sprintf("// measured: %v", s.measured)
}

// Statements returns the lines of a harness that set the times.
func (t Times) Statements() (list []string) {
	for _, s := range t.settings() {
		list = append(list, fmt.Sprintf("c.%s = %s %s", s.field, s.value("time."), s.note()))
	}
	return list
}

// unmeasured are the statements of a harness that has not run yet.
var unmeasured = []string{"c.Startup = 0 * time.Second // not measured", Times{}.Statements()[1]}

const header = "ijongo scenario 3 for a cluster\nthink 250ms\nviews none\n"

// Calm is the scenario without faults in which [Startup] is measured.
const Calm = header + "until 20s\n"

// idle is like Calm, but clients pause for long after each operation.
const idle = "ijongo scenario 3 for a cluster\nthink 30s\nviews none\nuntil 20s\n"

// Faults returns the actions after which [Recovery] is measured: a cold start, and a
// partition and an outage that are long enough for peers to give each other up.
func Faults(machines []string) []string {
	list := []string{"kill all for 1s"}
	if len(machines) > 1 {
		list = append(list, "partition "+machines[0]+" from peers for 30s", "kill "+machines[0]+" for 30s")
	}
	return list
}

// Schedules returns random inputs after which [Recovery] is measured too. They are like the
// first ones of a search: they combine the kinds of fault that the harness allows. They are
// the same each time.
func Schedules(l wire.Layout) [][]byte {
	const schedules, events = 8, 25
	var kinds []byte
	for i, k := range l.Kinds {
		kinds = append(kinds, bytes.Repeat([]byte{byte(i)}, k.Share())...)
	}
	source := rand.NewChaCha8([32]byte{})
	r := rand.New(source)
	list := make([][]byte, schedules)
	for i := range list {
		list[i] = make([]byte, l.Header+events*l.Record)
		source.Read(list[i])
		for at := l.Header; at < len(list[i]); at += l.Record {
			list[i][at] = kinds[r.IntN(len(kinds))]
		}
	}
	return list
}

// A Trial is a run with faults. One that fails is a first find, or needs more time than the
// harness allows.
type Trial struct {
	wire.Outcome
	Action string // one of the Faults, or "" for a random schedule
	Input  []byte
	Number int // of the schedule, from 1
}

// Measure raises t.Recovery to the longest recovery from the Faults of the machines, and from
// schedules. It reports each of the former, and the first schedule with each kind of failure.
// It returns the recoveries from the schedules that pass.
func (t *Times) Measure(run func(input []byte) (wire.Outcome, error), machines []string, schedules [][]byte, report func(Trial)) (random []time.Duration, err error) {
	for i := range Faults(machines) {
		trial, err := t.allowedTrial(run, machines, i)
		if err != nil {
			return nil, err
		}
		if trial == nil {
			continue
		}
		if trial.Ending == wire.OK {
			t.Recovery = max(t.Recovery, Recovery(trial.Records()))
		}
		report(*trial)
	}
	seen := map[string]bool{}
	for i, input := range schedules {
		switch o, err := run(input); {
		case err != nil:
			return nil, err
		case o.Ending == wire.OK:
			took := Recovery(o.Records())
			t.Recovery, random = max(t.Recovery, took), append(random, took)
		case !seen[o.Key]:
			seen[o.Key] = true
			report(Trial{Outcome: o, Input: input, Number: i + 1})
		}
	}
	return random, nil
}

// allowedTrial runs one of the Faults on the first machine on which the harness allows it. It returns nil if
// there is none, because the cluster need not recover from that fault.
func (t Times) allowedTrial(run func(input []byte) (wire.Outcome, error), machines []string, fault int) (*Trial, error) {
	var actions []string
	for i := range machines {
		actions = append(actions, Faults(slices.Concat(machines[i:], machines[:i]))[fault])
	}
	for _, action := range slices.Compact(actions) {
		input := []byte(t.Scenario(action))
		switch o, err := run(input); {
		case err != nil:
			return nil, err
		case o.Played != nil && o.Played.Refused != nil:
			return nil, fmt.Errorf("%s: %s", action, o.Played.Refused.Text)
		case o.Played == nil || !o.Played.BeyondLimits:
			return &Trial{Outcome: o, Action: action, Input: input}, nil
		}
	}
	return nil, nil
}

// Scenario returns the scenario of one of the Faults.
func (t Times) Scenario(fault string) string {
	return fmt.Sprintf("%sat %v: %s\n", header, t.Startup+time.Second, fault)
}

// quiet is a pause that ends the startup. It is longer than common election timeouts.
const quiet = 3 * time.Second

// variable matches a word of a log line that may differ each time: one with a digit.
var variable = regexp.MustCompile(`\S*[0-9]\S*`)

// upkeep matches the lines of work that a server also does long after its start.
var upkeep = regexp.MustCompile(`(?i)compact|snapshot|checkpoint|\b(flush|rotat|vacuum|purg|prun|garbage|gc\b)`)

// MeasureStartup returns the [Startup] of a run of Calm, or that with idle clients if it is shorter.
// What a workload causes for the first time, such as a full log, is no part of the start.
func MeasureStartup(run func(input []byte) (wire.Outcome, error), calm wire.Outcome) (time.Duration, error) {
	o, err := run([]byte(idle))
	if err != nil || o.Ending != wire.OK { // a check may need more operations
		return Startup(calm.Records()), err
	}
	return min(Startup(calm.Records()), Startup(o.Records())), nil
}

// Startup returns when all machines of a run were ready and had logged their last new kind of
// line before a pause. Servers log their elections and joins, and later only repeat themselves.
// Upkeep does not count.
func Startup(records []wire.Record) (at time.Duration) {
	for _, r := range records {
		if r.Kind == wire.Lifecycle && strings.HasSuffix(r.Text, " is ready") {
			at = r.At
		}
	}
	seen := map[[2]string]bool{}
	for _, r := range records {
		if r.At > at+quiet {
			break
		}
		if r.Kind != wire.Printed || r.Machine == scenario.Clients || upkeep.MatchString(r.Text) {
			continue
		}
		if kind := [2]string{r.Machine, variable.ReplaceAllString(r.Text, "")}; !seen[kind] {
			seen[kind], at = true, max(at, r.At)
		}
	}
	return at
}

// Recovery returns how long a run that passed went on after its faults. That is at least a
// second, for which every run waits.
func Recovery(records []wire.Record) time.Duration {
	var over, end time.Duration
	for _, r := range records {
		switch {
		case r.Kind == wire.Lifecycle && r.Text == "all faults are over":
			over = r.At
		case r.Kind == wire.End:
			end = r.At
		}
	}
	return end - over
}
