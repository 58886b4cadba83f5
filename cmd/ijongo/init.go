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
	"strings"

	"github.com/ijongo/ijongo/internal/goenv"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/scaffold"
)

func runInit(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := flag.NewFlagSet("init", flag.ContinueOnError)
	dir := fs.String("o", "", "write the module to `DIR` (default the current directory if it is empty, or else harness)")
	ready := fs.String("ready", "", "a machine is ready once it logs a line with `TEXT`")
	client := fs.String("client", "", "as the workload, call every method of the client in `PACKAGE`")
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
	case *again && (fs.NArg() > 0 || *ready != "" || *client != "" || *machines != usual):
		return errors.New("ijongo init: -measure runs a harness as it is (leave out PROGRAM, -client, -machines and -ready; -o names its directory)")
	case *again:
		return m.report(ctx, cmp.Or(*dir, "."), *run, nil)
	case *run != "":
		return errors.New("ijongo init: -run is for -measure")
	case *machines < 1 || *machines > scaffold.MaxMachines:
		return fmt.Errorf("ijongo init: -machines %d is out of range (write 1 to %d)", *machines, scaffold.MaxMachines)
	case *dir == "" && scaffold.IsHarness("."):
		return fmt.Errorf("ijongo init: this directory has a harness already (edit %s and run %s, or name a new directory with -o)",
			scaffold.HarnessFile, measureCommand("."))
	case fs.NArg() == 0 && *client == "":
		return errors.New("ijongo init: no program (name the server's main package, such as ./cmd/server or example.com/kv/cmd/server@v1.2.0)")
	}
	mod, err := writeHarness(ctx, scaffold.Config{Dir: *dir, Machines: *machines, Ready: *ready}, *client, fs.Args(), stderr)
	if err != nil {
		return fmt.Errorf("ijongo init: %w", err)
	}
	if err := m.report(ctx, mod.Dir, "", mod); err != nil {
		fmt.Fprintf(stderr, "ijongo: the module stays: edit %s, then run %s\n", near(filepath.Join(mod.Dir, scaffold.HarnessFile)), measureCommand(mod.Dir))
		return err
	}
	_, err = fmt.Fprintf(stdout, "\n%s:\n\n    %s\n    %s\n", nextStep(mod), measureCommand(mod.Dir), selfCommand("fuzz", pathArg(mod.Dir)))
	return err
}

// nextStep says what is left to do in a new harness.
func nextStep(m *scaffold.Module) string {
	file := near(filepath.Join(m.Dir, scaffold.HarnessFile))
	switch {
	case m.Client == nil:
		return "Fill in the workload in " + file + ", then"
	case len(m.Client.Gaps) > 0:
		return fmt.Sprintf("Fill in %s in %s, and uncomment work.Attach(c). Then", strings.Join(m.Client.Gaps, " and "), file)
	}
	return fmt.Sprintf("The workload in %s connects with %s, and calls every method. Next", file, m.Client.Constructor)
}

func measureCommand(dir string) string {
	if near(dir) == "." {
		return selfCommand("init", "-measure")
	}
	return selfCommand("init", "-measure", "-o", pathArg(dir))
}

// suggestions is how many annotations a new harness gets.
const suggestions = 10

// writeHarness completes c from the client, if there is one, and from the server's command line. It
// writes the module with its sidecar.
func writeHarness(ctx context.Context, c scaffold.Config, client string, command []string, stderr io.Writer) (m *scaffold.Module, err error) {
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
	if client != "" {
		if c.Client, err = scaffold.FindClient(ctx, client); err != nil {
			return nil, err
		}
	}
	if len(command) == 0 {
		program, err := c.Client.OnlyServer()
		if err != nil {
			return nil, err
		}
		command = []string{program}
	}
	if c.Server, err = scaffold.FindServer(ctx, command[0]); err != nil {
		return nil, err
	}
	c.Args = command[1:]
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
