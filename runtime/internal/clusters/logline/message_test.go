//go:build go1.27

package logline

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// TestGist has messages that differ only in what varies between runs.
func TestGist(t *testing.T) {
	names := spec.Roster{spec.HarnessName, "a", "b", "node-1", "node-2"}
	for want, lines := range map[string][]string{
		"stale pid file": {
			"2026/12/17 00:00:01 stale pid file", "2026-12-17T00:00:01.25Z stale pid file", "Thu Dec  3 00:00:01 2026 stale pid file",
			"\x1b[31mstale pid file\x1b[0m\r", `{"level":"fatal","ts":1797465600.1,"msg":"stale pid file"}`,
		},
		"dial tcp N: timeout after N": {
			"dial tcp 10.0.0.1:7000: timeout after 1m2.5s", "dial tcp [fe80::a1]:80: timeout after 300µs", "dial tcp 10.0.0.12:1: timeout after 0s",
		},
		"member N of M is gone": {
			"member 8e9e05c52164694d of a is gone", "member deadbeef of b is gone", "member 0xc000012345 of node-2 is gone",
			"member 123e4567-e89b-12d3-a456-426614174000 of node-1 is gone", "member 3f of a is gone",
		},
		"open data-M/N.wal: not a directory": {"open data-a/000017.wal: not a directory", "open data-b/9.wal: not a directory"},
		`level=fatal msg="lost the lease"`:   {`time="2026-12-17T00:00:01Z" level=fatal msg="lost the lease"`},
		"cannot start: index N is missing":   {`{"msg":"cannot start","error":"index 17 is missing","stacktrace":"main.main"}`},
		"[nsqd] N N FATAL: no lock":          {"[nsqd] 2026/12/17 00:00:01.000123 FATAL: no lock"},
	} {
		for _, line := range lines {
			if got := Key(line, names); got != want {
				t.Errorf("gist(%q) = %q, want %q", line, got, want)
			}
		}
	}
	if got := Key(strings.Repeat("é", 500)+": the cause", names); len(got) > maxKey+3 || !strings.HasSuffix(got, ": the cause") {
		t.Errorf("a long line gives %q", got)
	}
}

func TestLastMessage(t *testing.T) {
	for output, want := range map[string]string{
		"":                                     "",
		"\n \n":                                "",
		"WARN no peer\nstale pid file\n\n":     "stale pid file",
		"one\nno newline":                      "no newline",
		"    all\n    indented\n":              "indented",
		"[INFO] one\n[INFO] two\n":             "[INFO] two",
		"cannot listen\nmain returns\n":        "cannot listen",
		"2 errors:\n\t* one\n\t* two\n":        "2 errors:|* one|* two",
		"bad flag\nUsage of x:\n  -a\n\tall\n": "bad flag",
		"no INFO file\n":                       "no INFO file",

		"==> Failed to start\n    2026/12/17 00:00:01 [INFO] agent: shutdown\n":                           "==> Failed to start",
		"ERROR: full\n2026/12/17 00:00:01 INFO closing\nlevel=info msg=bye\n{\"level\":\"debug\"}\n":      "ERROR: full",
		"FATAL no disk\nmain.main\n\t/src/main.go:12\nruntime.main\n\t/go/proc.go:283\n":                  "FATAL no disk",
		"recovered: boom\ngoroutine 1 [running]:\nmain.f(0x1, {0x2, 0x3})\n\t/src/main.go:12 +0x1d\n\n\n": "recovered: boom",
	} {
		if got := strings.Join(Last(output), "|"); got != want {
			t.Errorf("lastMessage(%q) = %q, want %q", output, got, want)
		}
	}
}

// TestGistKeepsWords has machines whose names are words.
func TestGistKeepsWords(t *testing.T) {
	names := spec.Roster{spec.HarnessName, "a", "b", "t", "leader"}
	for _, c := range []struct{ line, want string }{
		{"a heartbeat from a peer", "a heartbeat from a peer"},
		{"b got a stale vote from a", "M got a stale vote from M"},
		{"a got a stale vote from b", "M got a stale vote from M"},
		{"a failed to read a closed file", "M failed to read a closed file"},
		{"a: peer a rejects a lease", "M: peer M rejects a lease"},
		{"a exits: this is a bug", "M exits: this is a bug"},
		{"leader can't reach the leader", "M can't reach the leader"},
	} {
		if got := Key(c.line, names); got != c.want {
			t.Errorf("%q gives %q, want %q", c.line, got, c.want)
		}
	}
	if got := Key("1 lacks index 17", spec.Roster{spec.HarnessName, "1", "2"}); got != "lacks index N" {
		t.Errorf("with numbers as names: %q", got)
	}
}
