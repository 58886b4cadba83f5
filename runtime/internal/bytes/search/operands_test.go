//go:build go1.27

package search

import (
	"encoding/binary"
	"strconv"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var (
	codeOf = probe.Declare(probe.VerbCmp, "code")
	wordOf = probe.Declare(probe.VerbStrDist, "word")
	yearOf = probe.Declare(probe.VerbDist, "year")
)

// safe opens for a code of 64 bits, a year in digits and a word, one after the
// other; all of them are annotated.
func safe(_ *testing.T, in []byte) {
	const code, year, word = 0x1badc0de2bad5eed, 1789, "open sesame"
	if len(in) < 12 {
		return
	}
	v := binary.BigEndian.Uint64(in)
	probe.Cmp(codeOf, 0, v, code)
	if v != code {
		return
	}
	n, err := strconv.ParseUint(string(in[8:12]), 10, 64)
	if err != nil {
		return
	}
	probe.DistUint(yearOf, 0, n, year)
	if n != year {
		return
	}
	probe.StrDist(wordOf, 0, string(in[12:]), word)
	if strings.HasPrefix(string(in[12:]), word) {
		probe.Violated("opened")
	}
}

var orderLayout = probe.Layout{Header: 4, Record: 6, Kinds: []probe.Kind{{Name: "set", Weight: 1}, {Name: "buy", Weight: 1}}}

// shop sells to the first customer who pays the right price, which the header
// and an event of kind set have a part in.
func shop(_ *testing.T, in []byte) {
	if len(in) < 4 {
		return
	}
	price := uint64(binary.LittleEndian.Uint32(in)) ^ 0x5eed1234
	for in = in[4:]; len(in) >= 6; in = in[6:] {
		pays := uint64(binary.LittleEndian.Uint32(in[1:]))
		if in[0]%2 == 0 {
			price += uint64(in[1])
		} else if probe.Cmp(codeOf, 0, pays, price); pays == price {
			probe.Violated("sold")
			return
		}
		probe.Step()
	}
}

// blind makes variants without what annotations have compared.
func blind(s *search) {
	s.maker = mutate.New(s.rng, probe.Declared(), s.Config.MaxLen, mutate.Vocabulary{})
}

// TestComparisonsAreMadeTrue gives two searches the same number of runs. One
// of them does not use what the annotations compare: it has only that more
// bits, or bytes, agree.
//
// The safe opens after 4,000 runs with the median seed, but 7 of 200 seeds need more than its 40,000.
// So the search with operands may miss three times.
func TestComparisonsAreMadeTrue(t *testing.T) {
	for _, c := range []struct {
		name   string
		layout probe.Layout
		fn     func(*testing.T, []byte)
		execs  uint64
	}{{"safe", probe.Layout{}, safe, 40000}, {"shop", orderLayout, shop, 3000}} {
		const mostMisses = 3
		for seed, misses := uint64(1), uint64(0); seed <= seeds()+misses; seed++ {
			config := wire.Config{Seed: seed, Execs: c.execs, MaxLen: 400, Feedback: []string{"max"}}
			if got := conductAs(t, t, config, c.layout, c.fn, blind); len(got.Failures) != 0 {
				t.Errorf("%s, seed %d: found without operands in %d runs", c.name, seed, got.Last.Execs)
			}
			got := conduct(t, t, config, c.layout, c.fn)
			if len(got.Failures) == 1 {
				t.Logf("%s, seed %d: %d runs", c.name, seed, got.Last.Execs)
			} else if misses++; misses > mostMisses {
				t.Fatalf("%s: not found with %d of %d seeds; best %v", c.name, misses, seed, got.Last.Best)
			}
		}
	}
}
