package explain

import "github.com/ijongo/ijongo/internal/failure/symptom"

// Headline says in one line what has gone wrong.
func (r *Report) Headline() string {
	if !r.Cluster {
		return r.Key
	}
	return symptom.Headline(r.Key, r.Check, r.Text)
}

// Message returns the text of the failure. That of a cluster has short stacks.
func (r *Report) Message() string {
	if !r.Cluster {
		return r.Text
	}
	return symptom.Brief(r.Text, symptom.AllCalls)
}

// Waits returns the sentences on the goroutines that were stuck at the end of the run.
func (r *Report) Waits() []string {
	sentences, _ := symptom.Waits(r.Records, r.Text)
	return sentences
}
