//go:build go1.27

package wire

import (
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Views say which answers of a calls.Client some runs have compared.
type Views struct {
	Runs     uint64   // that have compared any
	Changes  []Change // across which they have
	Methods  []string // that have answered
	Fields   []string // of their results
	Masks    []string `json:",omitempty" sum:"last"` // the fields that were left out
	Refusals []string `json:",omitempty" sum:"last"` // the errors that count as no answer
	Learnt   bool     `json:",omitempty"`            // these runs have learnt the masks
	File     string   `sum:"last"`                   // that has the masks, relative to the package
	Unsaved  string   `json:",omitempty" sum:"last"` // why the masks that were learnt are not in it
	Partial  bool     `json:",omitempty"`            // no masks could be learnt, so only texts and the existence of objects were compared in Fields

	Unaccepted bool `json:",omitempty"` // Masks or Refusals were learnt, and nobody has accepted them
}

// A Change is what has happened between two views, as the line "views" of a scenario names it. "steps" are
// those after a step "view".
type Change struct {
	Name string `sum:"key"`
	Runs uint64
}

// sort sorts the lists of a sum, which may be nil.
func (v *Views) sort() {
	if v == nil {
		return
	}
	slices.Sort(v.Methods)
	slices.Sort(v.Fields)
	slices.SortFunc(v.Changes, ordered.By(func(a Change) int { return slices.Index(view.Words, a.Name) }))
}

// MasksFile returns the path of the masks of a fuzz test, relative to its package.
func MasksFile(test string) string { return filepath.Join("testdata", "masks", test+".txt") }
