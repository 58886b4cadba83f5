//go:build go1.27

package check

// This file explains the bytes of a stream that no Write has counted. A Write that has failed may still send the rest of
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
