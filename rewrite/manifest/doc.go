// Package manifest describes an instrumented copy: its counters, its annotations, and what was left out. The rewriter
// writes the description into the copy, and the command reads it from there.
package manifest
