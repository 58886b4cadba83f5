package structure

import (
	"go/ast"
	"maps"
	"slices"
	"strings"
	"testing"
)

// parsers are the files of the command that may parse a scenario or test whether bytes are one, with where the bytes
// come from. All other code gets the parsed scenario.
var parsers = map[string]string{
	"cmd/internal/engine/engines/scenario.go": "the input of a run",
	"cmd/internal/failure/repro/input.go":     "the report of a worker",
	"cmd/internal/engine/judge/scenario.go":   "a file with a scenario",
	"cmd/internal/command/stored/file.go":     "a file that the user names",
	"cmd/internal/campaign/folder/load.go":    "the directory of a failure",
	"cmd/internal/campaign/coverage/edit.go":  "a trigger in the report of a worker",
}

func TestAScenarioIsParsedWhereItEnters(t *testing.T) {
	unused := maps.Clone(parsers)
	for name, file := range readSources(t) {
		if !strings.HasPrefix(name, "cmd/") || !parsesScenario(file) {
			continue
		}
		if parsers[name] == "" {
			t.Errorf("%s parses a scenario (pass it a repro.Input, or call engines.Parse or repro.Reported)", name)
		}
		delete(unused, name)
	}
	for name := range unused {
		t.Errorf("%s parses no scenario (remove it from the table)", name)
	}
}

func parsesScenario(file *ast.File) bool {
	for n := range ast.Preorder(file) {
		if s, ok := n.(*ast.SelectorExpr); ok && slices.Contains([]string{"Parse", "ParseFile", "Is"}, s.Sel.Name) {
			if pkg, ok := s.X.(*ast.Ident); ok && pkg.Name == "scenario" {
				return true
			}
		}
	}
	return false
}
