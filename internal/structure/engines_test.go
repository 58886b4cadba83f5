package structure

import (
	"path"
	"regexp"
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

// asksForEngine matches a line that asks which engine runs, names one, or imports its folder.
var asksForEngine = regexp.MustCompile(`\b(OfNodes|IsNodes|IsCluster|IsForNodes|ForNodes|ForCluster)\b|\bengines\.(Bytes|Nodes|Cluster)\b|/engine/(bytes|nodes|cluster)\b`)

// mayAskForEngine are the files of the command outside cmd/internal/engine that may have such a line, and why.
var mayAskForEngine = map[string]string{
	"cmd/ijongo/mutants.go":                   "the help of a flag has the default of each engine",
	"cmd/internal/command/mutants/session.go": "the stored report has the field Cluster",
	"cmd/internal/failure/lab/lab.go":         "the lines that only record a run differ between the two languages",
}

func TestOnlyEnginesAskForTheEngine(t *testing.T) {
	seen := map[string]bool{}
	for name := range readSources(t) {
		if !strings.HasPrefix(name, "cmd/") || strings.HasPrefix(name, "cmd/internal/engine/") {
			continue
		}
		for i, line := range strings.Split(readFile(t, name), "\n") {
			if asksForEngine.MatchString(line) {
				if seen[name] = true; mayAskForEngine[name] == "" {
					t.Errorf("%s:%d asks which engine runs (let engine.Engine do the work)", name, i+1)
				}
			}
		}
	}
	for name := range mayAskForEngine {
		if !seen[name] {
			t.Errorf("%s does not ask for the engine (remove it from the table)", name)
		}
	}
}
