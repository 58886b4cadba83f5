package runner

import (
	"go/token"
	"os"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/manifest"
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
			errs = append(errs, annot.ErrorAt(token.Position{Filename: file, Line: 1, Column: 1}, stageForm, "no stage"))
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
		errs = append(errs, annot.ErrorAt(pos, "move it to another sidecar", "this line changes the program, and is no stage"))
	}
	directives := p.Directives()
	slices.SortFunc(directives, func(a, b *annot.Directive) int { return a.Pos.Line - b.Pos.Line })
	for _, d := range directives {
		same := slices.IndexFunc(s.list, func(earlier Stage) bool { return earlier.Name == d.Name })
		switch {
		case d.Verb != annot.Cover:
			errs = append(errs, annot.ErrorAt(d.Pos, stageForm, "%s is no stage", d.Verb))
		case !d.Observe:
			errs = append(errs, annot.ErrorAt(d.Pos, "add the clause observe", "the stage %s would guide the search", d.Name))
		case d.Goal != "":
			errs = append(errs, annot.ErrorAt(d.Pos, "remove the clause", "the stage %s has a goal", d.Name))
		case same >= 0:
			errs = append(errs, annot.ErrorAt(d.Pos, "give it another name", "%s is also the stage at %s", d.Name, s.list[same].pos))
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
func (s *stages) checkBuild(m *manifest.Manifest, others []string) error {
	instrumented := []string{m.Module}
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
			return annot.ErrorAt(m.Pos, "name the module in a sidecar of the subject", "only the stages instrument %s", m.Path)
		}
	}
	for _, stage := range s.list {
		guides := func(a manifest.Annotation) bool { return a.Name == stage.Name && !a.Observe }
		if slices.ContainsFunc(m.Annotations, guides) {
			return annot.ErrorAt(stage.pos, "give the stage another name", "another annotation is called %s", stage.Name)
		}
	}
	return nil
}
