// Package explanation prints why an input fails: on one screen with the cause first, as a long text, or as a bug
// report. Each of these forms is a list of sections in forms.go, and all are functions of an [explain.Report].
package explanation
