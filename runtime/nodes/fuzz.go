//go:build go1.27

package nodes

import (
	"github.com/ijongo/ijongo/runtime/internal/bytes/search"
	"os"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/settings"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// Fuzz searches for a run in which a check fails or a node panics. It calls describe again for each run, so the
// variables of that function can hold what a check remembers. It also calls describe without a run, to learn the
// settings and operations, so the function should be cheap and have no other effect.
//
// The command "ijongo test" replays the files testdata/scenarios/FuzzXxx/NAME.scenario, as the tests FuzzXxx/NAME; see
// "ijongo help scenarios". Plain go test replays only those that need no instrumented build. If the nodes have
// goroutines, or a scenario needs annotations or the simulated clock, it cannot judge the scenario, and fails a saved
// failure unless IJONGO_SAVED=skip is set.
func Fuzz[N Node[M], M any](f *testing.F, describe func(*Cluster[N, M])) {
	h, err := environment.NewHarness(describerOf(describe), settings.Parse(os.Getenv(wire.EnvSet)))
	if err != nil {
		runner.HandOver(f, err)
		worker.Refuse(f, err)
	}
	h.Calls = wire.ParseCalls(os.Getenv(wire.EnvCalls))
	runner.Fuzz(f, environment.New(h), search.New)
}
