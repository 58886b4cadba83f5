package symptom

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestHeadline(t *testing.T) {
	for _, test := range []struct{ key, check, want string }{
		{"no machine ends by itself, the log is damaged", "no machine ends by itself", "a machine ends by itself: the log is damaged"},
		{"there is no G1c anomaly", "there is no G1c anomaly", "there is a G1c anomaly"},
		{"there is no internal anomaly", "there is no internal anomaly", "there is an internal anomaly"},
		{"always n > 0", "always n > 0", `the annotation "always n > 0" is violated`},
		{"a, b and c agree", "a, b and c agree", `the check "a, b and c agree" fails`},
		{"hang", "", "hang"},
	} {
		if got := Of(wire.Outcome{Key: test.key, Check: test.check}).Headline(); got != test.want {
			t.Errorf("the headline of %q is %q, want %q", test.key, got, test.want)
		}
	}
}

func TestHeadlineClaimsNoLossWithoutOne(t *testing.T) {
	const check = "what was written is there"
	for message, want := range map[string]string{
		"#9 lacks v1":                     "an acknowledged write is missing",
		"a does not answer\n#9 read at a": `the check "` + check + `" gets only errors or timeouts`,
		"no server leads":                 `the check "` + check + `" fails`,
	} {
		if got := Of(wire.Outcome{Key: check, Check: check, Text: "violated: " + check + "\n" + check + ": " + message}).Headline(); got != want {
			t.Errorf("the headline of %q is %q, want %q", message, got, want)
		}
	}
}

// neverKeys are the names that stand for several checks in an account. A failure has the name of its own check.
var neverKeys = map[string]bool{
	"the annotations hold": true, "the views agree": true, "what the clients check": true, "no node calls env.Violated": true,
}

// TestEveryCheckHasBadNews reads the names of the checks from the constants of the runtime.
func TestEveryCheckHasBadNews(t *testing.T) {
	constant, found := regexp.MustCompile(`(?m)^\s*(?:const )?\w*[cC]heck\w* += "(.*?)"`), 0
	err := filepath.WalkDir("../../../../runtime", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := os.ReadFile(path)
		pattern := constant
		if strings.HasSuffix(path, "nodes/check/table.go") { // there, the package says that it is a check
			pattern = regexp.MustCompile(`(?m)^\t[A-Z]\w* += "(.*?)"`)
		}
		for _, match := range pattern.FindAllStringSubmatch(string(text), -1) {
			if found++; badNews[match[1]] == "" && !neverKeys[match[1]] {
				t.Errorf("%s: the check %q is not in the table", path, match[1])
			}
		}
		return err
	})
	if err != nil || found < len(badNews)-5 {
		t.Errorf("found %d checks: %v", found, err)
	}
}

func TestMessage(t *testing.T) {
	const text = `panic: boom

goroutine N [running]:
runtime/debug.Stack()
	/go/src/runtime/debug/stack.go:26 +0xN
example.com/kv.(*DB).put(...)
	/src/kv/db.go:12 +0xN
example.com/kv.serve(...)
	/src/kv/serve.go:7 +0xN
created by example.com/kv.Listen in goroutine N
	/src/kv/serve.go:3 +0xN

goroutine B [select]:
net.(*conn).Read(...)
	/go/src/net/net.go:1
`
	const want = `panic: boom
    in kv.(*DB).put  /src/kv/db.go:12
    from kv.serve  /src/kv/serve.go:7
goroutine B:
    in net.(*conn).Read  /go/src/net/net.go:1
`
	if got := Lines(text, 2); Text(got) != want || got[1].Pos != "/src/kv/db.go:12" {
		t.Errorf("got %q", got)
	}
}

func TestWaitsLeaveOutStreams(t *testing.T) {
	const stream, lock = "on a, goroutine A waits in serve for a sender", "on a, goroutine B waits in get for a read lock that it has taken in put"
	var timeline []wire.Record
	for _, sentence := range []string{stream, lock, lock} {
		timeline = append(timeline, wire.Record{Kind: wire.Remark, Name: wire.RemarkWaiters, Locked: sentence == lock, Text: "(" + sentence + ")"})
	}
	for message, want := range map[string][]string{
		"#9 lacks v1":                   {lock},
		"no answer within 5s":           {stream, lock},
		"deadlocked\ngoroutine A waits": nil,
	} {
		if got, _ := Of(wire.Outcome{Text: message}).Waits(timeline); !slices.Equal(got, want) {
			t.Errorf("with %q: got %q, want %q", message, got, want)
		}
	}
}

func TestOnlyATextWithoutFactsIsRead(t *testing.T) {
	o := wire.Outcome{Key: "k", Check: wire.ExitCheck, Text: "violated: k\n" + wire.ExitCheck + ": a: panic 2\npanic: b lacks it"}
	if got := Of(o).Detail(); got != "a panics\npanic: b lacks it" {
		t.Errorf("without facts: %q", got)
	}
	o.Facts = new(wire.Facts)
	if s := Of(o); s.Panicked || s.Missing {
		t.Errorf("with facts: %+v", s)
	}
}

func TestWaitBeforeTheEndHasItsTime(t *testing.T) {
	const sentence = "on a, goroutine A waits in get for a lock"
	got, _ := Of(wire.Outcome{}).Waits([]wire.Record{
		{At: 6 * time.Second, Kind: wire.Remark, Name: wire.RemarkWaiters, Locked: true, Bare: sentence},
		{At: 9 * time.Second, Kind: wire.Violation},
	})
	if want := []string{"earlier, at 6.000000: " + sentence}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
