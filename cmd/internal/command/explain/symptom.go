package explain

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Outcome returns what the report knows of the end of the failing run.
func (r *Report) Outcome() wire.Outcome {
	return wire.Outcome{Key: r.Key, Check: r.Check, Text: r.Text, Facts: r.Facts}
}

// Symptom returns what has gone wrong.
func (r *Report) Symptom() symptom.Symptom { return symptom.Of(r.Outcome()) }

// Headline says in one line what has gone wrong.
func (r *Report) Headline() string { return r.Engine.Headline(r.Outcome()) }

// Message returns the text of the failure.
func (r *Report) Message() string { return r.Engine.Message(r.Outcome()) }

// FailingSource returns the lines around the innermost call of the failure's first stack.
func (r *Report) FailingSource() []SourceLine {
	for _, l := range symptom.Lines(r.Symptom().Detail(), 1) {
		if l.Pos != "" {
			return r.sourceAround(l.Pos)
		}
	}
	return nil
}

// Waits returns the sentences on the goroutines that were stuck at the end of the run.
func (r *Report) Waits() []string {
	sentences, _ := r.Symptom().Waits(r.Records)
	return sentences
}
