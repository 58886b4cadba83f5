//go:build go1.27

package feedback

import (
	"encoding/binary"
	"iter"
)

// classes maps a hit count to AFL's eight classes, one bit each.
var classes = func() (class [256]byte) {
	for c, least := range classLeast {
		for n := int(least); n < 256; n++ {
			class[n] = 1 << c
		}
	}
	return class
}()

// classLeast is the least count of each class.
var classLeast = [8]byte{1, 2, 3, 4, 8, 16, 32, 128}

// CountClass is the class of a count that may exceed a byte.
func CountClass(n uint64) byte { return classes[byteOf(n)] }

// byteOf is a count as far as a byte reaches.
func byteOf(n uint64) byte { return byte(min(n, 255)) }

// Counted yields the index and the count of each edge counter that is not zero. It skips zeros eight at a time.
func Counted(counters []byte) iter.Seq2[int, byte] {
	return func(yield func(int, byte) bool) {
		for i := 0; i < len(counters); i += 8 {
			for at, word := i, counterWord(counters, i); word != 0; at, word = at+1, word>>8 {
				if byte(word) != 0 && !yield(at, byte(word)) {
					return
				}
			}
		}
	}
}

// counterWord is eight counters; there may be fewer at the end.
func counterWord(counters []byte, i int) uint64 {
	if i+8 <= len(counters) {
		return binary.LittleEndian.Uint64(counters[i:])
	}
	var word [8]byte
	copy(word[:], counters[i:])
	return binary.LittleEndian.Uint64(word[:])
}
