//go:build go1.27

package cluster

import (
	"os"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/driver"
	"github.com/ijongo/ijongo/runtime/internal/clusters/executor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// Fuzz makes f a harness, in which "ijongo fuzz" searches for a run that violates a check. The
// function describe adds the machines, clients and checks. It should do nothing else, because it is
// called many times, in several processes.
func Fuzz(f *testing.F, describe func(c *Cluster)) {
	f.Helper()
	c, err := newCluster(describe, settingsOfRun)
	if err != nil {
		f.Fatalf("cluster.Fuzz: %v", err)
	}
	switch number, simulated := player.Machine(); {
	case !simulated:
		c.search(f, describe)
	case player.SimulatorVersion() != abi.Version:
		f.Fatal(errVersion)
	case number > 0:
		player.Serve(&c.spec, number)
	case c.OneProcess:
		player.CheckOutline(&c.spec)
		player.Repeat(func() {
			c, err := newCluster(describe, settingsOfRun)
			misused(err)
			c.lead()
		})
	default:
		player.CheckOutline(&c.spec)
		c.lead()
	}
}

// settingsOfRun returns those of the run that this process is part of, if there is one.
func settingsOfRun() scenario.Choices {
	if _, simulated := player.Machine(); !simulated || player.SimulatorVersion() != abi.Version {
		return nil
	}
	return player.Chosen()
}

// errVersion is for a program that was built with the overlay of another release.
const errVersion = "cluster.Fuzz: module runtime and the overlay of ijongo are of different versions " +
	"(run it with ijongo fuzz, or go get github.com/ijongo/ijongo/runtime at the version that ijongo version prints)"

// lead is the process of machine 0.
func (c *Cluster) lead() {
	c.running = player.New(&c.spec)
	c.running.Run()
}

// A machine that runs another program never calls Fuzz. The rewriter makes it import this package.
func init() {
	if os.Getenv(abi.EnvProgram) != "" {
		player.ObserveProgram()
	}
}

// search lets an engine, or plain go test, make runs.
func (c *Cluster) search(f *testing.F, describe func(*Cluster)) {
	f.Helper()
	if os.Getenv(abi.EnvRun) != "" {
		f.Fatal("cluster.Fuzz: the simulation has not begun")
	}
	config, err := run.ReadConfig()
	if err != nil {
		f.Fatal(err)
	}
	engine := config.Mode != ""
	simulated := engine || executor.Simulates()
	if !engine {
		refuseSaved(f, simulated)
	}
	if !simulated {
		f.Skipf("this needs a simulated cluster (write: ijongo fuzz -run '^%s$' .)", f.Name())
	}
	variants, err := variantsOf(describe, c)
	if err != nil {
		f.Fatalf("cluster.Fuzz: %v", err)
	}
	e, err := executor.New(variants, f.Name(), config)
	if err != nil {
		f.Fatalf("cluster.Fuzz: %v", err)
	}
	f.Cleanup(func() {
		if err := e.Close(); err != nil {
			f.Errorf("cluster.Fuzz: %v", err)
		}
	})
	layout := e.Layout()
	if config.Mode == wire.Describe {
		if layout.Note, err = e.Note(); err != nil {
			f.Fatalf("cluster.Fuzz: %v", err)
		}
	}
	if config.Target == f.Name() { // not for AFL++, which maps its memory over the program's counters
		probe.Remote()
	}
	probe.Schedule(layout)
	f.Add([]byte(nil)) // a run without faults
	worker.HookExecutor(f, driver.Engine(e))
}
