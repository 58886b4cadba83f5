// Package table prints a coverage profile at a terminal: a summary, edges by
// function, holes with the input to start from, automatic crosses, differences
// between profiles, and rankings.
package table
