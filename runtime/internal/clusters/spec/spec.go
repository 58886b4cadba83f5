//go:build go1.27

package spec

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Spec is a cluster as its harness function has described it. Package cluster documents the
// settings. Clients and checks may add to it during a run.
type Spec struct {
	Machines      []Machine // machine k is at k-1
	Faults        fault.Class
	DefaultFaults bool                   // the harness names none
	OwnFaults     map[string]fault.Class // in place of Faults, by the name of a machine
	LongestOutage time.Duration          // 0: there are none
	DefaultOutage bool                   // the harness names no limit
	CostLimit     int                    // in usual runs; none if negative
	NoJitter      bool
	MostDown      int
	Startup       time.Duration
	Grace         time.Duration
	OneProcess    bool
	Workloads     bool // it has some of package workload
	Exiting       Set  // the machines that may exit, but not panic
	ExitingEarly  Set  // those that may exit until they are ready

	// These point into the user's Cluster, which a client may change during a run.
	Recovery *time.Duration
	MayExit  *bool

	Clients                     []func()
	Paced                       []int // the indexes of the clients that a scenario may keep near its steps; the others may send heartbeats
	Always, WithoutOne, Finally []Check
	Rewrites                    []Check // follow Finally, whose evidence their writes would erase
	Setup                       []func() error
	AtEnd                       []func() // are called when all checks have passed
	Operations                  []Operation
	Files                       []File
	Patterns                    []Pattern
	Hints                       []string // resources that may exist though no operation has made them
	Protocols                   []Protocol
	Known                       *regexp.Regexp // failures that do not end the run, or nil
	TurnedOff                   []string       // the checks that are left out because Known matches their names
	ClientChecks                []string       // the checks that the clients of workloads make

	Views  []view.Client
	Viewed Set // the machines through which they make views

	Reshaped string // a call that may have changed the members of the cluster, after which a correct server may be silent
	Hint     string // for the failures of the run

	ValueMakers int // workloads that have made values, each from v1 on
	Sessions    int // that the clients of workloads have begun

	Settings []scope.Setting // in the order of their declaration
	Variants *Variants       // of which this is one; nil in the simulator

	Run Run // in the process of machine 0

	// Hear receives what a machine says.
	Hear func(topic, machine string, at time.Duration, text string)
}

// A Machine is a server.
type Machine struct {
	Name string
	abi.Program
	Versions  []string // of a Program: its path, and those of Upgrade
	Readiness []string // what it prints when it is ready
	Volumes   []string // their mount points
}

// An Operation is what a step can do.
type Operation struct {
	operation.Operation
	Searched bool // a search may call it; otherwise only scenarios do
	Do       func(machine string, args scenario.Choices) error
}

// MaxText bounds the name of an operation, a file pattern or a version.
const MaxText = 128

// OperationIndex returns that of the first operation with a name, or -1.
func (s *Spec) OperationIndex(name string) int {
	return slices.IndexFunc(s.Operations, func(o Operation) bool { return o.Name == name })
}

// OperationNames returns those of all operations.
func (s *Spec) OperationNames() (names []string) {
	for i := range s.Operations {
		names = append(names, s.Operations[i].Name)
	}
	return names
}

// A Check returns an error if it does not hold.
type Check struct {
	Name  string
	Holds func() error
}

// A File is a file, or a tree of files, that the harness puts on a machine's disk.
type File struct {
	Machine, Name string
	Text          string
	Tree          fs.FS // or nil
}

// A Pattern is a text that means something in the output of a machine. The machine's kernel
// looks for it, and sends the harness only the lines that have it.
type Pattern struct {
	Text      string
	Machines  []string // none is all
	Forbidden bool     // or else the machine is ready
	Recovered bool     // it is that of a panic, and forbidden only if the process goes on
}

// A Protocol names the messages to and from a port.
type Protocol struct {
	Port int
	Name func(Segment) (text string, size int)
}

// A Segment is a cluster.Traffic.
type Segment struct {
	From, To string
	Reply    bool
	Offset   int
	Data     []byte
}

// Roster returns the names of all machines.
func (s *Spec) Roster() Roster {
	r := Roster{HarnessName}
	for _, m := range s.Machines {
		r = append(r, m.Name)
	}
	return r
}

// Outline returns a hash of the names that a script refers to, and of how the processes are started. It is
// never 0. It allocates nothing, so that it moves no object of a run.
func (s *Spec) Outline() (sum uint64) {
	for i := range s.Machines {
		sum += monitor.Key(s.Machines[i].Name)
	}
	for i := range s.Operations {
		sum += monitor.Key(s.Operations[i].Name)
	}
	if sum <<= 2; s.OneProcess {
		sum |= 2
	}
	return sum | 1
}

// Declares reports whether the harness has added a check with some name.
func (s *Spec) Declares(check string) bool {
	return slices.ContainsFunc(slices.Concat(s.Always, s.WithoutOne, s.Finally), func(c Check) bool { return c.Name == check })
}

