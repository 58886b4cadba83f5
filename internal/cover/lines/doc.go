// Package lines writes the edges of a coverage profile in the formats that
// tools for line coverage read: LCOV's tracefile and Cobertura's XML.
//
// These formats have lines, branches and functions, and no bins:
//
//   - A line was reached as often as its most taken edge. Lines without an edge are
//     left out.
//   - The ways out of an if, a switch, a select and a loop, and the right sides of
//     && and ||, are branches of their line.
//   - A function was entered as often as the edge of its entry was taken. If that
//     has no counter, its most taken edge counts.
package lines
