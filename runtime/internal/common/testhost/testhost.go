//go:build go1.27

// Package testhost decides what becomes of a test whose host lacks something, such as a program or namespaces.
// On a contributor's machine the test is skipped. In CI it fails, so that a pass means the same on every machine.
//
// Neither module can import the internal packages of the other, so internal/base/testhost is a
// copy of this file. After a change, run go generate ./internal/structure.
package testhost

import (
	"fmt"
	"os"
	"testing"
)

const env = "IJONGO_TEST_HOST"

// Lacks ends a test that cannot run on this host. The arguments say why, as those of t.Skip do.
func Lacks(t testing.TB, why ...any) {
	t.Helper()
	if err := Require(fmt.Sprint(why...)); err != nil {
		t.Fatal(err)
	}
	t.Skip(why...)
}

// Require takes the reason why a test cannot run on this host. It returns an error if no test may be left out.
func Require(why string) error {
	switch value := os.Getenv(env); value {
	case "":
		return nil
	case "complete":
		return fmt.Errorf("%s=complete lets no test be left out, but this one cannot run here: %s", env, why)
	default:
		return fmt.Errorf("%s is %q (write complete, or leave it empty to skip the tests that cannot run here)", env, value)
	}
}
