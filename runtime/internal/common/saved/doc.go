//go:build go1.27

// Package saved has what plain go test needs in order to replay the saved failures of any engine, or to fail if it
// cannot.
package saved
