//go:build go1.27

// Package background tells the goroutine of a harness from the goroutines in the background, such as a scheduler
// that a package starts during its initialization.
//
// A harness of nodes calls [Exclude], so that its nodes are not blamed for what those goroutines do. The goroutines
// stay real: if they read the clock or reach an annotation during a run, they change the run.
package background
