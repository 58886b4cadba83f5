package main

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
)

// This file edits the source of the server in testdata/verdicts.

//go:embed edits.rules
var editRules string

// A sourceEdit changes the source in a module's directory.
type sourceEdit struct {
	name  string
	apply func(module string) error
}

// harmlessEdits returns the edits that neither add a bug nor fix one. Renames come last, because the rules match
// the original names.
func harmlessEdits() ([]sourceEdit, error) {
	rules, err := mutant.Parse("bench/edits.rules", strings.NewReader(editRules))
	var all []sourceEdit
	for _, rule := range rules {
		all = append(all, sourceEdit{rule.Name, rule.Apply})
	}
	return append(all,
		sourceEdit{"rename-functions", replaceAll(`\b(save|store|sync|syncDir)\(`, "${1}Map(")},
		sourceEdit{"rename-callers", replaceAll(`\b(handle|answer|apply)\(`, "${1}Request(")},
		sourceEdit{"rename-type", replaceAll(`(\*|&|type )server\b`, "${1}replica")},
		sourceEdit{"rename-variables", replaceAll(`\b(mu|memory|copied)\b`, "${1}OfKeys")},
		sourceEdit{"rename-files", replaceAll(`"(state|next)"`, `"map-${1}.json"`)},
	), err
}

// drawEdits returns two to six of the edits, in their order.
func drawEdits(all []sourceEdit, seed int) (drawn []sourceEdit) {
	r := rand.New(rand.NewPCG(uint64(seed), 2))
	chosen := r.Perm(len(all))[:2+r.IntN(5)]
	slices.Sort(chosen)
	for _, i := range chosen {
		drawn = append(drawn, all[i])
	}
	return drawn
}

// fixBugs removes all bugs. Like a real fix it deletes statements, so that a scenario may lose its place.
func fixBugs(module string) error {
	// The server guards each bug with s.Has("NAME"). An if statement without inner blocks whose condition ends with
	// such a call is deleted. The remaining calls become false.
	isOn := `s\.Has\("(` + strings.Join(slices.Concat(bugs, replicaBugs, timingBugs), "|") + `)"\)`
	deleteBlocks := replaceAll(`(?m)^\t+if ([^{}\n]* && )?`+isOn+` \{[^{}]*\}\n`, "")
	if err := deleteBlocks(module); err != nil {
		return err
	}
	return replaceAll(isOn, "false")(module)
}

// replaceAll returns a function that replaces all matches of a pattern in the server, and fails if nothing matches.
func replaceAll(pattern, template string) func(module string) error {
	return func(module string) error {
		return replaceInFile(filepath.Join(module, "server", "server.go"), pattern, template)
	}
}

func replaceInFile(path, pattern, template string) error {
	matches := regexp.MustCompile(pattern)
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if !matches.Match(text) {
		return fmt.Errorf("%s: nothing matches %s", path, pattern)
	}
	return os.WriteFile(path, matches.ReplaceAll(text, []byte(template)), 0o644)
}
