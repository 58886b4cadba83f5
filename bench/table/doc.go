// Package table turns the campaigns of the benchmark into tables: who found
// which fault, when rare bins were hit, and how high extremes went.
// docs/results.md and bench/README.md define the columns.
//
// A ratio is always the cost of the base, which is random search, divided by
// that of the arm. Above 1 the arm is better. The interval is over campaigns; if
// it includes 1, the table says so.
package table
