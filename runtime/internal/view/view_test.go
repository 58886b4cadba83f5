package view

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
)

func leaf(key, text string, traits Traits) *Node {
	return &Node{Key: "." + key, Field: "Entry." + key, Text: text, Traits: traits}
}

func element(name string, parts ...*Node) *Node {
	return &Node{Key: "[" + name + "]", Field: "List()[]", Parts: parts}
}

// list returns a view with one call.
func list(elements ...*Node) *Node {
	return &Node{Parts: []*Node{{Key: ".List()", Field: "List()", Traits: Call, Parts: elements}}}
}

func TestDiff(t *testing.T) {
	one, two := leaf("Count", "1", 0), leaf("Count", "2", 0)
	silent := &Node{Parts: []*Node{{Key: ".Get(key=n0)", Field: "Get()", Text: "no answer", Traits: Call | Silent}}}
	for _, c := range []struct {
		name            string
		a, b            *Node
		masked, expired Set
		want            string
	}{
		{name: "a field", a: list(element("n0", one)), b: list(element("n0", two)), want: "List()[n0].Count 1 2"},
		{name: "a mask", a: list(element("n0", one)), b: list(element("n0", two)), masked: Set{"Entry.Count": true}},
		{name: "an expired place", a: list(element("n0", one), element("n1", one)), b: list(), expired: Set{"List()[n0]": true}, want: "List()[n1] {Count: 1} absent"},
		{name: "another order", a: list(element("n0", one), element("n1", two)), b: list(element("n1", two), element("n0", one))},
		{name: "another order without names", a: list(element("", one), element("", two)), b: list(element("", two), element("", one))},
		{name: "a duplicate", a: list(element("", one)), b: list(element("", one), element("", one)), want: "List()[] absent {Count: 1}"},
		{name: "two times", a: list(leaf("At", "t1", Clock)), b: list(leaf("At", "t2", Clock))},
		{name: "a past time is lost", a: list(leaf("At", "t1", Clock)), b: list(leaf("At", "nil", Zero))},
		{name: "a deadline is lost", a: list(leaf("At", "t1", Clock|Deadline)), b: list(leaf("At", "nil", Zero)), want: "List().At t1 nil"},
		{name: "a call in one view", a: list(one), b: new(Node)},
		{name: "no answer", a: new(Node), b: silent, want: "Get(key=n0) absent no answer"},
		{name: "what was sent comes first", a: list(one, leaf("Value", "v0", Sent)), b: list(two, leaf("Value", "x", 0)), want: "List().Value v0 x; List().Count 1 2"},
	} {
		var got []string
		for _, d := range Diff(c.a, c.b, c.masked, c.expired) {
			got = append(got, d.Place+" "+d.Was+" "+d.Is)
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestFormatGroupsByMethodAndField(t *testing.T) {
	one, two := leaf("Count", "1", 0), leaf("Count", "2", 0)
	found := Diff(list(element("n0", one), element("n1", one)), list(element("n0", two), element("n1", two)), nil, nil)
	const want = "--- before\n+++ after\nList()[n0].Count (the first of 2 such places)\n- 1\n+ 2"
	if got := Format("before", "after", found); got != want || found[1].Group() != "List() Entry.Count" {
		t.Errorf("the group is %q, and the text:\n%s", found[1].Group(), got)
	}
}

func TestLearner(t *testing.T) {
	noise := func(field string, by Change, data bool) Noise {
		return Noise{Difference{Fields: []string{field}, Data: data}, by}
	}
	var l Learner
	for run := 0; run < 12; run++ {
		r := &Report{Made: Machines, Filled: []string{"Status.Boot", "Status.Entries", "Entry.Value"}}
		r.Noise = []Noise{noise("Status.Boot", Kill, false), noise("Entry.Value", Machines, true)}
		if run < 3 { // it is zero in the other runs
			r.Noise = append(r.Noise, noise("Status.Puts", Kill, false))
		}
		if run < 8 { // often, but not nearly always
			r.Noise = append(r.Noise, noise("Status.Entries", Kill, false))
		}
		if run == 0 {
			r.Noise = append(r.Noise, noise("Config.Rare", Kill, false))
		}
		l.NoteViews(r)
		l.NoteCall("Dump", true, false)
		l.NoteCall("Fetch", true, run == 5)
		l.NoteCall("Ping", false, false)
	}
	got, err := Parse(l.Format())
	if want := (Masks{Fields: []string{"Status.Boot", "Status.Puts"}, Reads: []string{"Dump"}}); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v and %v, want %v", got, err, want)
	}
	if text := string(l.Format()); !strings.Contains(text, "add the line \"read METHOD\":\n# Fetch\n") {
		t.Errorf("the file does not say that Fetch alone may read:\n%s", text)
	}
}

func TestNoReadsAreLearntWithoutEffects(t *testing.T) {
	var l Learner
	for i := 0; i < 5; i++ {
		l.NoteCall("Fetch", true, false)
	}
	if reads := l.Reads(); reads != nil {
		t.Errorf("got %v", reads)
	}
}

func TestParseAsPeopleSaveIt(t *testing.T) {
	stored, err := os.ReadFile("../../../testdata/stored/masks1/FuzzCorrect.txt")
	if os.IsNotExist(err) {
		t.Skip("the fixture is in the other module")
	}
	text := string(stored)
	for _, variant := range []string{
		text, "\ufeff" + text, strings.ReplaceAll(text, "\n", "\r\n"), strings.ReplaceAll(text, "\n", "\r"),
		strings.ReplaceAll(text, " ", "\t"), strings.TrimSpace(text), "# mine\n\n  " + text,
	} {
		m, err := Parse([]byte(variant))
		if got := fmt.Sprint(m); err != nil || got != "{[GetTicket() Status.Boot Status.Puts Status.Requests Status.Server] [Dump]}" {
			t.Errorf("got %s and %v from %.40q", got, err, variant)
		}
	}
}

func TestParseRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"":                                  "1:1: the file is empty",
		"\xff\xfei\x00":                     "1:1: the text is not UTF-8",
		"mask A.B":                          "1:1: not a file of masks",
		"ijongo masks 2":                    "1:1: masks of version 2",
		"ijongo masks 1\n  mask A.B A.C":    `2:3: unexpected "mask A.B A.C"`,
		"ijongo masks 1\nmask Uptime":       `2:1: "Uptime" is no field`,
		"ijongo masks 1\nmask Status.*":     `2:1: "Status.*" is no field`,
		"ijongo masks 1\n<<<<<<< HEAD\nA.B": "2:1: unexpected",
		header + strings.Repeat("\nmask A.B", MaxSize): "more than 16384 bytes",
	} {
		if _, err := Parse([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %v, want %s", text, err, want)
		}
	}
}
