//go:build go1.27

// Package refusal words and locates the mistakes for which a harness refuses a scenario.
package refusal
