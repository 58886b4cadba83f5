//go:build go1.27

package probe

// Race reports whether the program was built with the race detector.
func (Run) Race() bool { return raceEnabled }

// Hide keeps the race detector from seeing what the calling goroutine reads, writes and locks,
// until it calls show. It does nothing outside a simulator. The rewriter puts it around annotations,
// which must neither race with the program nor order its accesses.
func Hide() (show func()) {
	if wanted.hide == nil {
		return func() {}
	}
	return wanted.hide()
}
