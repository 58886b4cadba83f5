//go:build go1.27

package environment

import "slices"

// This file checks the bytes of a stream that no Write has counted. A Write that has failed may still send the rest of
// its argument, or the beginning of that rest, but nothing else.

// leftovers has what the failed Writes of a flow have not counted, in the order of those Writes.
type leftovers [][]byte

// explain returns how many of some bytes are the beginnings of the leftovers, one after the other.
func (l leftovers) explain(got []byte) (n int) {
	for _, rest := range l {
		// The earlier Writes may have sent any number of bytes up to n.
		for from := n; from >= 0 && n < min(len(got), from+len(rest)); from-- {
			n = max(n, from+commonPrefix(got[from:], rest))
		}
	}
	return n
}

// checkLeftovers fails the run if a stream has delivered bytes after a failed Write that nobody has written. It is
// called at the end of the run, because a later Write that succeeds takes the place of the leftovers.
func (w *World) checkLeftovers() {
	for _, f := range w.flows {
		if f.isLossy || len(f.ahead) == 0 || len(f.leftovers) == 0 || f.writer.IsFaulty() || f.reader.IsFaulty() {
			continue
		}
		same := append(slices.Clip(f.leftovers), f.writing).explain(f.ahead)
		if same < len(f.ahead) {
			w.fail(checkStream, f.contentState(), "%v has %x at offset %d, which is not what a failed Write had left to send",
				f, firstBytes(f.ahead[same:]), f.read+same)
		}
	}
}
