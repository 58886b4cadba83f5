package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// stopFlags are the flags of ijongo replay that stop a machine.
func stopFlags(flags *flag.FlagSet) *wire.Stop {
	stop := new(wire.Stop)
	flags.StringVar(&stop.Machine, "debug", "", "pause `MACHINE` until a debugger attaches to it")
	flags.DurationVar(&stop.At, "at", 0, "with -debug, pause at the simulated `TIME`, such as 1.5s (default when the machine starts)")
	flags.IntVar(&stop.Step, "step", 0, "with -debug, pause just before step `N` of the scenario")
	return stop
}

// checkStop checks the flags of stopFlags, and completes the stop.
func checkStop(flags *flag.FlagSet, stop *wire.Stop) error {
	given := givenFlags(flags)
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

// replayDebug runs an input with a stop for a debugger, and says whether that was the same run.
func replayDebug(ctx context.Context, in *stored.Input, stop wire.Stop, stdout printer) error {
	o, hash, err := in.Debug(ctx, stop, func(at wire.Stopped) {
		in.Target.Logf("%s has stopped at %.6fs, and goes on when the debugger continues or detaches:\n\n\tdlv attach %d\n", stop.Machine, at.At.Seconds(), at.PID)
		warnOfPtrace(in.Target.Logf)
	})
	if err != nil {
		return err
	}
	if o.Played.Hash != hash {
		return printOutcome(ctx, stdout, in, o, in.AccountOf(o), fmt.Sprintf("the debugger has changed the run: its hash is %016x, not %016x\n", o.Played.Hash, hash))
	}
	return printOutcome(ctx, stdout, in, o, in.AccountOf(o), fmt.Sprintf("the run is the same as without the debugger: %016x\n", hash))
}

// warnOfPtrace says if Linux will refuse the debugger. At level 1 the machine allows it itself.
func warnOfPtrace(logf func(string, ...any)) {
	level, _ := os.ReadFile("/proc/sys/kernel/yama/ptrace_scope") // without Yama there is no file
	switch strings.TrimSpace(string(level)) {
	case "2":
		logf("kernel.yama.ptrace_scope is 2: the debugger needs sudo")
	case "3":
		logf("kernel.yama.ptrace_scope is 3: no debugger can attach on this host")
	}
}
