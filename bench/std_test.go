//go:build long

package main

import (
	"context"
	"flag"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
)

var stdPackages = flag.String("std.packages",
	"os,os/exec,os/signal,net,net/http,time,context,sync,io/fs,path/filepath,net/rpc,database/sql,crypto/tls",
	"test the packages of the standard library in `LIST`; the default has those that depend most on the kernel")

// TestLongStd runs the -short tests of the standard library, each in a process of its own. One that passes in plain
// go test has to pass under a seed too, unless the simulator names what it lacks.
func TestLongStd(t *testing.T) {
	ctx := t.Context()
	inside, err := isolate.Self(ctx, "-test.run=^TestLongStd$") // these tests send signals and open ports
	if err != nil {
		t.Fatal(err)
	}
	if !inside {
		return
	}
	var s stdSurvey
	if s.overlay, s.env, err = simulator.Prepare(ctx, "."); err != nil {
		t.Fatal(err)
	}
	goroot, err := s.env.Go(ctx, ".", "env", "GOROOT")
	if err != nil {
		t.Fatal(err)
	}
	s.goroot = strings.TrimSpace(string(goroot))
	if s.scratch, err = flake.NewScratch(); err != nil {
		t.Fatal(err)
	}
	for pkg := range strings.SplitSeq(*stdPackages, ",") {
		t.Run(pkg, func(t *testing.T) { s.check(t, pkg) })
	}
	if err := s.scratch.Remove(); err != nil {
		t.Error(err)
	}
}

// A stdSurvey builds and runs tests of the standard library.
type stdSurvey struct {
	goroot, overlay string
	env             goenv.Env // that the overlay needs
	scratch         *flake.Scratch
}

// check compares the outcomes of each test of a package in plain go test and under a seed.
func (s *stdSurvey) check(t *testing.T, pkg string) {
	tests, err := s.build(t.Context(), pkg)
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range tests {
		t.Run(test.Name, func(t *testing.T) {
			t.Parallel()
			plain, err := test.Binary.Plain(t.Context(), test.Name)
			if err != nil {
				t.Fatal(err)
			}
			if plain.Outcome != flake.Pass {
				t.Skipf("in plain go test: %s", plain.Outcome)
			}
			seeded, err := test.Binary.Run(t.Context(), test.Name, flake.World{Seed: *seedFlag})
			if err != nil {
				t.Fatal(err)
			}
			if refusal, ok := refusalOf(seeded); ok {
				t.Skip(refusal)
			}
			if seeded.Outcome != flake.Pass { // a test that skips itself only under the seed has not passed
				t.Errorf("under the seed: %s\n%s", seeded.Failure.String(), seeded.Log)
			}
		})
	}
}

// refusalOf returns what the simulator lacks, if that is why a run has not passed.
func refusalOf(r *flake.Run) (refusal string, ok bool) {
	switch r.Outcome {
	case flake.Pass, flake.Killed, flake.Timeout, flake.Deadlock:
		return "", false
	}
	for line := range strings.Lines(r.Log) {
		if refusal, ok := strings.CutPrefix(line, "ijongo: "); ok {
			return strings.TrimSpace(refusal), true
		}
	}
	return "", false
}

// build builds the tests of a package with the overlay, and lists them.
func (s *stdSurvey) build(ctx context.Context, pkg string) ([]*flake.Test, error) {
	dir, err := s.scratch.Folder("build", pkg)
	if err != nil {
		return nil, err
	}
	b := &flake.Binary{
		Package: pkg, Path: filepath.Join(dir, filepath.Base(pkg)+".test"), Dir: filepath.Join(s.goroot, "src", pkg),
		Args: []string{"-test.short"}, Wall: time.Minute, Date: simulator.Today(), Scratch: s.scratch,
		GOROOT: filepath.Join(s.goroot, "src", "testing"), // all else counts as the code under test
	}
	if _, err := s.env.Go(ctx, ".", "test", "-c", "-vet=off", "-overlay", s.overlay, "-o", b.Path, pkg); err != nil {
		return nil, err
	}
	return b.Tests(ctx, "", "")
}
