package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

func runInstrument(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	c := rewrite.Config{Dir: ".", Target: ijon.Files}
	fs := flag.NewFlagSet("instrument", flag.ContinueOnError)
	fs.StringVar(&c.Out, "o", "", "write the copy to `DIR`, which must be new, empty, or an earlier copy")
	selectionFlags(fs, &c)
	fs.BoolVar(&c.Operands, "operands", false, "count the right sides of && and || too")
	fs.BoolVar(&c.Strict, "strict", false, "treat warnings as errors")
	fs.BoolVar(&c.Trimpath, "trimpath", false, "write no absolute path into the copy")
	diff := fs.Bool("diff", false, "print a unified diff of the Go files; without -o write nothing")
	dry := fs.Bool("n", false, "print what would be done, and write nothing")
	verbose := fs.Bool("v", false, "print what is done")
	if err := parseFlags(fs, args, "[flags] -o DIR PACKAGES", stdout); err != nil {
		return err
	}
	if c.Out == "" && !*diff && !*dry {
		return errors.New("ijongo instrument: no output folder (write -o DIR)")
	}
	if err := packageArgs(fs, &c); err != nil {
		return err
	}
	if *verbose {
		c.Logf = func(format string, args ...any) { fmt.Fprintf(stderr, format+"\n", args...) }
	}
	p, err := rewrite.NewPlan(ctx, c)
	if err != nil {
		return err
	}
	if err := p.Err(); err != nil {
		return err
	}
	if err := carryOut(ctx, p, c.Out != "" && !*dry, *diff, *dry, stdout); err != nil {
		return err
	}
	summary := stdout
	if *diff {
		summary = stderr // standard output is the diff
	}
	report(p.Manifest, summary, stderr)
	return nil
}

// carryOut writes the copy, or prints what it would be.
func carryOut(ctx context.Context, p *rewrite.Plan, write, diff, dry bool, stdout io.Writer) error {
	if diff {
		if err := p.Diff(verbatim(stdout)); err != nil {
			return err
		}
	} else if dry {
		if err := p.Actions(stdout); err != nil {
			return err
		}
	}
	if write {
		return p.Write(ctx)
	}
	return nil
}

// selectionFlags say what is instrumented. All commands that plan a copy have them.
func selectionFlags(fs *flag.FlagSet, c *rewrite.Config) {
	annotationsFlag(fs, c)
	fs.Var((*list)(&c.Modules), "module", "instrument the packages of this dependency that are imported; may be repeated")
	skipFlag(fs, (*list)(&c.Skip))
	fs.BoolVar(&c.Generated, "generated", false, "count in generated files too")
	fs.BoolVar(&c.TestFiles, "testfiles", false, "instrument the test files of the packages too")
	hookFlag(fs, c)
}

func hookFlag(fs *flag.FlagSet, c *rewrite.Config) {
	fs.BoolVar(&c.Hook, "hook", false, "instrument as ijongo fuzz does: what the packages and their tests import of the module, with a search in f.Fuzz")
}

func annotationsFlag(fs *flag.FlagSet, c *rewrite.Config) {
	fs.Var((*list)(&c.Sidecars), "annotations", "use this sidecar, `FILE.ijon`, and instrument the module that it names; may be repeated")
}

// parsePackages parses the arguments of a command that takes packages.
func parsePackages(fs *flag.FlagSet, c *rewrite.Config, args []string, stdout io.Writer) error {
	if err := parseFlags(fs, args, "[flags] PACKAGES", stdout); err != nil {
		return err
	}
	return packageArgs(fs, c)
}

// packageArgs takes the patterns after the flags.
func packageArgs(fs *flag.FlagSet, c *rewrite.Config) error {
	if fs.NArg() == 0 {
		return fmt.Errorf("ijongo %s: no packages (write ./... for the whole module)", fs.Name())
	}
	c.Patterns = fs.Args()
	return nil
}

// report prints the warnings, and one line about the copy.
func report(m *rewrite.Manifest, stdout, stderr io.Writer) {
	for _, w := range m.Warnings {
		fmt.Fprintln(stderr, shortPaths(w.Error()))
	}
	fmt.Fprintf(stdout, "%s: %d packages, %d counters, %d annotations, %d files skipped\n",
		m.Module, len(m.Packages), len(m.Counters), m.Annotated(), m.SkippedFiles())
}

// list is a flag that may be repeated.
type list []string

func (l *list) String() string { return strings.Join(*l, " ") }

func (l *list) Set(s string) error {
	*l = append(*l, s)
	return nil
}

func skipFlag(fs *flag.FlagSet, patterns *list) {
	fs.Var(patterns, "skip", "leave out what matches `PATTERN`: an import path, which may end in /..., or a file such as *.pb.go; may be repeated")
}
