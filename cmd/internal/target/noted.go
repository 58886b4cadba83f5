package target

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/cmd/internal/project/untrusted"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Note has the build settings that the saved input of bytes or nodes needs. They are in a comment after the input's
// last value; see [args.Note].
type Note struct {
	build scenario.Build
	at    string // the position of the comment, as file:line:col
}

// ReadNote returns the note in the text of a file, or nil if it has none.
func ReadNote(path string, text []byte) (*Note, error) {
	parsed := args.NoteOf(text)
	if parsed.IsZero() {
		return nil, nil
	}
	beforeComment := text[:bytes.LastIndex(text, []byte(") //"))+len(") ")]
	line := 1 + bytes.Count(beforeComment, []byte("\n"))
	column := len(beforeComment) - bytes.LastIndexByte(beforeComment, '\n')
	n := &Note{
		build: scenario.Build{Annotations: parsed.Annotations, Instrument: parsed.Instrument, Skip: parsed.Skip, Tags: parsed.Tags, Race: parsed.Race, Env: parsed.Env, Unset: parsed.Unset},
		at:    fmt.Sprintf("%s:%d:%d", path, line, column),
	}
	if r := untrusted.Check(n.build); r != nil {
		return nil, fmt.Errorf("%s: %w", n.at, r)
	}
	return n, nil
}

// Context returns ctx with the note's build tags and -race. Without the tags, the fuzz function may not be found.
func (n *Note) Context(ctx context.Context) context.Context {
	if n == nil {
		return ctx
	}
	if n.build.Race {
		ctx = goenv.From(ctx).WithRace().Context(ctx)
	}
	return withTags(ctx, n.build.Tags)
}

// UseNote gives t the build settings of a note, in place of the settings of the last search. A nil Note changes
// nothing.
func (t *Target) UseNote(ctx context.Context, n *Note) error {
	if n == nil {
		return nil
	}
	b := n.build
	t.Info.Env, t.Info.Unset, t.ofFailure = b.Env, b.Unset, true
	before := t.options()
	tags := t.Info.Tags
	t.Info.UseBuildFlags(&folder.BuildFlags{Annotations: b.Annotations, Instrument: b.Instrument, Skip: b.Skip, Tags: b.Tags, With: t.Info.With}, t.Package.Dir)
	if t.bundled != nil { // a bundle is built already, and checks by itself that the settings match
		return nil
	}
	for i, name := range b.Annotations {
		if err := checkFile("annotations", name, t.Info.Annotations[i], t.Package.Dir); err != nil {
			return fmt.Errorf("%s: %w", n.at, err)
		}
	}
	if tags != b.Tags || !reflect.DeepEqual(before, t.options()) {
		t.leaveCampaign()
	}
	return t.setEnv(ctx)
}

// UseAnnotations replaces the sidecars of t. The given sidecars may be meant for several harnesses, so it
// leaves out a sidecar with a package that t does not import. If no sidecar is left, t stays as it is.
func (t *Target) UseAnnotations(ctx context.Context, sidecars []string) error {
	var paths []string
	for _, name := range sidecars {
		path, err := filepath.Abs(name)
		if err != nil {
			return err
		}
		foreign, err := t.foreignPackage(ctx, path)
		switch {
		case err != nil:
			return err
		case foreign != "":
			t.Logf("replaying without %s, because %s does not import %s", quote.Line(name), t.Name, quote.Line(foreign))
		default:
			paths = append(paths, path)
		}
	}
	if len(paths) > 0 && !slices.Equal(paths, t.Info.Annotations) {
		t.Info.Annotations = paths
		t.leaveCampaign()
	}
	return nil
}

// foreignPackage returns the first package that a sidecar names and that is not in the build of t, or "".
func (t *Target) foreignPackage(ctx context.Context, sidecar string) (string, error) {
	annotated, err := buildid.ReadSidecar(sidecar)
	if err != nil {
		return "", err
	}
	listing, err := t.Listing(ctx)
	if err != nil {
		return "", err
	}
	built := map[string]bool{}
	for _, p := range listing.Built() {
		built[p.Path()] = true
	}
	for _, p := range annotated.Packages {
		if !built[p.Path] {
			return p.Path, nil
		}
	}
	return "", nil
}

// leaveCampaign moves t to the directory of scenarios, so that its campaign keeps its settings and its binary.
func (t *Target) leaveCampaign() { t.Dir = strings.TrimSuffix(t.Dir, scenarioSuffix) + scenarioSuffix }
