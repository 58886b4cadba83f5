package life

import (
	"bytes"
	"maps"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// After any operations, the conclusion names the files that have the value.
func TestRandomFiles(t *testing.T) {
	names := []string{"p", "q", "r"}
	pieces := []string{"v1", "v", "1", " v1 ", " ", "\x00", "v1" + strings.Repeat("\x00", 2*pageSize)}
	for seed := range int64(200) {
		rng, r, files := rand.New(rand.NewSource(seed)), lose(), map[string][]byte{}
		resize := func(name string, n int) {
			files[name] = append(files[name], make([]byte, max(0, n-len(files[name])))...)[:n]
		}
		for range 25 {
			name, to, at := names[rng.Intn(3)], names[rng.Intn(3)], pageSize-3+rng.Intn(6)
			switch _, exists := files[name]; rng.Intn(10) {
			case 0:
				resize(name, at)
				r.on(name, wire.Entry{Kind: wire.EntryTruncate, Offset: int64(at)})
			case 1:
				if exists && name != to {
					files[to] = files[name]
					delete(files, name)
					r.change(wire.EntryRename, name, to)
				}
			case 2:
				delete(files, name)
				r.change(wire.EntryUnlink, name, "")
			case 3:
				files[name] = bytes.Clone(files[to])
				r.revert(name, string(files[name]), "")
				r.end("power")
			default:
				piece := pieces[rng.Intn(len(pieces))]
				resize(name, max(len(files[name]), at+len(piece)))
				copy(files[name][at:], piece)
				r.writeAt(name, int64(at), piece)
			}
		}
		conclusion := Of(&r.Journal)[0].Conclusion
		_, found, _ := strings.Cut(conclusion, "In the end it was in ")
		found, _, _ = strings.Cut(found, " on a")
		got := strings.Fields(strings.NewReplacer(",", "", " and", "").Replace(found))
		want := slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool { return !bytes.Contains(files[name], []byte("v1")) })
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Fatalf("seed %d: it is in %q, but%s", seed, want, r.told(t))
		}
	}
}
