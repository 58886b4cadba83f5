//go:build go1.27

package waits

import (
	"strings"
	"testing"
	"time"
)

// The simulator has forgotten who releases the lock, and who belongs to the WaitGroup.
func TestCycleThroughAnEndedHolder(t *testing.T) {
	worker := strings.TrimSuffix(stack(3, lock, "register"), "\n") + "created by example.com/kv.connect in goroutine 2\n\tkv.go:9\n\n"
	e := Read("waiter 1 10\nholder 0 false example.com/kv.buffer kv.go:7\nheir 2\n" +
		"waiter 3 20\nholder 1 false example.com/kv.publish kv.go:5\nblocked 2 5 false\n\n" +
		stack(1, lock, "publish") + stack(2, "sync.WaitGroup.Wait", "connect") + worker)
	const want = "goroutine A waits in kv.register (kv.go:1) for a lock that goroutine C has taken in kv.publish (kv.go:5)\n" +
		"goroutine B waits in kv.connect (kv.go:1) for a WaitGroup; it has started goroutine A in kv.connect (kv.go:9)\n" +
		"goroutine C waits in kv.publish (kv.go:1) for a lock that an ended goroutine has taken in kv.buffer (kv.go:7); goroutine B had started that goroutine\n"
	if got := e.Chain(time.Minute, e.AtLocks()...).String(); !strings.HasPrefix(got, want) {
		t.Errorf("got:\n%s", got)
	}
}
