package figure

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Each bug has one scenario, which names it in a comment, uses the subject's release, and expects a
// failure that no other bug has.
func TestRecentEtcdScenarios(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root, recentEtcd.Build.Dir, "found/*.scenario"))
	if err != nil {
		t.Fatal(err)
	}
	recent := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Equal(s.Build.With, newestEtcd.With) {
			continue
		}
		if recent++; !slices.Equal(s.Build.With, recentEtcd.Build.With) {
			t.Errorf("%s is with %v, want %v", file, s.Build.With, recentEtcd.Build.With)
		}
		for _, b := range recentEtcd.Bugs {
			got := b.Matches(&wire.Outcome{Ending: wire.Violated, Text: s.Expect})
			if want := strings.Contains(string(text), "# "+strings.Replace(b.Name, "-", " ", 1)+"."); got != want {
				t.Errorf("%s is %s: %v, want %v", file, b.Name, got, want)
			}
		}
	}
	if recent != len(recentEtcd.Bugs) {
		t.Errorf("%d scenarios for %d bugs", recent, len(recentEtcd.Bugs))
	}
}

func TestSnapshotAtDefragment(t *testing.T) {
	const (
		snapshot   = "3.6 c|     ijon point apply.snapshot: true\n"
		defragment = "3.7 harness| step 1: do Maintenance.Defragment ctx=10s on c\n"
		start      = "4.8 harness| start c\n"
		other      = "3.8 a->b| GET /members HTTP/1.1\n"
	)
	evidence := regexp.MustCompile(snapshotAtDefragment())
	for timeline, want := range map[string]bool{
		snapshot + defragment + start:                                     true,
		defragment + other + snapshot + other + start:                     true,
		start + snapshot + defragment:                                     false,
		snapshot + strings.Replace(defragment, "on c", "on b", 1) + start: false,
		snapshot + strings.Repeat(other, 200) + defragment + start:        false,
	} {
		if got := evidence.MatchString(timeline); got != want {
			t.Errorf("%.300q: %v, want %v", timeline, got, want)
		}
	}
}
