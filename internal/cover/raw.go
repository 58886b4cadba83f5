package cover

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// rawFiles lists the processes that wrote coverage to a directory, each by the path of
// its files without their suffixes. A process that was killed before it described
// its counters counted nothing.
func rawFiles(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	described := make(map[string]bool)
	for _, e := range entries {
		if base, ok := strings.CutSuffix(e.Name(), ".json"); ok && e.Name() != manifestName {
			described[filepath.Join(dir, base)] = true
		}
	}
	for _, e := range entries {
		base, ok := strings.CutSuffix(e.Name(), ".bins")
		if !ok || described[filepath.Join(dir, base)] {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return nil, err
		}
		if !zero(data) {
			return nil, fmt.Errorf("%s: its description, %s.json, is missing", filepath.Join(dir, e.Name()), base)
		}
	}
	return slices.Sorted(maps.Keys(described)), nil
}

func zero(data []byte) bool {
	return len(bytes.Trim(data, "\x00")) == 0
}

// manifestName is the manifest in the directory of an instrumented copy.
const manifestName = "manifest.json"

// ReadRaw adds up what processes wrote to dir, their IJONGO_COVERDIR. The edges are
// described in manifest, the path of the copy's manifest.json. If it is empty, the
// profile has no edges.
func ReadRaw(dir, manifest string) (*Profile, error) {
	bases, err := rawFiles(dir)
	if err != nil {
		return nil, err
	}
	r := rawReader{}
	if manifest != "" {
		if err := r.readManifest(manifest); err != nil {
			return nil, err
		}
	}
	m := newMerger()
	for _, base := range bases {
		p, err := r.read(base)
		if err != nil {
			return nil, err
		}
		m.add(Side{filepath.Base(base), p})
	}
	p, _ := m.result() // edges are the manifest's: there is nothing to note
	return p, nil
}

// A rawReader reads the files of processes. Processes of one program have the same
// description, so it is parsed only once.
type rawReader struct {
	manifest string  // path, or ""
	hash     string  // of the manifest
	edges    []*Edge // as it names them
	text     []byte  // of the last BASE.json
	desc     probe.Description
	bins     int // of desc
}

func (r *rawReader) readManifest(path string) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var m struct {
		Format   string
		Counters []*Edge
	}
	if err := json.Unmarshal(text, &m); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if !strings.HasPrefix(m.Format, "ijongo ") {
		return fmt.Errorf("%s: no manifest of an instrumented copy (ijongo instrument writes one)", path)
	}
	sum := sha256.Sum256(text)
	r.manifest, r.hash, r.edges = path, hex.EncodeToString(sum[:8]), m.Counters
	return nil
}

func (r *rawReader) read(base string) (*Profile, error) {
	if err := r.describe(base + ".json"); err != nil {
		return nil, err
	}
	hits, err := readWords[uint64](base+".bins", r.bins)
	if err != nil {
		return nil, err
	}
	first, err := readWords[uint32](base+".first", r.bins)
	if err != nil {
		return nil, err
	}
	tests, err := readTests(base + ".tests")
	if err != nil {
		return nil, err
	}
	p := &Profile{Module: r.desc.Module, Manifest: r.desc.Manifest, Runs: uint64(len(tests)), Items: Items(r.desc.Items)}
	at := 0
	for _, i := range p.Items {
		for k := range i.Bins {
			i.Bins[k].Hits = hits[at]
			if f := int(first[at]); f > len(tests) {
				return nil, fmt.Errorf("%s.first: bin %d was hit first in test %d of %d", base, at, f, len(tests))
			} else if f > 0 {
				i.Bins[k].First = tests[f-1]
			}
			at++
		}
	}
	if err := p.readForgotten(base + ".crowded"); err != nil {
		return nil, err
	}
	p.Edges, err = r.readEdges(base + ".edges")
	return p, err
}

// readForgotten reads for which items instances were forgotten: one index a line.
// A process writes the file only if it has some.
func (p *Profile) readForgotten(path string) error {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for word := range strings.FieldsSeq(string(text)) {
		n, err := strconv.Atoi(word)
		if err != nil || n < 0 || n >= len(p.Items) {
			return fmt.Errorf("%s: there is no item %s (it belongs to another program)", path, word)
		}
		p.Items[n].Forgotten = true
	}
	return nil
}

func (r *rawReader) describe(path string) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if bytes.Equal(text, r.text) {
		return nil
	}
	var d probe.Description
	if err := json.Unmarshal(text, &d); err != nil {
		return fmt.Errorf("%s: %w (it is truncated, or is no coverage)", path, err)
	}
	if d.Format != probe.CoverageFormat {
		return fmt.Errorf("%s: format %q, and this ijongo reads %q", path, d.Format, probe.CoverageFormat)
	}
	migrate.AddAxes(d.Items)
	n := 0
	for _, i := range Items(d.Items) {
		n += len(i.Bins)
		if err := i.check(); err != nil {
			return fmt.Errorf("%s: %s: %w", path, i.Title(), err)
		}
	}
	r.text, r.desc, r.bins = text, d, n
	return nil
}

// readEdges reads the counters of the edges in the manifest.
func (r *rawReader) readEdges(path string) ([]*Edge, error) {
	if r.manifest == "" || r.desc.Edges == 0 {
		return nil, nil
	}
	if r.desc.Manifest != r.hash || r.desc.Edges != len(r.edges) {
		return nil, fmt.Errorf("%s is not the manifest of the program that wrote %s (name the one of the copy that it was built from)", r.manifest, path)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	hits := make([]uint32, r.desc.Edges)
	if from := r.desc.EdgesAt; from < 0 || from > len(data) || len(data)-from < binary.Size(hits) {
		return nil, fmt.Errorf("%s: %d bytes are too few for %d counters (it is truncated)", path, len(data), len(hits))
	}
	if _, err := binary.Decode(data[r.desc.EdgesAt:], binary.LittleEndian, hits); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	all := make([]Edge, len(hits))
	list := make([]*Edge, len(hits))
	for k, n := range hits {
		all[k] = *r.edges[k]
		all[k].Hits = uint64(n)
		list[k] = &all[k]
	}
	return list, nil
}

// readWords reads a file of n little-endian numbers. Zeros may follow, if the
// process was killed while it made room for more.
func readWords[T uint32 | uint64](path string, n int) ([]T, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	words := make([]T, n)
	want := binary.Size(words)
	if len(data) < want {
		return nil, fmt.Errorf("%s: %d bytes, not %d (it is truncated)", path, len(data), want)
	}
	if !zero(data[want:]) {
		return nil, fmt.Errorf("%s: %d bytes, not %d (it belongs to another program)", path, len(data), want)
	}
	if _, err := binary.Decode(data, binary.LittleEndian, words); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return words, nil
}

// readTests reads the names of the tests, one a line.
func readTests(path string) ([]string, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	lines := strings.Split(string(text), "\n")
	if last := len(lines) - 1; lines[last] != "" {
		return nil, fmt.Errorf("%s: the last line is truncated", path)
	}
	return lines[:len(lines)-1], nil
}
