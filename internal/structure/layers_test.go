package structure

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// layers are the directories of the repository, from the top. A package is in the layer of the
// nearest directory around it, and imports only from that layer and from those below.
var layers = [][]string{
	{"bench"},
	{"cmd/ijongo", "docs/reference"},
	{"cmd/internal", "cmd/internal/report"},
	{"cmd/internal/fleet"},
	{"cmd/internal/command"},
	{"cmd/internal/target"},
	{"cmd/internal/campaign"},
	{"cmd/internal/engine"},
	{"cmd/internal/failure"},
	{"cmd/internal/build"},
	{"cmd/internal/project"},
	{"cmd/internal/flake"},
	{"rewrite"},
	{"annot"},
	{"internal", "internal/dev"},
	{"internal/cover"},
	{"internal/simulator"},
	{"internal/gobuild"},
	{"internal/migrate"},
	{"internal/base"},
	{"runtime"}, // in the user's program
}

// layerOf returns the index of a package's layer, or -1.
func layerOf(dir string) int {
	for ; dir != "."; dir = path.Dir(dir) {
		if i := slices.IndexFunc(layers, func(layer []string) bool { return slices.Contains(layer, dir) }); i >= 0 {
			return i
		}
	}
	return -1
}

// TestContributingShowsTheTree checks the picture of the folders, which has to list the layers in their order.
func TestContributingShowsTheTree(t *testing.T) {
	page, err := os.ReadFile("../../CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	const indent = 2
	var parents []string
	above := 0
	for _, line := range regexp.MustCompile(`(?m)^    ( *)(\w+)/( |$)`).FindAllStringSubmatch(string(page), -1) {
		parents = append(parents[:len(line[1])/indent], line[2])
		dir := path.Join(parents...)
		if _, err := os.Stat("../../" + dir); err != nil {
			t.Errorf("CONTRIBUTING.md shows %s: %v", dir, err)
		}
		if layer := layerOf(dir); layer >= above {
			above = layer
		} else if layer >= 0 {
			t.Errorf("CONTRIBUTING.md shows %s below a lower layer", dir)
		}
	}
	if above != len(layers)-1 {
		t.Errorf("the tree of CONTRIBUTING.md ends at the layer %v", layers[above])
	}
}

func TestImportsRunDownwards(t *testing.T) {
	used := map[string]bool{}
	for name, file := range readSources(t) {
		for dir := name; dir != "."; dir = path.Dir(dir) {
			used[dir] = true
		}
		own := layerOf(path.Dir(name))
		if own < 0 {
			t.Errorf("%s is in no layer (add its directory to the table)", name)
		}
		for _, spec := range file.Imports {
			dir, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "github.com/ijongo/ijongo/")
			dir = strings.Replace(dir, "cmd/bench", "bench", 1) // bench/go.mod says why its path differs
			if ours && layerOf(dir) < own {
				t.Errorf("%s imports %s, which is in a higher layer", name, dir)
			}
		}
	}
	for _, dir := range slices.Concat(layers...) {
		if !used[dir] {
			t.Errorf("%s has no source (remove it from the table)", dir)
		}
	}
}
