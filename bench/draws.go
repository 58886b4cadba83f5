package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"text/template"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file draws small servers, each with at most one bug and some harmless traits. The server in testdata/verdicts
// has a switch for each of these words. When a real system gets a wrong verdict, add its trait to harmlessTraits.

var (
	bugs        = []string{"overwrite-lost", "delete-lost", "count-lost", "flag-lost", "no-fsync", "exit", "panic-at-restart", "read-hangs", "write-hangs", "lock-leak", "lock-twice"}
	replicaBugs = []string{"replica-keeps-deleted", "replica-lacks-count"} // they show only if followers answer

	// A draw has at most one trait of each row. "Get=Fetch" renames a method of the client.
	harmlessTraits = [][]string{
		{"Delete=DeleteNode", "Delete=RemoveMember", "Delete=Decommission"},
		{"Put=AddServer", "Put=UpdatePeer", "Put=ChangeLeader"},
		{"Get=Fetch", "Get=GetLock", "Get=NextValue", "Get=ReadCommit"},
		{"error-closed", "error-timeout", "error-unavailable", "error-deadline-exceeded", "error-not-the-leader"},
		{"flat-errors"}, {"client-sleeps"}, {"greeting"}, {"followers-refuse"},
		{"list"}, {"stats"}, {"status"}, {"origin-field"},
		{"accept-turns"}, {"job-turns"}, {"once-for-ever"}, {"pipe-writers"}, {"mutex-signal"}, {"open-stream"},
		{"pid-file"}, {"boot-file"}, {"program"},
		{"get-fills-argument", "get-returns-text"}, {"dump-in-map-order"}, {"keys-up-to-limit"}, {"base64-values"}, {"one-way-message"},
	}
)

// A sample is one draw: a server with its client.
type sample struct {
	Number   int
	Machines int
	Words    []string // its bug, if it has one, and its traits
	bug      string
	ofNodes  bool
	scenario *judge.Scenario // of its bug, once bench edits has found it
}

// newDraw returns the draw with a number. A third have no bug.
func newDraw(number int) *sample {
	r := rand.New(rand.NewPCG(uint64(number), 0))
	d := &sample{Number: number, Machines: 1 + r.IntN(3)}
	for _, row := range harmlessTraits {
		if r.IntN(3) == 0 || len(row) > 1 && r.IntN(2) == 0 {
			d.Words = append(d.Words, row[r.IntN(len(row))])
		}
	}
	possible := bugs
	if d.Machines > 1 && !d.Has("followers-refuse") {
		possible = slices.Concat(bugs, replicaBugs)
	}
	if number%3 != 0 {
		d.bug = possible[r.IntN(len(possible))]
		d.Words = append(d.Words, d.bug)
	}
	return d
}

func (d *sample) Has(word string) bool { return slices.Contains(d.Words, word) }

// Test returns the name of the draw's fuzz function.
func (d *sample) Test() string { return fmt.Sprint("FuzzDraw", d.Number) }

// Name returns what a method is called.
func (d *sample) Name(method string) string {
	for _, word := range d.Words {
		if name, ok := strings.CutPrefix(word, method+"="); ok {
			return name
		}
	}
	return method
}

const verdictSource = "bench/testdata/verdicts"

// writeModule copies the directory source, and makes it a module that uses this repository's runtime.
func writeModule(dir, source string) error {
	runtimeDir, err := filepath.Abs("runtime")
	if err != nil {
		return err
	}
	const gomod = "module example.com/verdicts\n\ngo 1.27\n\nrequire %[1]s v0.0.0\n\nreplace %[1]s => %[2]q\n"
	return errors.Join(os.CopyFS(dir, os.DirFS(source)),
		os.WriteFile(filepath.Join(dir, "go.mod"), fmt.Appendf(nil, gomod, "github.com/ijongo/ijongo/runtime", runtimeDir), 0o644))
}

// An ending is how a command has ended for a draw.
type ending struct {
	code   int
	output []byte
}

// A drawnPackage is a package with the harnesses of some draws, which share a build.
type drawnPackage struct {
	dir   string
	draws []*sample
}

func writeDraws(module string, draws []*sample) (*drawnPackage, error) {
	t, err := template.ParseFiles(filepath.Join(module, "harness.go.tmpl"))
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(module, fmt.Sprint("from", draws[0].Number))
	var text bytes.Buffer
	err = errors.Join(t.Execute(&text, draws), os.Mkdir(dir, 0o755), os.WriteFile(filepath.Join(dir, "harness_test.go"), text.Bytes(), 0o644))
	return &drawnPackage{dir, draws}, err
}

// search runs ijongo fuzz for each draw, with a value for -shrink. If a search only waits for its learnt masks to be
// accepted, it accepts them unread and searches again, so a mask that hides a bug still shows as a wrong pass.
func (p *drawnPackage) search(ctx context.Context, ijongo, shrink string) ([]ending, error) {
	endings, err := p.searchOnce(ctx, ijongo, shrink)
	if err != nil {
		return nil, err
	}
	again := &drawnPackage{dir: p.dir}
	for i, d := range p.draws {
		if bytes.Contains(endings[i].output, []byte("nobody has accepted what was learnt")) {
			if err := acceptMasks(filepath.Join(p.dir, wire.MasksFile(d.Test()))); err != nil {
				return nil, err
			}
			again.draws = append(again.draws, d)
		}
	}
	later, err := again.searchOnce(ctx, ijongo, shrink)
	for i, d := range again.draws {
		endings[slices.Index(p.draws, d)] = later[i]
	}
	return endings, err
}

// acceptMasks turns the line "unaccepted" of a file of masks into a comment.
func acceptMasks(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, bytes.Replace(text, []byte("\nunaccepted"), []byte("\n# accepted"), 1), 0o644)
}

func (p *drawnPackage) searchOnce(ctx context.Context, ijongo, shrink string) ([]ending, error) {
	return p.each(ctx, ijongo, func(d *sample) []string {
		runs := "30"
		if d.bug != "" {
			runs = "300" // it ends at the first failure
		}
		if d.ofNodes {
			runs = "10000"
		}
		return []string{"fuzz", "-run", "^" + d.Test() + "$", "-seed", fmt.Sprint(d.Number),
			"-execs", runs, "-workers", "1", "-shrink", shrink, "-timeout", "10m", "."}
	})
}

// each runs a command of ijongo for each draw.
func (p *drawnPackage) each(ctx context.Context, ijongo string, args func(*sample) []string) ([]ending, error) {
	endings := make([]ending, len(p.draws))
	var all errgroup.Group
	all.SetLimit(runtime.GOMAXPROCS(0))
	for i, d := range p.draws {
		all.Go(func() error {
			cmd := exec.CommandContext(ctx, ijongo, args(d)...)
			cmd.Dir = p.dir
			out, err := cmd.CombinedOutput()
			if cmd.ProcessState == nil || ctx.Err() != nil {
				return errors.Join(err, ctx.Err())
			}
			endings[i] = ending{cmd.ProcessState.ExitCode(), out}
			return nil
		})
		if i == 0 && all.Wait() != nil { // the others use its build
			break
		}
	}
	return endings, all.Wait()
}
