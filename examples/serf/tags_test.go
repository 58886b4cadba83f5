package serf

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/hashicorp/serf/cmd/serf/command/agent"
	"github.com/hashicorp/serf/serf"
)

// TestEmptyTagsFile shows in plain Go what FuzzCluster finds. The agent rewrites its tags file in
// place, so a write that fails leaves it empty, and an agent with an empty one does not start.
// If this fails, Serf was fixed.
func TestEmptyTagsFile(t *testing.T) {
	config := agent.DefaultConfig()
	config.TagsFile = filepath.Join(t.TempDir(), "tags.json")
	if err := os.WriteFile(config.TagsFile, []byte(`{"role": "db"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	first, err := agent.Create(config, serf.DefaultConfig(), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	if role := first.SerfConfig().Tags["role"]; role != "db" {
		t.Fatalf("the first start loads the role %q", role)
	}
	withoutSpace(t, func() { err = first.SetTags(map[string]string{"role": "web"}) })
	if err == nil {
		t.Fatal("the write succeeded")
	}

	_, err = agent.Create(config, serf.DefaultConfig(), io.Discard)
	if err == nil || !strings.Contains(err.Error(), "Failed to decode tags file") {
		t.Errorf("the next start: %v", err)
	}
}

// withoutSpace calls f while files can be created but not grow, as on a full disk.
func withoutSpace(t *testing.T, f func()) {
	var old syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_FSIZE, &old); err != nil {
		t.Fatal(err)
	}
	set := func(limit syscall.Rlimit) {
		if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit); err != nil {
			t.Fatal(err)
		}
	}
	set(syscall.Rlimit{Max: old.Max})
	defer set(old)
	f()
}
