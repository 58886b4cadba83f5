package manifest

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/internal/violated"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Manifest says what was inserted where. It has no path that depends on
// where the copy or the original is: files of the main module are relative
// to its root, those of other modules begin with their path and version.
type Manifest struct {
	Format      string
	Module      string            // path of the main module
	Packages    []string          // instrumented packages
	Counters    []*cover.Edge     // indexed by counter
	Annotations []Annotation      // indexed by annotation ID
	Groups      []covergroup.Info // indexed as the program samples them
	Suspicions  []probe.Suspicion `json:",omitempty"`
	Skipped     []Skipped
	Causes      []Cause `json:",omitempty"` // of what a search is told about runs that differ
	Warnings    annot.Errors
	Guesses     *Guesses        `json:"StandIns,omitempty"` // if the program has no annotations of its own
	Sought      []string        `json:",omitempty"`         // the names in Config.Awaited that no state has
	Mutants     []mutant.Mutant `json:",omitempty"`         // by number; see Config.Mutants

	Constants []ChangedConstant `json:",omitempty"` // that sidecars have changed

	Dictionary []string // what the code compares with constants, escaped as in AFL's dictionaries

	// Checks has, by fuzz function, regular expressions for the names of the checks that a harness states only
	// during a run, such as in a call of Violated.
	Checks map[string][]string `json:",omitempty"`

	Outlines map[string]Outline `json:",omitempty"` // by fuzz function

	// Dependencies are the counted packages that both the harness and a server merely use, such as gRPC.
	Dependencies []string `json:",omitempty"`
}

// An Annotation is one annotation of the program.
type Annotation struct {
	probe.Annotation
	Pos []string // file:line:col, all places where it stands

	// Code has the positions in Go files at which a sidecar has put a stage or an annotation with a goal, and those
	// of the probe of a changed block.
	Code []string `json:",omitempty"`
}

// Lines returns the positions of the annotation in Go files, as far as they are known.
func (a *Annotation) Lines() []string {
	if len(a.Code) > 0 {
		return a.Code
	}
	return a.Pos
}

// Skipped is a file that was copied as it is, or with Pos a part of one.
type Skipped struct {
	File   string
	Reason string
	Pos    string `json:",omitempty"` // file:line:col of the directive
	Func   string `json:",omitempty"` // the function that it is, or is part of; empty for a file
}

// SkippedFiles is how many whole files were skipped.
func (m *Manifest) SkippedFiles() int {
	return ordered.Count(m.Skipped, func(s Skipped) bool { return s.Func == "" })
}

// Annotated is how many annotations the program has, with its suspicions, its groups and
// what belongs to them. Guesses do not count.
func (m *Manifest) Annotated() int {
	if m.Guesses != nil {
		return m.Guesses.Written
	}
	n := len(m.Annotations)
	for _, g := range m.Groups {
		n += 1 + len(g.Points) + len(g.Crosses) + len(g.Trans) + len(g.Seqs)
	}
	for _, s := range m.Suspicions {
		n++
		for _, stage := range s.Stages {
			n -= len(stage.Score) // nobody has written the annotation that keeps its record
		}
	}
	return n
}

// ReadManifest reads the manifest of the copy in dir.
func ReadManifest(dir string) (*Manifest, error) {
	path := filepath.Join(dir, module.Manifest)
	m := new(Manifest)
	if err := wholefile.ReadJSON(path, m, "instrument again"); err != nil {
		return nil, err
	}
	if m.Format != module.Format {
		return nil, fmt.Errorf("%s: format %q, want %q (instrument again)", path, m.Format, module.Format)
	}
	return m, nil
}

// A ChangedConstant is a constant to which a sidecar has given another value.
type ChangedConstant struct {
	Package  string
	Name     string // "NAME", or "NAME in FUNC"
	From, To string
	Pos      string // file:line:col of the const line
}

func (c ChangedConstant) String() string {
	return fmt.Sprintf("%s changes the constant %s of %s from %s to %s", c.Pos, c.Name, c.Package, c.From, c.To)
}

// Guesses are what steers the search of a cluster or of nodes whose program has no annotations.
type Guesses struct {
	Functions int      // that report their entries; the search chooses rare ones
	Suggested []string // the annotations and items of the manifest that are suggestions, and guide
	Written   int      `json:",omitempty"` // the suspicions; of nodes also the other annotations, such as checks
	Packages  []string `json:",omitempty"` // of nodes: where the suggestions are
}

// OnlyObserves reports whether none of the annotations guides, as when all suggestions were dropped.
func (m *Manifest) OnlyObserves() bool {
	guides := slices.ContainsFunc(m.Annotations, func(a Annotation) bool { return !a.Observe })
	for _, g := range m.Groups {
		items, err := g.GroupSpec.Items()
		guides = guides || err != nil || slices.ContainsFunc(items, func(i probe.Item) bool { return !i.Observe })
	}
	return !guides
}

// An Outline says what the source of a fuzz function shows of its checks, beside their names.
type Outline = violated.Outline
