//go:build go1.27

package saved

import (
	"os"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/args"
)

// Skips reports whether go test may skip what it cannot judge, because ijongo test replays the saved failures.
func Skips() bool { return os.Getenv(args.EnvSaved) == "skip" }

// Unjudged skips a test that cannot judge a saved failure, if [Skips] allows that. Otherwise it returns the message
// with which the test has to fail. A skip or a warning alone would go unnoticed, because go test ./... hides both.
func Unjudged(t testing.TB, what string) string {
	reason := "go test cannot judge " + what
	if Skips() {
		t.Skip(reason)
	}
	return reason + " (run ijongo test; where that runs too, set " + args.EnvSaved + "=skip for go test)"
}
