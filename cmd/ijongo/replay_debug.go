package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// stopFlags are the flags of ijongo replay that stop a machine.
func stopFlags(flags *flag.FlagSet) *wire.Stop {
	stop := new(wire.Stop)
	flags.StringVar(&stop.Machine, "debug", "", "stop `MACHINE` of a simulated cluster until a debugger attaches")
	flags.DurationVar(&stop.At, "at", 0, "with -debug, stop at the simulated `TIME`, such as 1.5s (default when it starts)")
	flags.IntVar(&stop.Step, "step", 0, "with -debug, stop just before step `N` acts, which the timeline calls event N")
	return stop
}

// checkStop checks the flags of stopFlags, and completes the stop.
func checkStop(flags *flag.FlagSet, stop *wire.Stop) error {
	given := map[string]bool{}
	flags.Visit(func(f *flag.Flag) { given[f.Name] = true })
	switch {
	case stop.Machine == "" && (given["debug"] || given["at"] || given["step"]):
		return errors.New("ijongo replay: no machine to stop (write -debug MACHINE)")
	case given["at"] && given["step"]:
		return errors.New("ijongo replay: -at and -step both say when to stop (give one)")
	case stop.At < 0 || stop.Step < 0:
		return errors.New("ijongo replay: -at and -step must not be negative")
	case stop.Machine != "" && (given["n"] || given["diff"] || given["rate"] || given["seeds"]):
		return errors.New("ijongo replay: -debug makes one run (leave out -n, -diff, -rate and -seeds)")
	case !given["step"]:
		stop.Step = -1
	}
	return nil
}

// debug runs the schedule with a stop for a debugger, and says whether that was the same run.
func (s *schedule) debug(ctx context.Context, stop wire.Stop, stdout io.Writer) error {
	plain, err := s.runner.Run(ctx, s.input, false)
	if err != nil {
		return err
	}
	if err := s.debuggable(plain, stop); err != nil {
		return err
	}
	if plain.Fault == wire.OK && s.written && (s.failure || !s.searched) { // as replay does
		v, err := replay.Judge(ctx, s.runner, s.scenario.Scenario, replay.Enough(s.scenario.Scenario))
		if err != nil {
			return err
		}
		if v.Result == replay.Fails && v.Outcome.Played != nil {
			s.target.Logf("the scenario fails with seed %d", v.Seed)
			s.input, plain = replay.WithSeed(s.scenario.Scenario, v.Seed), v.Outcome
		}
	}
	s.target.Logf("linking %s for a debugger", s.target.Name)
	t := s.runner.Target()
	if t.Binary, err = build.ForDebugger(s.target.Context(ctx), s.target.Package, s.target.Name, t.Binary); err != nil {
		return err
	}
	came := false
	o, err := campaign.Debug(ctx, t, s.input, stop, func(at wire.Stopped) {
		came = true
		s.target.Logf("%s has stopped at %.6fs, and goes on when the debugger continues or detaches:\n\n\tdlv attach %d\n", stop.Machine, at.At.Seconds(), at.PID)
		s.warnOfPtrace()
	})
	switch {
	case err != nil:
		return err
	case o.Played == nil || o.Played.Hash == 0 && o.Fault == wire.Failed:
		return fmt.Errorf("ijongo replay: -debug %s: %s", stop.Machine, strings.TrimSpace(o.Text))
	case !came:
		return fmt.Errorf("ijongo replay: -debug %s: the machine does not run from then on (name an earlier time; the timeline has them)", stop.Machine)
	case o.Played.Hash != plain.Played.Hash:
		return s.print(o, fmt.Sprintf("the debugger has changed the run: its hash is %016x, not %016x\n", o.Played.Hash, plain.Played.Hash), stdout)
	}
	return s.print(o, fmt.Sprintf("the run is the same as without the debugger: %016x\n", o.Played.Hash), stdout)
}

// debuggable returns why a run cannot be made with a stop, or nil.
func (s *schedule) debuggable(o wire.Outcome, stop wire.Stop) error {
	switch {
	case !s.desc.Scenarios:
		return fmt.Errorf("ijongo replay: -debug: %s is no simulated cluster (write: dlv test -- -test.run=%[1]s/NAME)", s.target.Name)
	case o.Played == nil:
		return fmt.Errorf("ijongo replay: -debug: the run does not end in order: %s", quote.Line(o.Key))
	case o.Played.Refused != nil && s.scenario != nil:
		m := o.Played.Refused
		return s.scenario.Errorf(scenario.Pos{Line: m.Line, Col: m.Col}, "%s: %s", inapplicable, m.Text)
	}
	if machines := append(o.Played.Machines, scenario.Clients); !slices.Contains(machines, stop.Machine) {
		return fmt.Errorf("ijongo replay: -debug %s: no such machine (there are %s)", stop.Machine, strings.Join(machines, ", "))
	}
	return nil
}

// warnOfPtrace says if Linux will refuse the debugger. At level 1 the machine allows it itself.
func (s *schedule) warnOfPtrace() {
	level, _ := os.ReadFile("/proc/sys/kernel/yama/ptrace_scope") // without Yama there is no file
	switch strings.TrimSpace(string(level)) {
	case "2":
		s.target.Logf("kernel.yama.ptrace_scope is 2: the debugger needs sudo")
	case "3":
		s.target.Logf("kernel.yama.ptrace_scope is 3: no debugger can attach on this host")
	}
}
