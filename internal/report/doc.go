// Package report words what the commands have found, for a person. Each report has its file, and builds a
// [doc.Document]. The command prints the result, and writes JSON itself.
package report
