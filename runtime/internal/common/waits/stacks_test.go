//go:build go1.27

package waits

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

const heldByAnother = "waiter 1 10\nholder 2 false example.com/kv.flush kv.go:7\nblocked 2 5 false\n\n"

func TestLabelsDoNotChangeAVerdict(t *testing.T) {
	for holder, isDeadlock := range map[string]bool{
		"goroutine 2 [chan receive (nil chan)] {task: flush}:":     true,
		`goroutine 2 [select] {note: " [select (no cases)]"}:`:     false,
		"goroutine 2 [select (no cases), 3 minutes] {a: b, c: d}:": true,
	} {
		e := Read(heldByAnother + stack(1, lock, "get") + holder + "\nexample.com/kv.flush(...)\n\tkv.go:9\n")
		if e.KeepDeadlocked(); (len(e.Locks) > 0) != isDeadlock {
			t.Errorf("%s: %d deadlocks", holder, len(e.Locks))
		}
	}
}

func TestUnknownStackIsAnError(t *testing.T) {
	for _, holder := range []string{"goroutine 2 [select] <new>:", "goroutine 2 [chan receive (no chan)]:"} {
		t.Run(holder, func(t *testing.T) {
			defer func() {
				report := fmt.Sprint("panic: ", recover())
				if err := (crash.Process{Output: report}).Err(); err == nil || !strings.Contains(err.Error(), holder) {
					t.Errorf("%s gives the error %v", report, err)
				}
			}()
			Read(heldByAnother + stack(1, lock, "get") + holder + "\nexample.com/kv.flush(...)\n\tkv.go:9\n")
		})
	}
}

// TestEveryStateIsKnown fails if a goroutine of the installed Go can be in a state that is on neither list.
func TestEveryStateIsKnown(t *testing.T) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	entry := regexp.MustCompile(`(?m)^\t(?:waitReason|_G)\w+: +"(.+)",$`) // of waitReasonStrings and gStatusStrings
	seen := map[string]bool{}
	for _, name := range []string{"runtime2.go", "traceback.go"} {
		src, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "src/runtime", name))
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range entry.FindAllStringSubmatch(string(src), -1) {
			state := stateOf("goroutine 1 [" + match[1] + "]:")
			if seen[state] = true; !isKnown(state) {
				t.Errorf("the state %q is neither in states nor in otherStates", match[1])
			}
		}
	}
	if want := len(states) + len(otherStates); len(seen) != want {
		t.Errorf("Go has %d states, and the lists have %d", len(seen), want)
	}
}
