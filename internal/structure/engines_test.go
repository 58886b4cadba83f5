package structure

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The parts of the runtime module.
const (
	ofNodes    = "nodes"
	ofClusters = "clusters"
	ofBytes    = "bytes"
	ofBoth     = "common"
)

// publicParts has the public packages that belong to one engine. The other public packages belong to both.
var publicParts = map[string]string{
	"nodes": ofNodes, "calls": ofClusters, "cluster": ofClusters, "workload": ofClusters,
}

// partOf returns the part of the runtime to which a directory belongs, or "" if it is outside the runtime.
func partOf(dir string) string {
	names := strings.Split(dir, "/")
	switch {
	case names[0] != "runtime":
		return ""
	case len(names) > 2 && names[1] == "internal":
		return names[2]
	case path.Dir(dir) == "runtime/tool/neighbor":
		return path.Base(dir)
	case len(names) > 1 && publicParts[names[1]] != "":
		return publicParts[names[1]]
	}
	return ofBoth
}

// TestEnginesStayApart lets a part of the runtime import only itself and the common part. That holds for tests too.
func TestEnginesStayApart(t *testing.T) {
	for name, file := range readAll(t) {
		own := partOf(path.Dir(name))
		if own == "" {
			continue
		}
		if own != ofNodes && own != ofClusters && own != ofBytes && own != ofBoth {
			t.Errorf("%s is in no part of the runtime (move it below runtime/internal/nodes, clusters or common)", name)
		}
		for _, spec := range file.Imports {
			dir, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "github.com/ijongo/ijongo/")
			other := partOf(dir)
			playsBytes := other == ofBytes && (name == "runtime/nodes/fuzz.go" || path.Dir(name) == "runtime/tool/hook")
			if ours && other != own && other != ofBoth && !playsBytes {
				t.Errorf("%s imports %s, which is for %s (move what both need below runtime/internal/common)", name, dir, other)
			}
		}
	}
}

// TestPartsListTheirPackages keeps the doc.go of each part complete, because the manual leaves the packages to it.
func TestPartsListTheirPackages(t *testing.T) {
	files := readSources(t)
	for name := range files {
		dir := path.Dir(name)
		part := path.Dir(dir)
		if path.Dir(part) != "runtime/internal" {
			continue
		}
		doc := files[part+"/doc.go"]
		if doc == nil || !regexp.MustCompile(`\b`+path.Base(dir)+`\b`).MatchString(doc.Doc.Text()) {
			t.Errorf("%s/doc.go does not name package %s", part, path.Base(dir))
		}
	}
}

// mostQuestions bounds the lines that ask which engine runs. Most of them are in the parser of scenarios, in the
// rules that judge them, and in package cmd/internal/engine.
const mostQuestions = 40

// asksForEngine matches such a line, and also the declarations that it uses.
var asksForEngine = regexp.MustCompile(`OfNodes|IsNodes|IsCluster|\bengine\.(Bytes|Nodes|Cluster)\b`)

func TestFewLinesAskForTheEngine(t *testing.T) {
	var asking []string
	for name := range readSources(t) {
		text, err := os.ReadFile("../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		for i, line := range strings.Split(string(text), "\n") {
			if asksForEngine.MatchString(line) {
				asking = append(asking, fmt.Sprintf("%s:%d", name, i+1))
			}
		}
	}
	slices.Sort(asking)
	t.Logf("%d lines ask for the engine:\n%s", len(asking), strings.Join(asking, "\n"))
	if len(asking) > mostQuestions {
		t.Errorf("over %d lines ask for the engine (ask an engine.Failure, or give engine.Kind a property)", mostQuestions)
	}
}
