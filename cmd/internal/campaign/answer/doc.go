// Package answer says what has become of each goal of a search, and why.
//
// The workers count how far their runs get, and how they end; see package runtime/tool/funnel. [Search.Answers] joins
// those counts with the failures and the coverage of the same search. Earlier searches in the directory never count,
// since their code may have been different. Package verdict has the rule that names an answer.
//
// For a stage that no run has passed, the bins say which condition was never true. If its line never ran, the edges and
// the source say which branch has kept the runs from it.
package answer
