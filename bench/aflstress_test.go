package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/ijongo/ijongo/bench/rig"
)

// TestAFLStress_Slow disturbs a target under each version of AFL++ a few times. The
// command does it for twenty minutes.
func TestAFLStress_Slow(t *testing.T) {
	if testing.Short() {
		t.Skip("builds a target, and kills AFL++")
	}
	versions, missing := rig.Tools()
	if len(versions) == 0 {
		if os.Getenv("IJONGO_AFL") == "required" {
			t.Fatal(missing)
		}
		t.Skip(missing)
	}
	dir := t.TempDir()
	t.Chdir("..")
	target, err := aflTarget(t.Context(), "stress", dir)
	if err != nil {
		t.Fatal(err)
	}
	enough := func(s *stressTest) bool { return s.tally.Runs() >= 500 && s.kills >= 3 }
	var out bytes.Buffer
	if err := stressAll(t.Context(), stressTests(versions, target, dir, 1), enough, &out); err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}
	t.Logf("\n%s", out.String())
	want := 0
	for _, v := range versions {
		want += len(v.Syncs())
	}
	if rows := regexp.MustCompile(`(?m)^\| [45]\.\S+ \| \w+ \| [1-9]\d* \| [1-9]\d* \| [1-9]`).FindAll(out.Bytes(), -1); len(rows) < want {
		t.Errorf("a version or a protocol is missing:\n%s", out.String())
	}
}

// TestAFLStressSeesALoss: a failure that happened twice must have been kept.
func TestAFLStressSeesALoss(t *testing.T) {
	dir := t.TempDir()
	s := &stressTest{instance: rig.Instance{Dir: dir}, planted: filepath.Join(dir, "planted")}
	if err := os.WriteFile(s.planted, []byte("abacc"), 0o666); err != nil {
		t.Fatal(err)
	}
	if err := s.check(new(bytes.Buffer)); err == nil || err.Error() != "lost: failure 13, which has happened 2 times" {
		t.Errorf("%v", err)
	}
}
