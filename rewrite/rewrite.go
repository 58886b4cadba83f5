package rewrite

import (
	"context"
	"errors"
	"fmt"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Instrument writes the instrumented copy of the main module around c.Dir to
// c.Out. On an error nothing is written; faults that have a position are
// returned as annot.Errors. What it can do without is in the manifest, as
// warnings and skipped files.
func Instrument(ctx context.Context, c Config) (*Manifest, error) {
	if c.Out == "" {
		return nil, errors.New("no output directory named")
	}
	p, err := NewPlan(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := p.Err(); err != nil {
		return nil, err
	}
	return p.Manifest, p.Write(ctx)
}

// A Plan is what Instrument would write. It may have faults that forbid
// writing it, which Err returns.
type Plan struct {
	*Manifest
	Faults annot.Errors // errors, and the warnings that are in the manifest too
	prog   *program
}

// NewPlan plans the copy and writes nothing. Out may be empty.
func NewPlan(ctx context.Context, c Config) (*Plan, error) {
	if err := c.complete(); err != nil {
		return nil, err
	}
	return c.plan(ctx)
}

// plan repeats the plan until that has all the packages that it needs.
func (c *Config) plan(ctx context.Context) (*Plan, error) {
	for {
		prog, err := load(ctx, c)
		if err != nil {
			return nil, err
		}
		p, err := prog.newPlan(ctx)
		if err != nil {
			return nil, err
		}
		if prog.hasRestoredTooMuch() {
			continue
		}
		more := prog.beyond.counterparts()
		if len(more) == 0 && !prog.reviseHints() {
			return p, prog.beyond.err
		}
		c.Patterns = slices.Concat(c.Patterns, more)
	}
}

func (prog *program) newPlan(ctx context.Context) (*Plan, error) {
	if err := prog.plan(ctx); err != nil {
		return nil, err
	}
	prog.planAdopted()
	prog.coupleFaulty()
	if prog.restored.coupled != nil {
		if err := prog.restoreAnnotations(); err != nil {
			return nil, err
		}
	}
	return &Plan{prog.manifest(), prog.faults, prog}, nil
}

// Err is what forbids writing the copy, as annot.Errors.
func (p *Plan) Err() error {
	if p.Faults.Fatal(p.prog.cfg.Strict) {
		return p.Faults
	}
	return nil
}

// Write writes the copy to Out, for a plan without errors.
func (p *Plan) Write(ctx context.Context) error {
	c := p.prog.cfg
	files, err := p.prog.complete(p.Manifest)
	if err != nil {
		return err
	}
	c.Logf("writing %d files to %s", len(files.Files), c.Out)
	if err := files.Write(ctx); err != nil {
		return err
	}
	return p.prog.store(p.Manifest)
}

// Edits returns what Write has added to the files of the modules. It returns nil if that depends on
// other packages than the patterns, the Programs and their imports.
func (p *Plan) Edits() (*module.Edits, error) {
	if p.prog.cfg.lookedBeyond {
		return nil, nil
	}
	return p.prog.copy.Edits()
}

// plan decides on every edit of every file, and collects the faults. The
// files of the copy come last.
func (prog *program) plan(ctx context.Context) error {
	var errs annot.Errors
	prog.countServers()
	prog.foreseeStages()
	for _, p := range prog.pkgs {
		faults, err := prog.planPackage(p)
		if err != nil {
			return err
		}
		errs = append(errs, faults...)
	}
	if err := prog.planChanges(); err != nil {
		return err
	}
	if prog.restored.coupled == nil {
		prog.planAwaitedPlaces()
	}
	errs = append(errs, prog.planTestFiles()...)
	errs = append(errs, prog.planSidecars()...)
	added, err := prog.planAdds(ctx)
	if err != nil {
		return err
	}
	errs = append(errs, added...)
	errs = append(errs, prog.groups.Resolve(prog.Program, prog.annotations.placeNames())...)
	errs = append(errs, prog.annotations.checkActions()...)
	errs = append(errs, prog.checkImplications()...)
	errs = append(errs, prog.planSuspicions(ctx)...)
	if err := ctx.Err(); err != nil {
		return err
	}
	errs = append(errs, prog.planWrites()...)
	if n := len(prog.counters); n > probe.MaxCounters {
		return fmt.Errorf("%d edges to count, more than %d (name fewer packages)", n, probe.MaxCounters)
	}
	for _, f := range filesOf(prog.pkgs) {
		f.pkg.keepImports(f)
	}
	if prog.cfg.Hook {
		prog.planHooks()
		if err := prog.planClients(ctx); err != nil {
			return err
		}
	}
	if prog.cfg.Tests {
		prog.planTests()
	}
	if err := prog.planSites(); err != nil {
		return err
	}
	if err := prog.planMutants(); err != nil {
		return err
	}
	prog.planSenders()
	prog.planDeterminism()
	if err := prog.planWords(); err != nil {
		return err
	}
	prog.planConstants()
	errs = append(errs, prog.words.Warnings...)
	errs = append(errs, prog.planEmbeds()...)
	prog.faults = append(prog.faults, errs...)
	prog.faults.Sort()
	prog.refuseLostChecks()
	if prog.copy, err = prog.Build.Copy(prog.cfg.Out); err != nil {
		return err
	}
	for _, name := range prog.copy.Odd {
		prog.skip(name, "not a regular file, directory or link")
	}
	return nil
}

// planWords fills the dictionary: with the words of the user's files, and then
// with the constants of the instrumented packages.
func (prog *program) planWords() error {
	for _, path := range prog.cfg.Dictionaries {
		if err := prog.words.Read(path); err != nil {
			return err
		}
	}
	for _, p := range prog.pkgs {
		var own dictionary.Dictionary
		for _, f := range p.files {
			if f.skipped == "" && f.cgo == nil {
				own.Collect(f.ast, p.Types, p.TypesInfo, f.excluded)
			}
		}
		p.part.Words = append(p.part.Words, own.Words...)
		prog.words.Add(p.part.Words)
	}
	return nil
}

// planConstants collects the names and limits for the moves of a cluster. The packages that only get
// sites count too, as the code of a Program without annotations is among them.
func (prog *program) planConstants() {
	if len(prog.harness) == 0 {
		return
	}
	for _, p := range slices.Concat(prog.pkgs, prog.sited) {
		for _, f := range p.files {
			if f.skipped == "" && f.cgo == nil {
				p.part.Constants.Collect(f.ast, p.TypesInfo, f.excluded)
			}
		}
		prog.constants.Add(p.part.Constants)
	}
}

func load(ctx context.Context, c *Config) (*program, error) {
	prog, err := newProgramWithSidecars(ctx, c)
	if err != nil {
		return nil, err
	}
	return prog, prog.loadPackages(ctx)
}

func newProgramWithSidecars(ctx context.Context, c *Config) (*program, error) {
	prog := newProgram(c, token.NewFileSet())
	var err error
	if c.Dir, c.Patterns, err = module.Anchor(ctx, c.Dir, c.Patterns); err != nil {
		return nil, err
	}
	if prog.Build, err = module.Find(ctx, c.Dir); err != nil {
		return nil, err
	}
	err = prog.readSidecars()
	for _, s := range prog.sidecars {
		if s.Surplus != nil { // loading the packages would only delay the refusal
			return nil, annot.Errors{s.Surplus}
		}
		c.stale.apply(s.Sidecar)
	}
	prog.faults = append(prog.faults, c.stale.warnings...)
	return prog, err
}

// loadPackages loads what the configuration and the sidecars select.
func (prog *program) loadPackages(ctx context.Context) error {
	prog.cfg.Logf("loading %s", strings.Join(prog.cfg.Patterns, " "))
	sel, err := prog.selectPackages(ctx)
	if err != nil {
		return err
	}
	if err := prog.loadTyped(ctx, sel); err != nil {
		return err
	}
	if prog.restored.coupled != nil {
		prog.sidecars = nil // their lines have taken effect in the restored parts
	}
	byPath := ordered.By(func(a *pkg) string { return a.ID })
	slices.SortFunc(prog.pkgs, byPath)
	slices.SortStableFunc(prog.pkgs, prog.byImports)
	slices.SortFunc(prog.tests, byPath)
	slices.SortFunc(prog.sited, byPath)
	slices.SortFunc(prog.seeded, byPath)
	return prog.markSkipped()
}
