//go:build go1.27

package mutate

import (
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Vocabulary is what the code under test compares its input with.
type Vocabulary struct {
	Words    [][]byte // constants of the code, and those of the user's dictionary
	Operands bool     // there are annotations that record what they compare
}

// ProgramVocabulary returns the vocabulary of the running program.
func ProgramVocabulary() (v Vocabulary) {
	for _, a := range probe.Annotations() {
		switch a.Verb {
		case probe.VerbCmp, probe.VerbDist, probe.VerbStrDist, probe.VerbSometimes:
			v.Operands = true
		}
	}
	for _, w := range probe.Dictionary() {
		v.Words = append(v.Words, []byte(w))
	}
	return v
}

// upTo is the words of at most n bytes.
func (v Vocabulary) upTo(n int) [][]byte {
	return ordered.Filter(v.Words, func(w []byte) bool { return len(w) > 0 && len(w) <= n })
}

// use adds to changes those with operands, and with words that fit into what is
// changed, where there are any.
func (v Vocabulary) use(changes []mutation, fitting [][]byte, operands, token mutation) []mutation {
	if v.Operands {
		changes = append(changes, operands)
	}
	if len(fitting) > 0 {
		changes = append(changes, token)
	}
	return changes
}
