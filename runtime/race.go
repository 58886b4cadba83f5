//go:build go1.27

package ijon

// Race reports whether the program was built with the race detector.
func (Run) Race() bool { return raceEnabled }

// hiding is nil unless a simulator can hide a goroutine from the race detector.
var hiding func() (show func())

// OnHide sets what [Hide] calls. Call it between runs.
func (Run) OnHide(hide func() (show func())) { hiding = hide }

// Hide keeps the race detector from seeing what the calling goroutine reads, writes and locks,
// until it calls show. It does nothing outside a simulator. The rewriter puts it around annotations,
// which must neither race with the program nor order its accesses.
func Hide() (show func()) {
	if hiding == nil {
		return func() {}
	}
	return hiding()
}
