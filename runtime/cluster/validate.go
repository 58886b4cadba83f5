//go:build go1.27

package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// newCluster calls the harness function, with the settings that chosen returns.
func newCluster(describe func(c *Cluster), chosen func() scenario.Choices) (*Cluster, error) {
	c := &Cluster{heard: make(map[string][]Message), chosen: chosen}
	if known := os.Getenv(wire.EnvKnown); known != "" {
		var err error
		if c.spec.Known, err = regexp.Compile(known); err != nil {
			return nil, fmt.Errorf("%s: %v", wire.EnvKnown, err)
		}
	}
	c.Faults = DefaultFaults
	describe(c)
	if c.described = true; c.mistake != nil {
		return c, c.mistake
	}
	return c, c.complete()
}

const (
	maxName  = abi.NameSize - 1
	maxGrace = time.Minute
)

// complete sets what was left open, and says what is wrong.
func (c *Cluster) complete() error {
	if err := c.Faults.check(); err != nil {
		return fmt.Errorf("c.Faults: %w", err)
	}
	for _, machine := range slices.Sorted(maps.Keys(c.spec.OwnFaults)) {
		if err := Faults(c.spec.OwnFaults[machine]).check(); err != nil {
			return fmt.Errorf("c.FaultsOn(%q): %w", machine, err)
		}
	}
	c.spec.DefaultFaults, c.Faults = c.Faults == DefaultFaults, c.Faults.orNone()
	s := &c.spec
	s.Faults, s.MostDown, s.Startup, s.OneProcess = fault.Class(c.Faults), c.MostDown, c.Startup, c.OneProcess
	if s.Grace = c.Grace; c.Grace < 0 || c.Grace > maxGrace {
		return fmt.Errorf("a Grace of %v (write 0 to %v)", c.Grace, maxGrace)
	}
	s.CostLimit = cmp.Or(c.CostLimit, wire.DefaultCostLimit)
	s.Recovery, s.MayExit, s.Hear = &c.Recovery, &c.MayExit, c.hear
	c.Recovery = cmp.Or(c.Recovery, 30*time.Second)
	if d, err := time.ParseDuration(os.Getenv(abi.EnvRecovery)); err == nil && d < c.Recovery {
		c.Recovery = d
	}
	switch c.Disks {
	case "", Btrfs, Strict, Careless:
	default:
		return fmt.Errorf("disks %q (write cluster.Btrfs, Strict or Careless, or nothing)", string(c.Disks))
	}
	if len(c.spec.Machines) == 0 {
		return errors.New("no machine (call c.Machine)")
	}
	if n := len(c.spec.Machines); n > spec.MaxMachines {
		return fmt.Errorf("%d machines (at most %d)", n, spec.MaxMachines)
	}
	there := map[string]bool{spec.HarnessName: true}
	for _, m := range c.spec.Machines {
		if !isName(m.Name) {
			return fmt.Errorf("machine %q (a name has 1 to %d letters, digits and hyphens)", m.Name, maxName)
		}
		if there[m.Name] {
			return fmt.Errorf("machine %q: the name is taken (give each machine its own)", m.Name)
		}
		there[m.Name] = true
	}
	if what := c.needsProcesses(); c.OneProcess && what != "" {
		return fmt.Errorf("%s needs a process for each machine (leave out OneProcess)", what)
	}
	if err := c.limitFaults(); err != nil {
		return err
	}
	if err := c.addVersions(); err != nil {
		return err
	}
	for _, p := range c.spec.Files {
		if err := c.checkFile(p); err != nil {
			return err
		}
	}
	if err := c.checkVolumes(); err != nil {
		return err
	}
	if err := c.addOperations(); err != nil {
		return err
	}
	if err := c.checkPatterns(); err != nil {
		return err
	}
	if err := c.checkEarlyExits(); err != nil {
		return err
	}
	return c.environ()
}

func (c *Cluster) addVersions() error {
	for _, u := range c.upgrades {
		k := c.spec.Roster().Number(u.machine)
		if k < 1 || c.spec.Machines[k-1].File == "" {
			return fmt.Errorf("an upgrade for machine %q, which is not there or runs no program (name one that Program has added)", u.machine)
		}
		m := &c.spec.Machines[k-1]
		if m.Version(spec.VersionOf(u.text)) >= 0 {
			return fmt.Errorf("machine %q has version %s twice (add each once)", u.machine, spec.VersionOf(u.text))
		}
		m.Versions = append(m.Versions, u.text)
	}
	return nil
}

