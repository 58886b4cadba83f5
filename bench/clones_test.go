//go:build long

package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

var cloneExamples = []struct{ dir, target string }{
	{"examples/hashicorp-raft", "FuzzServers"},
	{"examples/nats", "FuzzStream"},
	{"examples/etcd", "FuzzEtcd"},
}

// TestLongClones replays the latest entries of a search's corpus in two clones of the repository, as two users, and
// compares the hashes and timelines.
func TestLongClones(t *testing.T) {
	dir, ijongo := prepareCommand(t)
	near, far := clone{dir: filepath.Join(dir, "near"), command: []string{ijongo}}, clone{}
	if err := far.makeFar(t.Context(), dir, ijongo); err != nil {
		t.Fatal(err)
	}
	for _, e := range cloneExamples {
		t.Run(filepath.Base(e.dir), func(t *testing.T) {
			if err := errors.Join(near.copy(e.dir), far.copy(e.dir)); err != nil {
				t.Fatal(err)
			}
			scenarios, err := near.search(t.Context(), e.dir, e.target, cmp.Or(*runsFlag, 10))
			if err != nil {
				t.Fatal(err)
			}
			for _, s := range scenarios {
				here, err := near.replay(t.Context(), e.dir, e.target, s)
				there, failed := far.replay(t.Context(), e.dir, e.target, s)
				if err := errors.Join(err, failed); err != nil {
					t.Fatal(err)
				}
				if !reflect.DeepEqual(here, there) {
					t.Errorf("the clones make different runs of this scenario:\n%s", s)
				}
			}
		})
	}
}

// A clone is a copy of parts of the repository, with the words that start ijongo there.
type clone struct {
	dir     string
	command []string
}

// makeFar gives a clone a path of over 200 bytes, another user and home, and 50 further variables.
func (c *clone) makeFar(ctx context.Context, dir, ijongo string) error {
	c.dir = filepath.Join(dir, strings.Repeat("far", 34), strings.Repeat("away", 25))
	home := filepath.Join(c.dir, "home")
	c.command = []string{"unshare", "--map-user=4711", "--map-group=4711", "env", "USER=other", "HOME=" + home}
	for i := range 50 {
		c.command = append(c.command, fmt.Sprintf("VARIABLE_%d=%s", i, home))
	}
	// Go's caches and settings are in the first home. They save downloads and compilations, and no machine sees them.
	for _, name := range []string{"GOCACHE", "GOMODCACHE", "GOENV"} {
		value, err := command(ctx, "", "go", "env", name)
		if err != nil {
			return err
		}
		c.command = append(c.command, name+"="+strings.TrimSpace(string(value)))
	}
	c.command = append(c.command, ijongo)
	return os.MkdirAll(home, 0o777)
}

// copy copies an example and the runtime, but no earlier search.
func (c *clone) copy(example string) (err error) {
	for _, dir := range []string{"runtime", example} {
		to := filepath.Join(c.dir, dir)
		err = errors.Join(err, os.RemoveAll(to), os.CopyFS(to, os.DirFS(dir)), os.RemoveAll(filepath.Join(to, ".ijongo")))
	}
	return err
}

// ijongo runs a command in an example, and returns its output with any exit code. It is an error if there is none.
func (c *clone) ijongo(ctx context.Context, example string, args ...string) ([]byte, error) {
	words := slices.Concat(c.command[1:], args)
	out, err := command(ctx, filepath.Join(c.dir, example), c.command[0], words...)
	if exit := new(exec.ExitError); errors.As(err, &exit) && len(out) > 0 {
		err = nil
	}
	return out, err
}

// search returns the last n entries of the corpus of a short search.
func (c *clone) search(ctx context.Context, example, target string, n int) (scenarios [][]byte, err error) {
	_, err = c.ijongo(ctx, example, "fuzz", "-json", "-run", "^"+target+"$", "-seed", "1", "-workers", "1",
		"-execs", fmt.Sprint(3*n), "-keep-going", "-shrink", "off", "-timeout", clusterTimeout.String(), ".")
	files, failed := corpus.AllFiles(filepath.Join(c.dir, example, ".ijongo", target))
	if err := errors.Join(err, failed); err != nil {
		return nil, err
	}
	if files = corpus.Live(files); len(files) < n {
		return nil, fmt.Errorf("the search of %s has kept only %d runs", example, len(files))
	}
	for _, f := range files[len(files)-n:] {
		text, err := f.Read()
		if err != nil {
			return nil, err
		}
		scenarios = append(scenarios, text)
	}
	return scenarios, nil
}

// A replayed is what ijongo replay -json says of a run.
type replayed struct {
	Hash     string
	Timeline []string
}

func (c *clone) replay(ctx context.Context, example, target string, scenario []byte) (replayed, error) {
	const file = "run.scenario"
	if err := os.WriteFile(filepath.Join(c.dir, example, file), fmt.Appendf(nil, "%s\ntest %s\n", scenario, target), 0o666); err != nil {
		return replayed{}, err
	}
	out, err := c.ijongo(ctx, example, "replay", "-json", "-all", "-seeds", "1", "-timeout", clusterTimeout.String(), file)
	var record struct{ Data replayed }
	if err == nil {
		err = json.Unmarshal(out, &record)
	}
	if err == nil && record.Data.Hash == "" {
		err = fmt.Errorf("a run of %s has no hash: %.500s", example, out)
	}
	return record.Data, err
}
