//go:build go1.27

package course

import (
	"encoding/binary"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// A Header is the configuration bytes of an input.
type Header []byte

// The offsets of the parts of a header.
const (
	awayAt     = 0 // one byte that says whether nodes stay away, and two for their set
	sealAt     = 3 // four bytes, see Sealed
	settingsAt = 7 // one byte for each setting of the vocabulary
)

func (v *Vocabulary) headerSize() int { return settingsAt + len(v.Settings) }

// NewHeader returns a sealed header with the settings of a setup. A byte input that begins with it runs with exactly
// these settings.
func (v *Vocabulary) NewHeader(setup *Setup) Header {
	h := make(Header, v.headerSize())
	for _, s := range setup.Settings {
		if s.IsInBytes() {
			h[settingsAt+slices.Index(v.Settings, s.Name)] = byte(s.Chosen)
		}
	}
	binary.LittleEndian.PutUint32(h[sealAt:], h.seal())
	return h
}

// Sealed reports whether the header comes from NewHeader. Its settings then override -set, and also apply to settings
// that the search does not vary. The seal is a checksum of the settings, so a fuzzer that mutates them breaks it.
func (h Header) Sealed() bool { return binary.LittleEndian.Uint32(h[sealAt:]) == h.seal() }

func (h Header) seal() uint32 {
	sum := uint64(1)
	for _, b := range h[settingsAt:] {
		sum = hashing.Fold(sum, uint64(b))
	}
	return uint32(hashing.Mix(sum))
}

// Choice returns the index of the value that a header gives a setting. It is 0 if the vocabulary lacks the setting.
func (v *Vocabulary) Choice(h Header, s Setting) int {
	i := slices.Index(v.Settings, s.Name)
	if i < 0 {
		return 0
	}
	return int(h[settingsAt+i]) % len(s.Values)
}

// Choose changes the header, so that Choice returns an index.
func (v *Vocabulary) Choose(h Header, s Setting, index int) {
	if i := slices.Index(v.Settings, s.Name); i >= 0 {
		h[settingsAt+i] = byte(index)
	}
}

// Away returns the nodes that stay away in the first phase of the recovery. The lowest bit of the byte at awayAt says
// whether any node does.
func (h Header) Away(setup *Setup) Set {
	if h[awayAt]%2 == 0 {
		return 0
	}
	away := Set(binary.LittleEndian.Uint16(h[awayAt+1:])) & AllOf(setup.Nodes)
	// Remove nodes until the protocol tolerates the set. The byte's other bits select the first node to remove.
	for node := int(h[awayAt] / 2); !setup.Tolerates(away); node++ {
		away &^= Only(node % setup.Nodes)
	}
	return away
}
