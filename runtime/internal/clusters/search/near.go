//go:build go1.27

package search

// Near is the name of the arm whose runs the Editor makes.
const Near = "near"

// An Editor makes the runs of [Near].
type Editor interface {
	// Due reports whether it has a scenario to edit.
	Due() bool
	// Edit makes a run, and returns its cost.
	Edit() (cost float64, err error)
}

// nearScenarios is the source that edits the user's scenarios (package near).
type nearScenarios struct{}

func (nearScenarios) demand(b *board) float64 {
	if b.OnlyEdits || b.runs >= openingRuns && b.Editor.Due() {
		return 1
	}
	return 0
}

func (nearScenarios) next(*board) *request { return new(request) }
