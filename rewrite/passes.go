package rewrite

import (
	"context"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/count"
	"github.com/ijongo/ijongo/rewrite/internal/emit"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/simulate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// passes has the passes over one program. Each owns what it has planned, and knows only passes that stand before it.
type passes struct {
	*load.Code

	counter *count.Counter

	registry  *annotate.Registry
	watcher   *annotate.Watcher
	stager    *annotate.Stager
	aimer     *annotate.Aimer
	replacer  *annotate.Replacer
	annotator *annotate.Annotator
	adopter   *annotate.Adopter

	hooker     *simulate.Hooker
	siter      *simulate.Siter
	planter    *simulate.Planter
	determiner *simulate.Determiner
	wordList   *simulate.WordList

	emitter *emit.Emitter

	unsuggested *annot.Error // why all suggestions were dropped, or nil
}

func newPasses(prog *load.Code) *passes {
	ps := &passes{Code: prog}
	ps.counter = &count.Counter{Code: prog}
	ps.registry = annotate.NewRegistry(prog)
	ps.watcher = &annotate.Watcher{Code: prog, Registry: ps.registry}
	ps.stager = &annotate.Stager{Code: prog, Registry: ps.registry}
	ps.aimer = annotate.NewAimer(ps.counter, ps.registry)
	ps.replacer = annotate.NewReplacer(prog)
	ps.annotator = &annotate.Annotator{
		Code: prog, Counter: ps.counter, Registry: ps.registry, Replacer: ps.replacer,
		Stager: ps.stager, Watcher: ps.watcher,
	}
	ps.adopter = &annotate.Adopter{Code: prog, Registry: ps.registry}
	ps.hooker = &simulate.Hooker{Code: prog}
	ps.siter = &simulate.Siter{Code: prog}
	ps.planter = &simulate.Planter{Code: prog, Aimer: ps.aimer, Registry: ps.registry}
	ps.determiner = &simulate.Determiner{Code: prog, Replacer: ps.replacer}
	ps.wordList = &simulate.WordList{Code: prog}
	ps.emitter = &emit.Emitter{
		Code: prog, Aimer: ps.aimer, Counter: ps.counter, Determiner: ps.determiner,
		Planter: ps.planter, Registry: ps.registry, Siter: ps.siter, Stager: ps.stager,
		Watcher: ps.watcher, WordList: ps.wordList,
	}
	return ps
}

// planFor runs all passes over a program.
func planFor(ctx context.Context, prog *load.Code) (*Plan, error) {
	ps := newPasses(prog)
	annotated, err := ps.annotate(ctx)
	if err != nil {
		return nil, err
	}
	if err := ps.simulate(ctx); err != nil {
		return nil, err
	}
	ps.Faults = append(ps.Faults, slices.Concat(annotated, ps.wordList.Words.Warnings, (&emit.Embedder{Code: prog}).PlanEmbeds())...)
	ps.Faults.Sort()
	ps.annotator.RefuseLostChecks()
	if err := ps.emitter.Begin(); err != nil {
		return nil, err
	}
	ps.adopter.PlanAdopted() // last, so that its annotations renumber no others
	ps.CoupleFaulty()
	if ps.Restored.Coupled != nil {
		if err := ps.annotator.RestoreAnnotations(); err != nil {
			return nil, err
		}
	}
	return &Plan{ps.emitter.Manifest(), ps.Faults, ps}, nil
}

// annotate plans the counters and the annotations. It returns the faults that have a position.
func (ps *passes) annotate(ctx context.Context) (errs annot.Errors, err error) {
	ps.counter.CountServers()
	ps.stager.ForeseeStages() // an annotation that is a stage has to report its passages
	for _, p := range ps.Pkgs {
		faults, err := ps.annotator.PlanPackage(p)
		if err != nil {
			return nil, err
		}
		errs = append(errs, faults...)
	}
	if err := ps.aimer.PlanChanges(); err != nil {
		return nil, err
	}
	if ps.Restored.Coupled == nil {
		ps.aimer.PlanAwaitedPlaces()
	}
	errs = append(errs, ps.annotator.PlanTestFiles()...)
	errs = append(errs, ps.annotator.PlanSidecars()...)
	added, err := ps.annotator.PlanAdds(ctx)
	if err != nil {
		return nil, err
	}

	// Only now are all annotations known, to which others may refer.
	errs = slices.Concat(errs, added, ps.registry.Resolve(), ps.registry.CheckImplications(), ps.stager.PlanSuspicions(ctx))
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	errs = append(errs, ps.watcher.PlanWrites()...)
	if n := len(ps.counter.Counters); n > probe.MaxCounters {
		return nil, fmt.Errorf("%d edges to count, more than %d (name fewer packages)", n, probe.MaxCounters)
	}
	for _, f := range load.FilesOf(ps.Pkgs) {
		ps.replacer.KeepImports(f)
	}
	return errs, nil
}

// simulate plans what a search needs beside counters and annotations.
func (ps *passes) simulate(ctx context.Context) error {
	if ps.Config.Hook {
		ps.hooker.PlanHooks()
		if err := ps.hooker.PlanClients(ctx); err != nil {
			return err
		}
	}
	if ps.Config.Tests {
		ps.hooker.PlanTests()
	}
	if err := ps.siter.PlanSites(); err != nil {
		return err
	}
	if err := ps.planter.PlanMutants(); err != nil {
		return err
	}
	ps.determiner.PlanSenders()
	ps.determiner.PlanDeterminism()
	if err := ps.wordList.PlanWords(); err != nil {
		return err
	}
	ps.wordList.PlanConstants()
	return nil
}

// planUntilComplete repeats the plan until that has all the packages that it needs.
func planUntilComplete(ctx context.Context, c *Config) (*Plan, error) {
	for {
		prog, err := load.LoadProgram(ctx, c)
		if err != nil {
			return nil, err
		}
		p, err := planFor(ctx, prog)
		if err != nil {
			return nil, err
		}
		if prog.HasRestoredTooMuch() {
			continue
		}
		more := p.passes.annotator.Counterparts()
		if len(more) == 0 && !(&annotate.Hinter{Code: prog}).ReviseHints() {
			return p, prog.Beyond.Err
		}
		c.Patterns = slices.Concat(c.Patterns, more)
	}
}
