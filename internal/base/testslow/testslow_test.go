package testslow_test

import (
	"bytes"
	"os"
	"os/exec"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestSkipUnlessAsked runs itself as a slow test in a child process, which has its own flags.
func TestSkipUnlessAsked(t *testing.T) {
	const child = "TESTSLOW_CHILD"
	if os.Getenv(child) != "" {
		testslow.SkipUnlessAsked(t)
		return
	}
	const (
		skipped = "slow test (run it with IJONGO_SLOW=1, or with -run TestSkipUnlessAsked)\n--- SKIP"
		passed  = "--- PASS: TestSkipUnlessAsked"
		refused = `IJONGO_SLOW is "yes" (write 1`
	)
	for _, c := range []struct{ value, pattern, want string }{
		{"", "", skipped},
		{"0", "", skipped},
		{"", "^Test", skipped},
		{"1", "", passed},
		{"", "TestSkip|_Slow", passed},
		{"", "TestSkip/script", passed},
		{"yes", "", refused},
	} {
		cmd := exec.Command(os.Args[0], "-test.v", "-test.run="+c.pattern)
		cmd.Env = append(os.Environ(), child+"=1", "IJONGO_SLOW="+c.value)
		got, err := cmd.CombinedOutput()
		wantError := c.want == refused
		if !bytes.Contains(got, []byte(c.want)) || (err != nil) != wantError {
			t.Errorf("with IJONGO_SLOW=%s and -run %q: %v\n%swant %q", c.value, c.pattern, err, got, c.want)
		}
	}
}
