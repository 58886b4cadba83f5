// Package report words what the commands have found, for a person. Each file has one report, which builds a
// [doc.Document]. The command chooses the writer, and prints JSON itself.
package report
