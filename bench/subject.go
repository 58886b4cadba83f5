package main

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/mutant"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/internal/simulator"
)

// A subject is a module whose tests are run, and which of them.
type subject struct {
	module    string
	packages  string // patterns
	run, skip string
	flags     []string // of go build

	// Some packages have one test, Test, that runs the methods of a type. Then these are
	// the tests.
	methods bool
}

func (s subject) String() string {
	text := s.module + " " + s.packages
	if s.run != "" {
		text += " -run " + s.run
	}
	if s.skip != "" {
		text += " -skip " + s.skip
	}
	return text
}

// fetch copies the module out of the module cache.
func (s subject) fetch(ctx context.Context, dir string) error {
	if err := mutant.CopyModule(ctx, s.module, dir); err != nil {
		return err
	}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return os.Chmod(path, 0o755) // in the cache no script is executable
	})
	return errors.Join(err, alone(ctx, dir))
}

// alone makes the go.mod in dir ask for released modules where it has directories beside it:
// those are not part of the module.
func alone(ctx context.Context, dir string) error {
	out, err := command(ctx, dir, "go", "mod", "edit", "-json")
	if err != nil {
		return err
	}
	var mod struct {
		Replace []struct{ Old, New struct{ Path string } }
	}
	if err := json.Unmarshal(out, &mod); err != nil {
		return err
	}
	edit := []string{"mod", "edit"}
	for _, r := range mod.Replace {
		if strings.HasPrefix(r.New.Path, "../") {
			edit = append(edit, "-dropreplace="+r.Old.Path)
		}
	}
	if len(edit) == 2 {
		return nil // there would be nothing to edit, which is an error
	}
	_, err = command(ctx, dir, "go", edit...)
	return err
}

// build builds the tests as ijongo test -seeds does, and lists them.
func (s subject) build(ctx context.Context, dir string, scratch *flake.Scratch) (list []*flake.Test, err error) {
	overlay, env, err := simulator.Prepare(ctx, dir)
	if err != nil {
		return nil, err
	}
	c := suite.Config{Dir: dir, Patterns: strings.Fields(s.packages), Flags: s.flags, Overlay: overlay, Env: env, Run: s.run, Skip: s.skip, Wall: time.Minute, Scratch: scratch}
	packages, err := c.Packages(ctx)
	if err != nil {
		return nil, err
	}
	built := make(chan []*flake.Test, len(packages))
	_, err = c.Build(ctx, packages, built)
	for some := range built {
		for _, t := range some {
			if !s.methods || t.Name != "Test" {
				list = append(list, t)
				continue
			}
			methods, listErr := methodsOf(ctx, t)
			list, err = append(list, methods...), errors.Join(err, listErr)
		}
	}
	return list, err
}

var method = regexp.MustCompile(`(?m)^    --- (?:PASS|FAIL): (Test/\w+) `)

// methodsOf runs a test to see of which it consists.
func methodsOf(ctx context.Context, t *flake.Test) (list []*flake.Test, err error) {
	r, err := t.Binary.Run(ctx, t.Name, flake.Calm(0))
	if err != nil {
		return nil, err
	}
	for _, m := range method.FindAllStringSubmatch(r.Log, -1) {
		list = append(list, &flake.Test{Binary: t.Binary, Name: m[1]})
	}
	return list, nil
}
