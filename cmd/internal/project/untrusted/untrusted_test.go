package untrusted

import (
	"strconv"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func check(t *testing.T, key, value string) (*Refusal, scenario.Pos) {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n\n" + key + " " + strconv.Quote(value)))
	if err != nil {
		t.Fatal(err)
	}
	return Check(s.Build), s.PosOf(key, value)
}

func TestOrdinarySettingsPass(t *testing.T) {
	for key, values := range map[string][]string{
		"tags":       {"purego", "go1.26,net_go", "größe"},
		"with":       {"go.etcd.io/raft/v3@v3.6.0", "example.com/kv@latest", "example.com/kv@<v1.2", "example.com/kv@v2.0.0+incompatible", "example.com/kv@release/1.2"},
		"instrument": {"none", "./...", "../lib,example.com/kv/...", "/src/my lib"},
		"aim":        {"example.com/kv.(*Log).Append", "gopkg.in/yaml%2ev3.Kind.String", "example.com/kv.(*Tree[...]).Put.func1", "main.run"},
		"changed":    {"HEAD~1", "main@{1 day ago}", "../fix.patch", "example.com/kv@v1.2.0"},
		"env":        {"KV=wal", "GODEBUG=gctrace=1", "GO_FEATURE=on"},
	} {
		for _, value := range values {
			if r, _ := check(t, key, value); r != nil {
				t.Error(r)
			}
		}
	}
}

func TestNothingBecomesAFlagOrCode(t *testing.T) {
	for key, values := range map[string][]string{
		"tags":       {`x '-toolexec=sh -c ": >marker"'`, "x -race", "x\n-race", "-race"},
		"with":       {"-modfile=x@v1.0.0", "example.com/kv", "example.com/kv@-x", "example.com/kv@v1 => ../kv", "example.com/kv@v1\nuse /"},
		"instrument": {"-toolexec=sh", "./...,-x", "file=/etc/x.go", "a\nb"},
		"aim":        {"-x.F", "kv%0apackage x.F", "kv.(T entry : set f() ; x).M"},
		"changed":    {"--output=x", "-modfile=x@v1.0.0", "-x.patch", "a\x00b"},
		"env":        {"GOFLAGS=-x", "PATH=.", "LD_PRELOAD=./x.so", "GCONV_PATH=.", "IJONGO_SEED=1"},
	} {
		for _, value := range values {
			r, at := check(t, key, value)
			if r == nil || r.Key != key || r.Value != value {
				t.Errorf("%s %q: got %v, want it refused", key, value, r)
			}
			if want := (scenario.Pos{Line: 3, Col: len(key) + 2}); at != want {
				t.Errorf("%s %q is at %v, want %v", key, value, at, want)
			}
		}
	}
}
