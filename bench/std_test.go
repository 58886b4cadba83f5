package main

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/flake"
)

func TestPrintStd(t *testing.T) {
	const refusal = "ijongo: the simulation has no raw sockets\n"
	var b strings.Builder
	printStd(&b, []stdResult{{pkg: "os", plain: 4}, {pkg: "net", plain: 6, failed: []*flake.Run{
		{Test: "TestRaw", Failure: flake.Failure{Outcome: flake.Fail}, Log: "=== RUN TestRaw\n" + refusal},
		{Test: "TestStuck", Failure: flake.Failure{Outcome: flake.Deadlock}, Log: refusal},
		{Test: "TestShy", Failure: flake.Failure{Outcome: flake.Skip}},
	}}}, false)
	for _, want := range []string{
		"| os | 4 | 4 | 0 | 0 | 0 |\n| net | 6 | 3 | 1 | 1 | 1 |\n| all | 10 | 7 | 1 | 1 | 1 |\n",
		"70.00 %",
		"net TestRaw refused: the simulation has no raw sockets\nnet TestStuck hangs: deadlock\nnet TestShy differs: skip\n",
	} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("no %q in\n%s", want, &b)
		}
	}
}
