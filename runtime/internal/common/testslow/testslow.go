// Package testslow keeps slow tests out of plain go test. The name of a slow test ends in _Slow, and
// its first statement calls [SkipUnlessAsked]. Each of these commands asks for slow tests:
//
//	IJONGO_SLOW=1 go test ./campaign
//	go test ./campaign -run TestBranches_Slow
//	go test ./cmd/ijongo -run TestScript/install
//
// Neither module can import the internal packages of the other, so internal/base/testslow is a
// copy of this file. After a change, run go generate ./internal/structure.
package testslow

import (
	"flag"
	"os"
	"strings"
	"testing"
)

const env = "IJONGO_SLOW"

// SkipUnlessAsked skips the test unless IJONGO_SLOW is 1, or the flag -run names slow tests or subtests.
func SkipUnlessAsked(t *testing.T) {
	t.Helper()
	value := os.Getenv(env)
	if value != "" && value != "0" && value != "1" {
		t.Fatalf("%s is %q (write 1 to run the slow tests, or 0 to skip them)", env, value)
	}
	// Without -v a skipped test prints "ok", so skipping a test that was named would look like a pass.
	pattern := flag.Lookup("test.run").Value.String()
	named := strings.Contains(pattern, "_Slow") || strings.Contains(pattern, "/")
	if value != "1" && !named {
		t.Skipf("slow test (run it with %s=1, or with -run %s)", env, t.Name())
	}
}
