package main

import (
	"bytes"
	"context"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestSoak_Slow kills a campaign a few times, on a target that fails in several ways. The
// command does it for half an hour.
func TestSoak_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	dir := t.TempDir()
	t.Chdir("..")
	ijongo, err := buildCommand(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	s := newSoakTest(ijongo, "bench/testdata/fragile", filepath.Join(dir, "campaign"), 2, 1, &out)
	enough := func(s *soakTest) bool { return s.kills >= 2 && s.workerKills >= 1 && len(s.failed) >= 1 }
	if err := s.run(context.Background(), enough, time.Second); err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}
	t.Log(out.String())
	if !regexp.MustCompile(`(?m)^soak: [1-9]\d* entries and [1-9] failures survived [1-9]\d* kills`).Match(out.Bytes()) {
		t.Errorf("the summary is wrong:\n%s", out.String())
	}
}

// TestSoakSeesALoss: an entry or a failure that is gone is an error.
func TestSoakSeesALoss(t *testing.T) {
	s := newSoakTest("", "", t.TempDir(), 1, 1, nil)
	s.admitted["ca978112ca1bbdca"] = "w0/queue/id:000000,sig:ca978112ca1bbdca"
	if err := s.check(); err == nil || err.Error() != "lost: the entry that was in w0/queue/id:000000,sig:ca978112ca1bbdca" {
		t.Errorf("%v", err)
	}
	s.admitted = nil
	s.failed["key"] = true
	if err := s.check(); err == nil || err.Error() != `lost: the failure "key"` {
		t.Errorf("%v", err)
	}
}
