package cover

import (
	"reflect"
	"strings"
	"testing"
	"time"
)

// TestReadOneAfterAnother reads profiles of one program and of others, as a merge does:
// each is what it is by itself.
func TestReadOneAfterAnother(t *testing.T) {
	plain, counted, first, braces, edges := large(200), large(200), large(200), large(200), large(200)
	for _, i := range plain.Items {
		for k := range i.Bins {
			i.Bins[k].Hits, i.Bins[k].First, i.Bins[k].When = 0, "", 0
		}
	}
	counted.Items[1].Bins[3].Hits, counted.Runs, counted.Time = 7, 9, time.Second
	first.Items[0].Bins[0] = Bin{Name: "0*x", At: []int{0, 0}, Hits: 1, First: `Test "a"/{b}`, Only: "one"}
	first.Items[0].Bins[1] = Bin{Name: "1*x", At: []int{1, 0}, Hits: 1, First: "TestWithoutTime"}
	braces.Items[0].Bins[0].Name = "{}"
	edges.Edges[0].Hits, edges.Edges[199].Hits = 5, 0
	var r reader
	for k, p := range []*Profile{plain, counted, plain, first, counted, braces, edges, large(10), edges} {
		text := encoded(t, p)
		got, err := Parse("x", text)
		if err != nil || !reflect.DeepEqual(got, p) {
			t.Errorf("profile %d is read as another (%v)", k, err)
		}
		if f, err := r.read(text); err == nil && !reflect.DeepEqual(f.Profile, p) {
			t.Errorf("profile %d is read as another by itself", k)
		} else if err != nil && p != first && p != braces {
			t.Errorf("profile %d is not read by itself: %v", k, err)
		}
	}
}

// TestCountElsewhere has counts in objects that have none.
func TestCountElsewhere(t *testing.T) {
	text := string(encoded(t, large(100)))
	for _, change := range [][2]string{{`{"Kind":"cross"`, `{"Kind":"cross","Hits":1`}, {`]}],"Edges"`, `],"Hits":1}],"Edges"`}, {`"When":4`, `"Then":4`}, {`"Hits":2,`, `"Hits":-2,`}} {
		wrong := strings.Replace(text, change[0], change[1], 1)
		if wrong == text {
			t.Fatalf("no %s", change[0])
		}
		if _, err := Parse("x", []byte(wrong)); err == nil {
			t.Errorf("%s is accepted", change[1])
		}
	}
}
