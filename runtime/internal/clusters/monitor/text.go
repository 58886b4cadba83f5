//go:build go1.27

package monitor

import "unsafe"

// MaxText bounds the name and the value of a state.
const MaxText = 160

// A Text is a name or a value in shared memory.
type Text struct {
	size  int
	bytes [MaxText]byte
}

// Set copies as much of s as fits.
func (t *Text) Set(s string) { t.size = copy(t.bytes[:], s) }

// String returns a copy.
func (t *Text) String() string { return string(t.bytes[:t.size]) }

// View returns the text without allocating. It is valid until the next Set.
func (t *Text) View() string { return unsafe.String(&t.bytes[0], t.size) }
