package simulate

import (
	"slices"

	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// A WordList collects the constants of the code that a search may need.
type WordList struct {
	*load.Code

	Words     dictionary.Dictionary
	Constants dictionary.Constants
}

// PlanWords fills the dictionary: with the words of the user's files, and then
// with the constants of the instrumented packages.
func (wl *WordList) PlanWords() error {
	for _, path := range wl.Config.Dictionaries {
		if err := wl.Words.Read(path); err != nil {
			return err
		}
	}
	for _, p := range wl.Pkgs {
		var own dictionary.Dictionary
		for _, f := range p.Files {
			if f.Skipped == "" && f.Cgo == nil {
				own.Collect(f.AST, p.Types, p.TypesInfo, f.Excluded)
			}
		}
		p.Part.Words = append(p.Part.Words, own.Words...)
		wl.Words.Add(p.Part.Words)
	}
	return nil
}

// PlanConstants collects the names and limits for the moves of a cluster. The packages that only get
// sites count too, as the code of a Program without annotations is among them.
func (wl *WordList) PlanConstants() {
	if len(wl.Harness) == 0 {
		return
	}
	for _, p := range slices.Concat(wl.Pkgs, wl.Sited) {
		for _, f := range p.Files {
			if f.Skipped == "" && f.Cgo == nil {
				p.Part.Constants.Collect(f.AST, p.TypesInfo, f.Excluded)
			}
		}
		wl.Constants.Add(p.Part.Constants)
	}
}
