//go:build !go1.26

package ijon

// An older Go leaves out all other files, so this line is the one error that it reports.
const _ int = "ijongo needs Go 1.26 or later"
