package cover

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var update = flag.Bool("update", false, "write the golden files")

// cluster is a small profile that has one of everything.
func cluster() *Profile {
	return &Profile{
		Module: "example.com/m", Manifest: "0123456789abcdef", Runs: 4200, Time: 90 * time.Second,
		Items: []*Item{
			{Kind: "always", Package: "example.com/m", Name: "n >= 0", Key: "example.com/m.Play#1", Expr: "n >= 0", Pos: "m.go:7:2",
				Bins: []Bin{{Name: "evaluated", Kind: probe.Info, Hits: 12}, {Name: "true", Hits: 12, First: "a1", When: time.Second}, {Name: "false", Kind: probe.Never}}},
			{Kind: "sometimes", Package: "example.com/m", Name: "full", Key: "example.com/m:full", Expr: "n == 8", Pos: "m.go:8:2", Rare: true,
				Bins: []Bin{{Name: "evaluated", Kind: probe.Info}, {Name: "true"}}},
			{Kind: "point", Package: "example.com/m", Group: "node", Name: "role", Key: "example.com/m:node.point.role", Expr: "r.state", Pos: "m.go:9:2", AtLeast: 2, Weight: 3, Goal: "election", Doc: `what "it" is`,
				Bins: []Bin{{Name: "follower", Hits: 30, First: "a1", When: 1500 * time.Millisecond}, {Name: "candidate", Hits: 1, First: "b2", When: 2 * time.Second}, {Name: "leader"}}},
			{Kind: "point", Package: "example.com/m", Group: "node", Name: "lag", Key: "example.com/m:node.point.lag", Expr: "last - commit", Pos: "m.go:10:2", Observe: true,
				Bins: []Bin{{Name: "0", Hits: 20, First: "a1"}, {Name: "2..7", Hits: 10, First: "b2"}, {Name: "8..", Only: "old.txt"}}},
			{Kind: "cross", Package: "example.com/m", Group: "node", Name: "role*lag", Key: "example.com/m:node.cross.role*lag", Expr: "role*lag", Pos: "m.go:11:2",
				Axes: []Axis{{Name: "role", Bins: []string{"follower", "leader"}}, {Name: "lag", Bins: []string{"0", "2..7"}}},
				Bins: []Bin{{Name: "follower*0", At: []int{0, 0}, Hits: 20, First: "a1"}, {Name: "follower*2..7", At: []int{0, 1}}, {Name: "leader*0", At: []int{1, 0}}, {Name: "leader*2..7", At: []int{1, 1}, Hits: 3, First: "c3"}}},
			{Kind: "trans", Package: "example.com/m", Group: "node", Name: "role", Key: "example.com/m:node.trans.role", Expr: "all", Pos: "m.go:12:2",
				Axes: []Axis{{Name: "from", Bins: []string{"follower", "candidate", "leader"}}, {Name: "to", Bins: []string{"follower", "candidate", "leader"}}},
				Bins: []Bin{{Name: "follower=>candidate", At: []int{0, 1}, Hits: 1, First: "b2"}, {Name: "candidate=>leader", At: []int{1, 2}}}},
			{Kind: "seq", Package: "example.com/m", Group: "node", Name: "win", Key: "example.com/m:node.seq.win", Expr: "a ~> b", Pos: "m.go:13:2",
				Bins: []Bin{{Name: "1/2 role == Candidate", Hits: 1, First: "b2"}, {Name: "2/2 role == Leader"}, {Name: "vacuous", Kind: probe.Info, Hits: 30}}},
		},
		Edges: []*Edge{
			{"example.com/m", "Play", "func", "m.go:6:20", 12},
			{"example.com/m", "Play.func", "func", "m.go:20:3", 0},
			{"example.com/m", "Play", "then", "m.go:22:3", 5},
		},
	}
}

