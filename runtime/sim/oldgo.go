//go:build !go1.27

package sim

// An older Go leaves out all other files, so this line is the one error that it reports.
const _ int = "ijongo needs Go 1.27 or later"
