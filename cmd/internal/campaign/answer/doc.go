// Package answer says what has become of each goal of a search, and why.
//
// The workers count how far their runs get, and how they end; see package runtime/tool/funnel. [Search.Answers] joins
// those counts with the failures and the coverage of the same search. Earlier searches in the directory never count,
// since their code may have been different. Package verdict has the rule that names an answer.
//
// An answer states its bounds (bounds.go): the faults that its passing runs have had after the first stage, and the
// checks after the last. A failure breaks a goal only if its stored input, which is shrunk, still passes all stages. So
// does a known failure, of which an example is shrunk unless the counts leave no doubt (known.go).
//
// For a stage that no run has passed, the bins say which condition was never true. If its line never ran, the edges and
// the source say which branch has kept the runs from it.
//
// A stage is also blocked if its place comes but not while an attempt waits for it, if a forbidden place comes
// first, or if it is an event of the world that never came. The report then says whether the harness allows that
// event.
//
// The nearest run has passed most stages, and then most parts of the next condition. Among equals it is one that
// passes, and then the shortest.
//
// The report names what the furthest runs share, or all lack. It leaves out what as many arbitrary runs would share
// once in a thousand times. For that, the variations of one run count as one.
package answer