// needsProcesses names something that the harness uses, and that machines in one process cannot have.
func (c *Cluster) needsProcesses() string {
	for _, m := range c.spec.Machines {
		if m.Main == nil {
			return "Program"
		}
	}
	switch {
	case len(c.env) > 0:
		return "Setenv"
	case probe.Run{}.Race():
		return "-race"
	}
	return ""
}

// environ gives each machine what its environment has more than that of the harness.
func (c *Cluster) environ() error {
	there := map[string]*abi.Program{}
	for i := range c.spec.Machines {
		m := &c.spec.Machines[i]
		there[m.Name] = &m.Program
		m.Env = append(m.Env, abi.EnvDisk+"="+c.diskWords(m.Name)) // even if empty, as a restart adds words
		for _, v := range c.volumes {
			if v.machine == m.Name {
				m.Volumes = append(m.Volumes, path.Clean(v.dir))
			}
		}
		if m.File != "" {
			m.File = spec.ProgramFile(m.File)
			m.Env = append(m.Env, abi.EnvProgram+"=1")
		}
	}
	for _, v := range c.env {
		p := there[v.machine]
		if p == nil {
			return fmt.Errorf("a variable for machine %q, which is not there (name one that was added)", v.machine)
		}
		p.Env = append(p.Env, v.text)
	}
	return nil
}

func isName(s string) bool {
	for _, r := range s {
		if !('a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || r == '-') {
			return false
		}
	}
	return 0 < len(s) && len(s) <= maxName
}

// checkPatterns checks the patterns, and puts them in the environments of their machines.
func (c *Cluster) checkPatterns() error {
	for _, s := range c.spec.Patterns {
		if s.Text == "" || len(s.Text) > abi.MaxSign || strings.ContainsAny(s.Text, "\n\x00") {
			return fmt.Errorf("the text %.40q of Ready or Forbid (write a part of one line, of 1 to %d bytes)", s.Text, abi.MaxSign)
		}
		for _, name := range s.Machines {
			if c.spec.Roster().Number(name) < 1 {
				return fmt.Errorf("the text %q for machine %q, which is not there (write the text first, then machines that were added)", s.Text, name)
			}
		}
	}
	for i := range c.spec.Machines {
		m, texts := &c.spec.Machines[i], []string(nil)
		for _, s := range c.spec.Patterns {
			if s.AppliesTo(m.Name) {
				if texts = append(texts, s.Text); !s.Forbidden {
					m.Readiness = append(m.Readiness, s.Text)
				}
			}
		}
		if len(texts) > 0 {
			m.Env = append(m.Env, abi.EnvSigns+"="+strings.Join(texts, "\n"))
		}
	}
	return nil
}

func (c *Cluster) checkFile(p spec.File) error {
	if c.spec.Roster().Number(p.Machine) < 1 {
		return fmt.Errorf("file %q for machine %q, which is not there (name one that was added)", p.Name, p.Machine)
	}
	if p.Tree == nil {
		if base := path.Base(p.Name); base == "." || base == ".." || strings.HasSuffix(p.Name, "/") {
			return fmt.Errorf("file %q for machine %q is a directory (name a file in it)", p.Name, p.Machine)
		}
	} else if _, simulated := player.Machine(); !simulated { // once, and not on each machine
		if _, err := fs.ReadDir(p.Tree, "."); err != nil {
			return fmt.Errorf("the files for %q on machine %q: %v (name a directory, relative to the package)", p.Name, p.Machine, err)
		}
	}
	return nil
}

// misused ends a run whose harness has called this package wrongly.
func misused(err error) {
	if err != nil {
		panic("cluster: " + err.Error())
	}
}

// orMisuse returns f, or for nil a function that panics in the name of the method that got it.
// A call of nil would look like a bug of this package.
// Inlined, the function would be named after the harness, and taken for its call.
//
//go:noinline
func orMisuse(method string, f func()) func() {
	if f == nil {
		return func() { misused(errors.New(method + " of nil (pass a function)")) }
	}
	return f
}
