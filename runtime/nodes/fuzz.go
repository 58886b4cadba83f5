//go:build go1.26

package nodes

import (
	"os"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/internal/world"
)

// maxEvents bounds the inputs of a search, so that each has a scenario.
const maxEvents = 4000

// Fuzz searches for a run in which a check fails or a node panics. It calls describe anew for each run, so the
// variables of that function can hold what a check remembers. It also calls describe without a run, to learn the
// settings and operations, so the function should be cheap and have no other effect.
func Fuzz[N Node[M], M any](f *testing.F, describe func(*Cluster[N, M])) {
	config, err := run.ReadConfig()
	if err != nil {
		fuzz.Fatal(f, err.Error())
	}
	h, err := world.NewHarness(describerOf(describe), spec.ParseChoices(os.Getenv(wire.EnvSet)))
	if err != nil {
		fuzz.Fatal(f, err.Error())
	}
	if err := h.CanRun(); err != nil {
		if config.Mode == "" {
			f.Skip(err)
		}
		fuzz.Fatal(f, err.Error())
	}
	layout := h.Format.Layout()
	layout.OfNodes = true
	layout.Most = maxEvents
	ijon.Schedule(layout)
	w := world.New(h)
	w.Searching = config.Mode == wire.Search && config.Mutant == 0
	fuzz.Hook(f)(func(t *testing.T, input []byte) {
		v, err := w.Run(input)
		if err != nil {
			fuzz.Fatal(t, err.Error())
		}
		if v != nil {
			ijon.ViolatedIn(v.Oracle, v.State)
			ijon.Logf("violated: %v", v)
			fuzz.Fatal(t, v.Error())
		}
	})
}
