package explain

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Symptom returns how the run has failed.
func (r *Report) Symptom() symptom.Symptom {
	return symptom.Of(wire.Outcome{Key: r.Key, Check: r.Check, Text: r.Text, Facts: r.Facts})
}

// FailingSource returns the lines around the innermost call of the failure's first stack.
func (r *Report) FailingSource() []SourceLine {
	for _, l := range symptom.Lines(r.Symptom().Detail(), 1) {
		if l.Pos != "" {
			return r.sourceAround(l.Pos)
		}
	}
	return nil
}

// Headline says in one line what has gone wrong.
func (r *Report) Headline() string {
	if !r.Engine.Servers {
		return r.Key
	}
	return r.Symptom().Headline()
}

// Message returns the text of the failure. That of a cluster has short stacks.
func (r *Report) Message() string {
	if !r.Engine.Servers {
		return r.Text
	}
	return r.Symptom().Message(symptom.AllCalls)
}

// Waits returns the sentences on the goroutines that were stuck at the end of the run.
func (r *Report) Waits() []string {
	sentences, _ := r.Symptom().Waits(r.Records)
	return sentences
}
