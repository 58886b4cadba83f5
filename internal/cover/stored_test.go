package cover

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

const storedDir = "../../testdata/stored/format1/"

func readStored(t *testing.T, name string) *Profile {
	t.Helper()
	p, err := Read(storedDir + name)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// The text, its export and the raw files of one run of the tests are the same profile.
func TestStoredFormatsAgree(t *testing.T) {
	want := readStored(t, "profile.txt")
	if s := want.Score(); s.Covered != 8 || s.Wanted != 28 || len(want.Edges) != 5 {
		t.Errorf("%d of %d bins and %d edges, want 8 of 28 and 5", s.Covered, s.Wanted, len(want.Edges))
	}
	states := []string{"0", "1", "2.."}
	if got := want.Items[7]; !reflect.DeepEqual(got.Axes, []Axis{{Name: "from", Bins: states}, {Name: "to", Bins: states}}) {
		t.Errorf("%s has the axes %v", got.Title(), got.Axes)
	}
	for _, name := range []string{"export.json", "raw"} {
		if got := readStored(t, name); !reflect.DeepEqual(got, want) {
			t.Errorf("%s differs from profile.txt", name)
		}
	}
	text, err := want.Encode()
	if err != nil {
		t.Fatal(err)
	}
	if got, err := Parse("x", text); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the current format loses something: %v", err)
	}
}

func TestTextProfileFields(t *testing.T) {
	const body = `ijongo coverage 1
module ""
runs 3
time 1.5s

item point "a=b c" group=g key="k \"1\"" doc="two\nlines" atleast=2 weight=3 rare observe crowded
	bin "" 7 first=a1 when=2ms only="one side"
	bin x=y 0 kind=never

item trans named group=g key=t
	bin =>x=y 0 at=0,1

item trans orphan group=h key=o
	bin a=>b 1 at=0,1
`
	got, err := Parse("x", fmt.Appendf([]byte(body), "end items=3 bins=4 edges=0 crc32=%08x\n", crc32.ChecksumIEEE([]byte(body))))
	if err != nil {
		t.Fatal(err)
	}
	states := []string{"", "x=y"}
	want := &Profile{Runs: 3, Time: 1500 * time.Millisecond, Items: []*Item{
		{Kind: "point", Name: "a=b c", Group: "g", Key: `k "1"`, Forgotten: true,
			Doc: "two\nlines", AtLeast: 2, Weight: 3, Rare: true, Observe: true,
			Bins: []Bin{{Hits: 7, First: "a1", When: 2 * time.Millisecond, Only: "one side"}, {Name: "x=y", Kind: probe.Never}}},
		{Kind: "trans", Name: "named", Group: "g", Key: "t", Axes: []Axis{{Name: "from", Bins: states}, {Name: "to", Bins: states}},
			Bins: []Bin{{Name: "=>x=y", At: []int{0, 1}}}},
		{Kind: "trans", Name: "orphan", Group: "h", Key: "o", Bins: []Bin{{Name: "a=>b", Hits: 1}}},
	}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%s", encoded(t, got))
	}
}

func TestCrowdedInAnExport(t *testing.T) {
	p, err := Parse("x", []byte(`{"Format": "ijongo coverage 1", "Items": [{"Kind": "point", "Name": "p", "Key": "p", "Crowded": true}]}`))
	if err != nil || !p.Items[0].Forgotten {
		t.Errorf("got %+v, %v; want an item with forgotten instances", p, err)
	}
}

// No prefix of a stored file passes for the whole, but that without the last newline.
func TestTruncatedText(t *testing.T) {
	for name, parse := range map[string]func(text []byte) error{
		"campaign/coverage.txt": func(text []byte) error { _, err := Parse("x", text); return err },
		"campaign/coverage/inputs.txt": func(text []byte) error {
			text, err := migrate.Inputs("x", text, 35)
			var f inputsFile
			return cmp.Or(err, decode("x", text, inputsFormat, &f.Format, &f))
		},
	} {
		text, err := os.ReadFile(storedDir + name)
		if err != nil {
			t.Fatal(err)
		}
		for n := range len(text) {
			err := parse(text[:n])
			if whole := n == len(text)-1; whole != (err == nil) || !whole && !strings.HasPrefix(err.Error(), "x:") {
				t.Fatalf("%d of %d bytes of %s: error %v", n, len(text), name, err)
			}
		}
	}
}
