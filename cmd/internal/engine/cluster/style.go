package cluster

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func (Engine) Headline(o wire.Outcome) string     { return symptom.Of(o).Headline() }
func (e Engine) Title(o wire.Outcome) string      { return e.Headline(o) }
func (Engine) Message(o wire.Outcome) string      { return symptom.Of(o).Message(symptom.AllCalls) }
func (Engine) WithoutTitle(_, text string) string { return text }
func (Engine) MostWaits(detail int) int           { return 3 + detail }

func (Engine) Abridge(o wire.Outcome, text string) string {
	return symptom.Text(append(symptom.Lines(text, symptom.AllCalls), symptom.Of(o).Circumstances(symptom.AllCalls)...))
}

func (Engine) Style() engine.Style {
	evidence := []engine.Section{engine.Stacks, engine.Steps, engine.Waits, engine.Cause, engine.Needs, engine.Flaky}
	return engine.Style{
		Failure:   slices.Concat(evidence, []engine.Section{engine.Remarks, engine.ScenarioCommands}),
		Finding:   evidence,
		Screen:    []engine.Section{engine.Cause, engine.Waits, engine.Value, engine.Suspects, engine.Steps},
		BugReport: []engine.Section{engine.SymptomTitle, engine.FailureHeading},
		Summary:   []engine.Section{engine.Channels, engine.States},
		Timeline:  engine.Lines,

		Tool:       "a deterministic simulator that injects faults",
		Counted:    "event",
		NotCounted: "it is in test files, has a @VERSION, or is left out by a flag",
		RunMore:    "add an operation or a setting that runs",
	}
}
