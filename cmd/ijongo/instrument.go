package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

func runInstrument(ctx context.Context, args []string, stdout, stderr io.Writer) (err error) {
	c := rewrite.Config{Dir: ".", Target: ijon.Files, ForUser: true}
	fs := newFlags("instrument")
	fs.StringVar(&c.Out, "o", "", "write the copy to `DIR`, which must be new, empty, or an earlier copy (default "+defaultCopy+" in the root of the module)")
	selectionFlags(fs, &c)
	fs.BoolVar(&c.Operands, "operands", false, "also add coverage counters to the right sides of && and ||")
	fs.BoolVar(&c.Strict, "strict", false, "treat warnings as errors")
	fs.BoolVar(&c.Trimpath, "trimpath", false, "write no absolute path into the copy")
	diff := fs.Bool("diff", false, "print a unified diff of the Go files; without -o write nothing")
	dry := fs.Bool("n", false, "print what would be done, and write nothing")
	verbose := fs.Bool("v", false, "print what is done")
	var all allErrors
	all.flag(fs)
	if err := parseOneModule(ctx, fs, &c, args, stderr); err != nil {
		return err
	}
	root := "" // of the module, if the copy goes to the default directory
	if c.Out == "" && !*diff && !*dry {
		if root, err = target.ModuleRoot(ctx, c.Patterns); err != nil {
			return err
		}
		l, err := defaultSlot(ctx, root)
		if err != nil {
			return err
		}
		defer l.Release()
		c.Out = filepath.Join(l.Dir, "copy")
	}
	defer func() { err = all.wrap(err) }()
	if *verbose {
		c.Logf = func(format string, args ...any) { fmt.Fprintf(stderr, format+"\n", args...) }
	}
	p, err := target.NewPlan(ctx, c)
	if err != nil {
		return err
	}
	if err := p.Err(); err != nil {
		return err
	}
	if root != "" {
		if err := linkDefault(root, c.Out); err != nil {
			return err
		}
	}
	if err := carryOut(ctx, p, c.Out != "" && !*dry, *diff, *dry, stdout); err != nil {
		return err
	}
	summary := stdout
	if *diff {
		summary = stderr // standard output is the diff
	}
	allErrors(true).print(stderr, p.Warnings) // each says what the copy lacks
	fmt.Fprintf(summary, "%s: %s, %s, %s, %s skipped\n",
		p.Module, plural.Of(len(p.Packages), "package"), plural.Of(len(p.Counters), "counter"), plural.Of(p.Annotated(), "annotation"), plural.Of(p.SkippedFiles(), "file"))
	if root == "" {
		return nil
	}
	command, err := buildCommand(ctx, root, c.Out, c.Patterns, p.Packages)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(stdout, command)
	return err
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
	fs.Var((*list)(&c.Modules), "module", "instrument the imported packages of the dependency `PATH`; may be repeated")
	skipFlag(fs, (*list)(&c.Skip))
	fs.BoolVar(&c.Generated, "generated", false, "also add coverage counters to generated files")
	fs.BoolVar(&c.TestFiles, "testfiles", false, "also add coverage counters to test files")
	hookFlag(fs, c)
}

func hookFlag(fs *flag.FlagSet, c *rewrite.Config) {
	fs.BoolVar(&c.Hook, "hook", false, "instrument as ijongo fuzz does: include what the packages and their tests import from the module, and make f.Fuzz run the search")
}

func annotationsFlag(fs *flag.FlagSet, c *rewrite.Config) {
	fs.Var((*sidecarList)(&c.Sidecars), "annotations", "read annotations from `FILE.ijon` instead of the packages' own .ijon files, and instrument the module that the file names; may be repeated")
}

// parsePackages parses the arguments of a command that takes packages.
func parsePackages(fs *flag.FlagSet, c *rewrite.Config, args []string) error {
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if fs.NArg() == 0 {
		return fmt.Errorf("ijongo %s: no packages (write ./... for the whole module)", fs.Name())
	}
	c.Patterns = fs.Args()
	return nil
}

// parseOneModule is parsePackages for a command that works on one module.
func parseOneModule(ctx context.Context, fs *flag.FlagSet, c *rewrite.Config, args []string, stderr io.Writer) (err error) {
	if err = parsePackages(fs, c, args); err == nil {
		c.Patterns, err = checkoutSource(stderr).OneModule(ctx, c.Patterns)
	}
	return err
}

func skipFlag(fs *flag.FlagSet, patterns *list) {
	fs.Var(patterns, "skip", "exclude what matches `PATTERN`: an import path, which may end in /..., or a file such as *.pb.go; may be repeated")
}