// TestGolden: the file is as it was, and is read as what was written.
func TestGolden(t *testing.T) {
	got := encoded(t, cluster())
	golden := filepath.Join("testdata", "cluster.json")
	if *update {
		if err := os.WriteFile(golden, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	back, err := Parse(golden, want)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(back, cluster()) {
		t.Errorf("read back as\n%s", encoded(t, back))
	}
}

func encoded(t testing.TB, p *Profile) []byte {
	t.Helper()
	text, err := p.Encode()
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// TestCutOff cuts the file off at every byte: none of these is a profile.
func TestCutOff(t *testing.T) {
	text := bytes.TrimSpace(encoded(t, cluster()))
	for n := range text {
		if _, err := Parse("x", text[:n]); err == nil {
			t.Fatalf("cut off at %d and accepted", n)
		} else if !strings.HasPrefix(err.Error(), "x:") {
			t.Fatalf("no position: %v", err)
		}
	}
}

func TestParseErrors(t *testing.T) {
	const begin = `{"Format":"ijongo profile 3",` + "\n"
	const item = begin + `"Items":[{"Kind":"point","Name":"p","Key":"k",`
	for _, c := range []struct{ text, want string }{
		{"", `x:1: the Format is not "ijongo profile 3"`},
		{"mode: set\n", `x:1: the Format is not "ijongo profile 3"`},
		{"ijongo coverage 1\nmodule m\n", `x:2: truncated: the last line, end, is missing`},
		{"{}", `x:1: the Format is not "ijongo profile 3"`},
		{`{"Format":"ijongo profile 4","Colour":1}`, `x:1: the Format is not "ijongo profile 3"`},
		{begin, "x:2:1: jsontext: unexpected EOF"},
		{begin + `"Colour":1}`, `x:2:1: json: cannot unmarshal JSON string into Go cover.profileFile: unknown object member name "Colour"`},
		{begin + `"Runs":"many"}`, `x:2:8: json: cannot unmarshal JSON string into Go uint64 within "/Runs"`},
		{begin + `"Runs":1} {}`, "x:2:11: jsontext: invalid character '{' after top-level value"},
		{begin + `"Items":[null]}`, "x: an item has no name"},
		{begin + `"Items":[{"Kind":"point","Key":"k"}]}`, "x: an item has no name"},
		{begin + `"Items":[{"Kind":"point","Name":"p"}]}`, `x: item p: the key "" is empty or taken`},
		{item + `"Bins":[]},{"Kind":"point","Name":"q","Key":"k"}]}`, `x: item q: the key "k" is empty or taken`},
		{item + `"Weight":-1}]}`, `x: item p: AtLeast or Weight is negative`},
		{item + `"Bins":[` + "\n" + `{"Name":"a","Hits":-1}]}]}`, `x:3:20: json: cannot unmarshal JSON number -1 into Go uint64 within "/Items/0/Bins/0/Hits"`},
		{item + `"Bins":[` + "\n" + `{"Name":"a","Hits":18446744073709551616}]}]}`, "x:3:20: json: cannot unmarshal JSON number 18446744073709551616"},
		{item + `"Bins":[{"Name":"a","Kind":"goal"}]}]}`, `x: item p: bin a is of kind "goal" (there are never, info and none)`},
		{item + `"Axes":[{"Name":"a","Bins":["u","v"]}],"Bins":[{"Name":"b","At":[2]}]}]}`, "x: item p: bin b: 2 is not on axis a"},
		{item + `"Axes":[{"Name":"a","Bins":["u","v"]}],"Bins":[{"Name":"b","At":[1,1]}]}]}`, "x: item p: bin b has 2 places on 1 axes"},
		{begin + `"Edges":[null]}`, "x: an edge has no position"},
	} {
		_, err := Parse("x", []byte(c.text))
		if err == nil || !strings.HasPrefix(settled(err), c.want) {
			t.Errorf("%q\n  got %v\n want %s", c.text, err, c.want)
		}
	}
}

// settled is the text of an error. The JSON package chooses its words by chance,
// so that nobody depends on them.
func settled(err error) string { return strings.Replace(err.Error(), "unable to", "cannot", 1) }

// FuzzParse reads what it gets. What is accepted must be written as it was
// read, down to names that are hard to write.
func FuzzParse(f *testing.F) {
	f.Add(encoded(f, cluster()), "a")
	f.Add([]byte(nil), "a \"b\"\n\x00\\ [{\"a\": \u2028")
	f.Fuzz(func(t *testing.T, text []byte, name string) {
		if p, err := Parse("x", text); err == nil {
			checkText(t, p)
		}
		if name == "" || !utf8.ValidString(name) {
			return
		}
		checkText(t, &Profile{Module: name, Items: []*Item{{Kind: name, Name: name, Key: name, Doc: name,
			Axes: []Axis{{Name: name, Bins: []string{name, name}}}, Bins: []Bin{{Name: name, At: []int{1}, First: name}, {Name: name, Only: name}}}},
			Edges: []*Edge{{name, name, name, name, 1}}})
	})
}

func checkText(t *testing.T, p *Profile) {
	text := encoded(t, p)
	back, err := Parse("x", text)
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	if again := encoded(t, back); !bytes.Equal(again, text) {
		t.Fatalf("wrote\n%s\nread\n%s", text, again)
	}
}

// large is a profile of n bins and as many edges, of which every other one was hit.
func large(n int) *Profile {
	p := &Profile{Module: "example.com/large", Manifest: "0123456789abcdef"}
	const perItem = 50
	for k := range n {
		if k%perItem == 0 {
			name := fmt.Sprintf("p%d", k/perItem)
			p.Items = append(p.Items, &Item{Kind: "cross", Package: "example.com/large", Group: "g", Name: name, Key: "example.com/large:g.cross." + name,
				Axes: []Axis{{Name: "a", Bins: make([]string, perItem)}, {Name: "b", Bins: []string{"x"}}}})
			for j := range p.Items[len(p.Items)-1].Axes[0].Bins {
				p.Items[len(p.Items)-1].Axes[0].Bins[j] = fmt.Sprint(j)
			}
		}
		i := p.Items[len(p.Items)-1]
		b := Bin{Name: fmt.Sprintf("%d*x", k%perItem), At: []int{k % perItem, 0}}
		if k%2 == 0 {
			b.Hits, b.First, b.When = uint64(k), fmt.Sprintf("%016x", k*k), time.Duration(k)*time.Millisecond
		}
		i.Bins = append(i.Bins, b)
		p.Edges = append(p.Edges, &Edge{"example.com/large", fmt.Sprintf("F%d", k/10), "then", fmt.Sprintf("large.go:%d:2", k), uint64(k % 2)})
	}
	return p
}

func BenchmarkEncode(b *testing.B) {
	p := large(10000)
	b.ReportAllocs()
	for b.Loop() {
		b.SetBytes(int64(len(encoded(b, p))))
	}
}

// BenchmarkParse reads 10,000 bins and 10,000 edges.
func BenchmarkParse(b *testing.B) {
	text := encoded(b, large(10000))
	b.SetBytes(int64(len(text)))
	b.ReportAllocs()
	reportCPU(b)
	for b.Loop() {
		if _, err := Parse("x", text); err != nil {
			b.Fatal(err)
		}
	}
}
