// Package table prints a coverage profile at a terminal: a summary, edges by
// function, holes with the input to start from, automatic crosses, differences
// between profiles, and rankings.
//
// This package is a part of the ijongo tool. A harness need not import it.
package table
