package runner

import (
	"context"
	"fmt"
	"go/token"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Stage is a state on the way to a bug. The stages of one bug are the lines of a sidecar, in the
// order in which they lead to it. Each is a cover that only observes:
//
//	at (*server).install entry : cover installed ; if len(s.objects) > 0 ; observe ; doc "a replica with objects installs a snapshot"
type Stage struct {
	Name string
	Doc  string
	pos  token.Position
}

// ReadStages returns the stages in a file. A line that could change a run or guide a search is an error.
func ReadStages(file string) ([]Stage, error) {
	s, err := readStages(file)
	return s.list, err
}

// stageFiles returns the files of the stages of all bugs.
func (s *Subject) stageFiles() (files []string) {
	for _, b := range s.Bugs {
		if b.Stages != "" {
			files = append(files, b.Stages)
		}
	}
	return files
}

// stages are those of one build.
type stages struct {
	files   []string
	list    []Stage
	modules []*annot.SidecarModule
}

const stageForm = "write at FUNC entry : cover NAME ; observe"

func readStages(files ...string) (stages, error) {
	all := stages{files: files}
	var errs annot.Errors
	for _, file := range files {
		s, err := readSidecar(file)
		if err != nil {
			return all, err
		}
		all.modules = append(all.modules, s.Modules...)
		before := len(all.list)
		for _, p := range s.Packages {
			errs = append(errs, all.add(p)...)
		}
		if len(all.list) == before && len(errs) == 0 {
			errs = append(errs, &annot.Error{Pos: token.Position{Filename: file, Line: 1, Column: 1}, Msg: "no stage", Hint: stageForm})
		}
	}
	if len(errs) > 0 {
		errs.Sort()
		return all, errs
	}
	return all, nil
}

func readSidecar(file string) (*annot.Sidecar, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	s, errs := annot.ParseSidecar(file, text)
	if errs.Fatal(false) {
		return nil, errs
	}
	return s, nil
}

// add adds the stages of one package, and returns an error for each other line.
func (s *stages) add(p *annot.SidecarPackage) (errs annot.Errors) {
	for _, pos := range editsOf(p) {
		errs = append(errs, &annot.Error{Pos: pos, Msg: "this line changes the program, and is no stage", Hint: "move it to another sidecar"})
	}
	directives := p.Directives()
	slices.SortFunc(directives, func(a, b *annot.Directive) int { return a.Pos.Line - b.Pos.Line })
	for _, d := range directives {
		same := slices.IndexFunc(s.list, func(earlier Stage) bool { return earlier.Name == d.Name })
		switch {
		case d.Verb != annot.Cover:
			errs = append(errs, &annot.Error{Pos: d.Pos, Msg: fmt.Sprintf("%s is no stage", d.Verb), Hint: stageForm})
		case !d.Observe:
			errs = append(errs, &annot.Error{Pos: d.Pos, Msg: fmt.Sprintf("the stage %s would guide the search", d.Name), Hint: "add the clause observe"})
		case d.Goal != "":
			errs = append(errs, &annot.Error{Pos: d.Pos, Msg: fmt.Sprintf("the stage %s has a goal", d.Name), Hint: "remove the clause"})
		case same >= 0:
			errs = append(errs, &annot.Error{Pos: d.Pos, Msg: fmt.Sprintf("%s is also the stage at %s", d.Name, s.list[same].pos), Hint: "give it another name"})
		default:
			s.list = append(s.list, Stage{d.Name, d.Doc, d.Pos})
		}
	}
	return errs
}

// editsOf returns the positions of the lines that have no directive.
func editsOf(p *annot.SidecarPackage) (list []token.Position) {
	for _, line := range p.Replaces {
		list = append(list, line.Pos)
	}
	for _, line := range p.Adds {
		list = append(list, line.Pos)
	}
	for _, line := range p.Consts {
		list = append(list, line.Pos)
	}
	for _, line := range p.Quiets {
		list = append(list, line.Pos)
	}
	if p.Deterministic != nil {
		list = append(list, p.Deterministic.Pos)
	}
	for _, line := range p.Skips {
		list = append(list, line.Pos)
	}
	return list
}

// checkBuild returns an error if the stages could guide in a build with other sidecars. A module
// line would add edges and sites, and a search would take a stage for another annotation of its name.
func (s *stages) checkBuild(manifest *rewrite.Manifest, others []string) error {
	instrumented := []string{manifest.Module}
	for _, file := range others {
		sidecar, err := readSidecar(file)
		if err != nil {
			return err
		}
		for _, m := range sidecar.Modules {
			instrumented = append(instrumented, m.Path)
		}
	}
	for _, m := range s.modules {
		if !slices.Contains(instrumented, m.Path) {
			return &annot.Error{Pos: m.Pos, Msg: "only the stages instrument " + m.Path, Hint: "name the module in a sidecar of the subject"}
		}
	}
	for _, stage := range s.list {
		guides := func(a rewrite.Annotation) bool { return a.Name == stage.Name && !a.Observe }
		if slices.ContainsFunc(manifest.Annotations, guides) {
			return &annot.Error{Pos: stage.pos, Msg: "another annotation is called " + stage.Name, Hint: "give the stage another name"}
		}
	}
	return nil
}

// A Reach is the stages that one run has reached.
type Reach struct {
	Reached, Missed []Stage
	Failed          bool   // as the scenario expects
	Seed            uint64 // of the run
}

// furtherSeeds are tried if a scenario does not fail with its own: a build with stages is not the one
// that it was recorded with.
const furtherSeeds = 20

// Reaches plays the Scenario of a bug until a seed fails as expected, and returns which of the bug's
// stages that run has reached. If no seed fails, the run is that of the scenario's own seed. The target
// is built below dir, as the scenario says and with the stages.
func Reaches(ctx context.Context, dir string, s *Subject, b *Bug) (*Reach, error) {
	stages, err := ReadStages(b.Stages)
	if err != nil {
		return nil, err
	}
	played, err := judge.ReadScenario(b.Scenario)
	if err != nil {
		return nil, err
	}
	t, err := openScenario(ctx, dir, s, played)
	if err != nil {
		return nil, err
	}
	binary, err := t.Build(ctx)
	if err != nil {
		return nil, err
	}
	d, err := t.Describe(ctx, binary)
	if err != nil {
		return nil, err
	}
	r := campaign.NewRunner(t.Process(binary), longestRun)
	defer r.Fresh()
	o, seed, err := playUntilFailure(ctx, r, played)
	if err != nil {
		return nil, err
	}
	reach := &Reach{Failed: rules.Expected(played.Scenario, o), Seed: seed}
	hit := hitItems(d.Items, o.Touched)
	for _, stage := range stages {
		if hit[stage.Name] {
			reach.Reached = append(reach.Reached, stage)
		} else {
			reach.Missed = append(reach.Missed, stage)
		}
	}
	return reach, nil
}

// openScenario returns the target of a scenario, with the stages of all bugs of the subject, so that
// the bugs can share a build.
func openScenario(ctx context.Context, dir string, s *Subject, played *judge.Scenario) (*target.Target, error) {
	pkg, err := filepath.Abs(s.Build.Dir)
	if err != nil {
		return nil, err
	}
	spec := fuzzing.New(checkout).Spec
	spec.Package, spec.Run, spec.Dir = pkg, "^"+s.Test+"$", filepath.Join(dir, fileName(s.Build.Name, s.Test, "scenario"))
	info := &spec.Info
	info.Use(played.Scenario, pkg)
	if info.Annotations == nil {
		if info.Annotations, err = buildid.Sidecars(pkg); err != nil {
			return nil, err
		}
	}
	for _, file := range s.stageFiles() {
		if file, err = filepath.Abs(file); err != nil {
			return nil, err
		}
		if !slices.Contains(info.Annotations, file) {
			info.Annotations = append(info.Annotations, file)
		}
	}
	t, err := checkout.Open(ctx, spec)
	if err != nil {
		return nil, err
	}
	t.Scenario = played
	return t, nil
}

// playUntilFailure returns the first run that fails as the scenario expects, or else the first run.
func playUntilFailure(ctx context.Context, r *campaign.Runner, played *judge.Scenario) (first wire.Outcome, seed uint64, err error) {
	for n := range uint64(1 + furtherSeeds) {
		s := played.Clone()
		s.Seed += n
		o, err := r.Touch(ctx, s.Format())
		switch {
		case err != nil:
			return o, 0, err
		case o.Played != nil && o.Played.Refused != nil:
			return o, 0, played.Errorf(scenario.Pos{}, "%s", o.Played.Refused.Text)
		case rules.Expected(s, o):
			return o, s.Seed, nil
		case n == 0:
			first = o
		}
	}
	return first, played.Seed, nil
}

// hitItems returns the names of the items whose first bin a run has hit.
func hitItems(items []ijon.Item, touched *wire.Touched) map[string]bool {
	hit, bin := map[string]bool{}, uint32(0)
	for _, item := range items {
		if touched != nil && item.Group == "" && slices.Contains(touched.Bins, bin) {
			hit[item.Name] = true
		}
		bin += uint32(len(item.Bins))
	}
	return hit
}
