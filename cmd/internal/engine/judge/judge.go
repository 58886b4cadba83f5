package judge

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Judge runs stored failures in a harness. All other fields are optional.
type Judge struct {
	repro.Harness

	// Without Code the judge does not look for the check that a scenario expects.
	Code *Code

	Selects func(*wire.Outcome) bool                          // reports whether a failing run counts, by its text
	IsKnown func(context.Context, wire.Outcome) (bool, error) // reports whether it has the cause of a known scenario
}

// Decide makes the run of a stored failure, and up to n further ones until one fails as expected.
func (j Judge) Decide(ctx context.Context, f Failure, n int) (*rules.Verdict, error) {
	v, err := j.tryOnce(ctx, f, n)
	if err != nil || !v.Failed() {
		return v, err
	}
	if s, ok := f.(*Scenario); ok && s.Check != "" && rules.FailsCheck(s.Scenario, v.Outcome) {
		v.Result = rules.Fails // also if the failure has other words now
	}
	known := j.Selects != nil && !j.Selects(&v.Outcome)
	if !known && j.IsKnown != nil {
		known, err = j.IsKnown(ctx, v.Outcome)
	}
	if known {
		v.Result = rules.Known
	}
	return v, err
}

// A memory has the verdicts on records that have not failed, and the number of further runs that each was given.
type memory map[recordID]remembered

// A recordID identifies a record. A store and a directory may differ in its other fields.
type recordID struct{ input, key, scenario string }

type remembered struct {
	*rules.Verdict
	runs int
}

type memoryKey struct{}

// Remember returns a context in which a [Record] that does not fail is run for only one verdict. A shard needs
// that verdict before its search, and the campaign after it. All records must be of one target, and be judged
// one at a time.
func Remember(ctx context.Context) context.Context {
	return context.WithValue(ctx, memoryKey{}, memory{})
}

func (j Judge) tryOnce(ctx context.Context, f Failure, n int) (*rules.Verdict, error) {
	r, isRecord := f.(Record)
	m, remembers := ctx.Value(memoryKey{}).(memory)
	if !isRecord || !remembers {
		return f.try(ctx, j, n)
	}
	id := recordID{input: string(r.Data), key: r.Key}
	if r.Parsed != nil {
		id.scenario = string(r.Parsed.Format())
	}
	if old, ok := m[id]; ok && (old.runs == n || old.runs > n && old.Result == rules.Fixed) {
		return old.Verdict, nil
	}
	v, err := r.try(ctx, j, n)
	if err == nil && !v.Failed() {
		m[id] = remembered{v, n}
	}
	return v, err
}
