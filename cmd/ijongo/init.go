package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"runtime/debug"

	"github.com/ijongo/ijongo/internal/goenv"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/scaffold"
)

func runInit(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := flag.NewFlagSet("init", flag.ContinueOnError)
	dir := fs.String("o", "", "write the module to `DIR` (default the current directory if it is empty, or else harness)")
	ready := fs.String("ready", "", "a machine is ready once it logs a line with `TEXT`")
	const usual = 3
	machines := fs.Int("machines", usual, "run the server on `N` machines; 1 for a server that does not replicate")
	again := fs.Bool("measure", false, "only measure the times of the harness in the current directory, or in that of -o")
	run := fs.String("run", "", "with -measure, the fuzz function that matches `REGEXP`")
	timeout := timeoutFlag(fs)
	if err := parseInOrder(fs, args); err != nil { // flags after PROGRAM are the server's
		return err
	}
	m := &meter{timeout: *timeout, stdout: stdout, stderr: stderr}
	switch {
	case *again && (fs.NArg() > 0 || *ready != "" || *machines != usual):
		return errors.New("ijongo init: -measure runs a harness as it is (leave out PROGRAM, -machines and -ready; -o names its directory)")
	case *again:
		return m.report(ctx, cmp.Or(*dir, "."), *run, nil)
	case *run != "":
		return errors.New("ijongo init: -run is for -measure")
	case *machines < 1 || *machines > scaffold.MaxMachines:
		return fmt.Errorf("ijongo init: -machines %d is out of range (write 1 to %d)", *machines, scaffold.MaxMachines)
	case *dir == "" && scaffold.IsHarness("."):
		return fmt.Errorf("ijongo init: this directory has a harness already (edit %s and run %s, or name a new directory with -o)",
			scaffold.HarnessFile, measureCommand("."))
	case fs.NArg() == 0:
		return errors.New("ijongo init: no program (name the server's main package, such as ./cmd/server or example.com/kv/cmd/server@v1.2.0)")
	}
	mod, err := writeHarness(ctx, scaffold.Config{Dir: *dir, Machines: *machines, Args: fs.Args()[1:], Ready: *ready}, fs.Arg(0), stderr)
	if err != nil {
		return fmt.Errorf("ijongo init: %w", err)
	}
	if err := m.report(ctx, mod.Dir, "", mod); err != nil {
		fmt.Fprintf(stderr, "ijongo: the module stays: edit %s, then run %s\n", near(filepath.Join(mod.Dir, scaffold.HarnessFile)), measureCommand(mod.Dir))
		return err
	}
	_, err = fmt.Fprintf(stdout, "\nFill in the workload in %s, then:\n\n    %s\n    %s\n",
		near(filepath.Join(mod.Dir, scaffold.HarnessFile)), measureCommand(mod.Dir), selfCommand("fuzz", pathArg(mod.Dir)))
	return err
}

func measureCommand(dir string) string {
	if near(dir) == "." {
		return selfCommand("init", "-measure")
	}
	return selfCommand("init", "-measure", "-o", pathArg(dir))
}

// suggestions is how many annotations a new harness gets.
const suggestions = 10

// writeHarness completes c and writes the module with its sidecar.
func writeHarness(ctx context.Context, c scaffold.Config, program string, stderr io.Writer) (m *scaffold.Module, err error) {
	if c.Dir == "" {
		c.Dir = "harness"
		if vacant, _ := scaffold.Vacant("."); vacant { // Write reports what is unreadable
			c.Dir = "."
		}
	}
	if c.Dir, err = filepath.Abs(c.Dir); err != nil {
		return nil, err
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		if _, library := versions(info); library != devel {
			c.Runtime = library
		}
	}
	if c.Server, err = scaffold.FindServer(ctx, program); err != nil {
		return nil, err
	}
	fmt.Fprintf(stderr, "ijongo: writing a harness for %s\n", c.Server.Path)
	if m, err = scaffold.Write(ctx, c); err != nil {
		return nil, err
	}
	fmt.Fprintln(stderr, "ijongo: looking for states to annotate")
	switch n, err := m.Suggest(goenv.From(ctx).WithoutCgo().Context(ctx), suggestions); {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil: // if the server does not compile, the build says why
		fmt.Fprintf(stderr, "ijongo: no sidecar: %s\n", shortPaths(message(err)))
	case n == 0:
		fmt.Fprintln(stderr, "ijongo: no sidecar: nothing to suggest")
	default:
		fmt.Fprintf(stderr, "ijongo: %s in %s\n", plural.Of(n, "suggestion"), near(filepath.Join(m.Dir, scaffold.SidecarFile)))
	}
	return m, nil
}
