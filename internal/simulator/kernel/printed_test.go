//go:build linux

package kernel

import (
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

func TestSigns(t *testing.T) {
	long := strings.Repeat("x", maxLine-2)
	for _, c := range []struct {
		name   string
		writes []string
		want   []string
	}{
		{"whole lines", []string{"a\nis ready now\nb\ncorrupt\n"}, []string{"is ready now", "corrupt"}},
		{"two in a line", []string{"ready, corrupt\n"}, []string{"ready, corrupt"}},
		{"in parts", []string{"is re", "ad", "y", " now", "\n"}, []string{"is ready"}},
		{"across lines", []string{"rea\ndy\n"}, nil},
		{"across the buffer", []string{long + "ready\n"}, []string{long[:abi.MaxSign-2] + "ready"}},
		{"too often", []string{strings.Repeat("ready\n", 2*maxHits), "corrupt\n"}, append(slices.Repeat([]string{"ready"}, maxHits), "corrupt")},
	} {
		var got []string
		s := newSigns("ready\ncorrupt", func(line []byte) { got = append(got, string(line)) })
		for _, text := range c.writes {
			s.scan(text)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestKeepTail(t *testing.T) {
	o, all := new(abi.Output), ""
	for i, size := range []int{10, abi.TailSize - 11, 2, 3*abi.TailSize + 5, 7} {
		text := strings.Repeat(string(rune('a'+i)), size)
		keepTail(o, text)
		all += text
		for at := max(0, len(all)-abi.TailSize); at < len(all); at++ {
			if o.Tail[at%abi.TailSize] != all[at] || o.Printed != uint64(len(all)) {
				t.Fatalf("after write %d, byte %d of %d is wrong", i, at, o.Printed)
			}
		}
	}
}

func BenchmarkPrinted(b *testing.B) {
	const line = "2026/12/17 00:00:01 [INFO] raft: entering follower state: follower=\"Node at 10.0.0.1:7000\"\n"
	o, s, frame := new(abi.Output), newSigns("ready\ncorrupt", func([]byte) {}), []byte(line)
	b.ReportAllocs()
	b.SetBytes(int64(len(line)))
	for b.Loop() {
		s.scan(line)
		keepTail(o, line)
		keepLate(o, frame)
	}
}
