//go:build go1.26

package target

import (
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/strike"
)

// BeginSearch prepares the target for [Target.Draw].
func (t *Target) BeginSearch(config wire.Config) { t.search = strike.New(t.world, config) }

// Draw is like [Target.Run] for a run that the search chooses.
func (t *Target) Draw(o *run.Outcome) error {
	v, err := t.search.Run()
	if err == nil {
		t.conclude(v, o)
	}
	return err
}

// Drawn returns the scenario of the latest run, which was drawn.
func (t *Target) Drawn() []byte { return t.textOf(&t.search.Course) }

// Steering returns what the search has reached and tried.
func (t *Target) Steering() *wire.Steering { return t.search.Steering() }