// CheckNames returns the names of the checks that the harness has added, also of those that are turned off.
func (s *Spec) CheckNames() (names []string) {
	for _, c := range slices.Concat(s.Always, s.WithoutOne, s.Finally) {
		names = append(names, c.Name)
	}
	return slices.Concat(names, s.TurnedOff, s.ClientChecks)
}

// HasOwnChecks reports whether there are other checks than those of package calls.
func (s *Spec) HasOwnChecks() bool {
	for _, c := range s.Finally {
		if c.Name != DeadlockCheck && c.Name != AnswersCheck {
			return true
		}
	}
	return len(s.Always)+len(s.WithoutOne) > 0
}

// AddViews adds a client that makes views through the machines so far.
func (s *Spec) AddViews(client view.Client) {
	s.Views = append(s.Views, client)
	s.Viewed |= s.Roster().Servers()
}

// ReadyCheck is the name of the check that waits for the lines of Cluster.Ready.
const ReadyCheck = "every machine gets ready"

// MayLeaveOut reports whether the name of a check is known, so that all its failures would be. Leaving it out saves
// waiting for it in every run. But in a program with goals it stays, because a goal after which it fails has not held.
func (s *Spec) MayLeaveOut(check string) bool { return s.IsKnown(check) && !funnel.HasGoals() }

// TurnsOff is MayLeaveOut for a caller that then leaves the check out. It notes the check for the report.
func (s *Spec) TurnsOff(check string) bool {
	if !s.MayLeaveOut(check) {
		return false
	}
	s.TurnedOff = ordered.Add(s.TurnedOff, check)
	return true
}

// IsKnown reports whether a failure is known, and does not end the run. A pattern may begin as the line of a timeline.
func (s *Spec) IsKnown(failure string) bool {
	return s.Known != nil && (s.Known.MatchString(failure) || s.isKnownAsLine(failure))
}

// isKnownAsLine looks at the pattern first, so that runs with other patterns do no more work than recorded ones.
func (s *Spec) isKnownAsLine(failure string) bool {
	return strings.Contains(s.Known.String(), "violated") && s.Known.MatchString("violated: "+failure)
}

// Scope returns what the searches have to know of the cluster.
func (c *Spec) Scope() *scope.Spec {
	s := &scope.Spec{
		Machines: c.Roster()[1:], Faults: c.Faults, Own: c.OwnFaults, MostDown: c.MostDown, Startup: c.Startup, Grace: c.Grace, LongestOutage: c.LongestOutage,
		WithoutOne: len(c.WithoutOne) > 0, Aimed: len(Aims()) > 0, Settings: c.Settings, Clients: len(c.Clients) > 0, Paced: len(c.Paced) > 0,
	}
	s.NoJitter = c.NoJitter
	s.OutlastsTimers = c.DefaultOutage
	s.Views, s.ViewSteps = len(c.Views) > 0, len(c.Clients) == 0 || !c.HasOwnChecks()
	for _, client := range c.Views {
		s.MovesLeader = s.MovesLeader || client.MovesLeader()
	}
	for i := range c.Machines {
		s.Versions[i] = c.Machines[i].VersionNames()
	}
	for i := range c.Operations {
		if o := &c.Operations[i]; o.Searched {
			s.Operations = append(s.Operations, &o.Operation)
		}
	}
	return s
}

// AppliesTo reports whether the pattern is for a machine.
func (s Pattern) AppliesTo(machine string) bool {
	return len(s.Machines) == 0 || slices.Contains(s.Machines, machine)
}

// VersionOf returns the name of the version that a program's path stands for.
func VersionOf(path string) string { return path[strings.IndexByte(path, '@')+1:] }

// Version returns the index of the version with a name, or -1.
func (m *Machine) Version(name string) int { return slices.Index(m.VersionNames(), name) }

// VersionNames returns those of its versions, the oldest first.
func (m *Machine) VersionNames() []string {
	return ordered.Map(m.Versions, VersionOf)
}

// ProgramFile returns the file of a program, which is beside this one.
func ProgramFile(path string) string {
	if os.Getenv(abi.EnvSource) != "" {
		return filepath.Join(os.Getenv(abi.EnvRun), abi.ProgramLink, path)
	}
	self, err := os.Executable()
	if err != nil {
		panic(crash.Prefix + err.Error())
	}
	return filepath.Join(filepath.Dir(self), abi.ProgramLink, path)
}

// Aims returns the places at which the search is aimed, such as code that has changed.
func Aims() map[probe.ID]bool {
	places := map[probe.ID]bool{}
	for id, a := range probe.Annotations() {
		if a.Goal == probe.ChangeGoal && !a.IsProbe() {
			places[probe.ID(id)] = true
		}
	}
	return places
}
