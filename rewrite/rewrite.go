package rewrite

import (
	"context"
	"errors"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
)

// Instrument writes the instrumented copy of the main module around c.Dir to
// c.Out. On an error nothing is written; faults that have a position are
// returned as annot.Errors. What it can do without is in the manifest, as
// warnings and skipped files.
func Instrument(ctx context.Context, c Config) (*manifest.Manifest, error) {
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
	*manifest.Manifest
	Faults annot.Errors // errors, and the warnings that are in the manifest too
	passes *passes
}

// NewPlan plans the copy and writes nothing. Out may be empty.
func NewPlan(ctx context.Context, c Config) (*Plan, error) {
	if err := c.Complete(); err != nil {
		return nil, err
	}
	return planUntilComplete(ctx, &c)
}

// Err is what forbids writing the copy, as annot.Errors.
func (p *Plan) Err() error {
	if p.Faults.Fatal(p.passes.Config.Strict) {
		return p.Faults
	}
	return nil
}

// Write writes the copy to Out, for a plan without errors.
func (p *Plan) Write(ctx context.Context) error {
	c := p.passes.Config
	files, err := p.passes.emitter.Complete(p.Manifest)
	if err != nil {
		return err
	}
	c.Logf("writing %d files to %s", len(files.Files), c.Out)
	if err := files.Write(ctx); err != nil {
		return err
	}
	return p.passes.emitter.Store(p.Manifest)
}

// Edits returns what Write has added to the files of the modules. It returns nil if that depends on
// other packages than the patterns, the Programs and their imports.
func (p *Plan) Edits() (*module.Edits, error) {
	if p.passes.Config.LookedBeyond {
		return nil, nil
	}
	return p.passes.emitter.Output.Edits()
}

// Directives are all directives of the planned packages and of the sidecars,
// by position and inline ones first, then what is adopted from other tools, and the faults
// that belong to no directive.
func (p *Plan) Directives() ([]*annotate.Directive, annot.Errors) {
	return annotate.ListDirectives(p.passes.adopter, p.Faults)
}

// Unseen returns how many writes to a field of a type its watches cannot follow. Each is a warning.
func (p *Plan) Unseen(pkg, typ, field string) int { return p.passes.watcher.Unseen(pkg, typ, field) }

// A Directive is a comment or a line of a sidecar, with what has become of it.
type Directive = annotate.Directive

// A Status says whether a directive has an effect.
type Status = annotate.Status

// Injected is the status of a directive that has become code.
const Injected = annotate.Injected
