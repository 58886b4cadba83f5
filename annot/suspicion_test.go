package annot_test

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestSurplusSuspicionsAreOneError(t *testing.T) {
	const line = "seq s: start on n ~> crash on n\n"
	most := "ijon 1\n" + strings.Repeat(line, probe.MaxSuspicions)
	if s, errs := annot.ParseSidecar("many.ijon", []byte(most)); len(errs) > 0 || len(s.Suspicions) != probe.MaxSuspicions {
		t.Errorf("got %d suspicions and the errors %v", len(s.Suspicions), errs)
	}
	const want = "many.ijon:7002:1: the program has more than 7000 suspicions (remove some, or divide them among several harnesses)"
	if s, errs := annot.ParseSidecar("many.ijon", []byte(most+line+line)); errs.Error() != want || s.Surplus == nil {
		t.Errorf("got %q, want %q", errs.Error(), want)
	}
}
