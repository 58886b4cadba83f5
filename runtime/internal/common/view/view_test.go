package view

import (
	"fmt"
	"strings"
	"testing"
)

func leaf(key, text string, traits Traits) *Node {
	return &Node{Key: "." + key, Field: "Entry." + key, Text: text, Traits: traits}
}

func element(name string, parts ...*Node) *Node {
	return &Node{Key: "[" + name + "]", Field: "List()[]", Parts: parts}
}

func sent(key, text string, traits Traits) *Node {
	n := leaf(key, text, traits)
	n.Sent = text
	return n
}

// list returns a view with one call.
func list(elements ...*Node) *Node {
	call := &Node{Key: ".List()", Field: "List()", Traits: Call, Parts: elements}
	call.SetPaths(call.Field)
	return &Node{Parts: []*Node{call}}
}

func TestDiff(t *testing.T) {
	one, two := leaf("Count", "1", 0), leaf("Count", "2", 0)
	silent := &Node{Parts: []*Node{{Key: ".Get(key=n0)", Field: "Get()", Text: "no answer", Traits: Call | Silent}}}
	for _, c := range []struct {
		wide            bool
		name            string
		a, b            *Node
		masked, expired Set
		want            string
	}{
		{name: "a field", a: list(element("n0", one)), b: list(element("n0", two)), want: "List()[n0].Count 1 2"},
		{name: "a mask", a: list(element("n0", one)), b: list(element("n0", two)), masked: Set{"Entry.Count": true}},
		{name: "a path", a: list(element("n0", leaf("Count", "1", 0))), b: list(element("n0", leaf("Count", "2", 0))), masked: Set{"List()[].Count": true}},
		{name: "the path of another method", a: list(one), b: list(two), masked: Set{"Stats().Count": true}, want: "List().Count 1 2"},
		{name: "the path of one element", a: list(element("hits", leaf("Count", "1", 0)), element("n0", one)), b: list(element("hits", leaf("Count", "2", 0)), element("n0", two)),
			masked: Set{"List()[hits].Count": true}, want: "List()[n0].Count 1 2"},
		{name: "a path hides nothing that was sent", a: list(element("", sent("Value", "v0", 0))), b: list(), masked: Set{"List()[]": true}, want: "List()[] {Value: v0} absent"},
		{name: "but in version 1 it does", a: list(element("", sent("Value", "v0", 0))), b: list(), masked: Set{"List()[]": true}, wide: true},
		{name: "a time that was sent", a: list(sent("At", "t1", Clock)), b: list(leaf("At", "t2", Clock)), want: "List().At t1 t2"},
		{name: "an expired place", a: list(element("n0", one), element("n1", one)), b: list(), expired: Set{"List()[n0]": true}, want: "List()[n1] {Count: 1} absent"},
		{name: "another order", a: list(element("n0", one), element("n1", two)), b: list(element("n1", two), element("n0", one))},
		{name: "another order without names", a: list(element("", one), element("", two)), b: list(element("", two), element("", one))},
		{name: "a duplicate", a: list(element("", one)), b: list(element("", one), element("", one)), want: "List()[] absent {Count: 1}"},
		{name: "two times", a: list(leaf("At", "t1", Clock)), b: list(leaf("At", "t2", Clock))},
		{name: "a past time is lost", a: list(leaf("At", "t1", Clock)), b: list(leaf("At", "nil", Zero))},
		{name: "a deadline is lost", a: list(leaf("At", "t1", Clock|Deadline)), b: list(leaf("At", "nil", Zero)), want: "List().At t1 nil"},
		{name: "a call in one view", a: list(one), b: new(Node)},
		{name: "no answer", a: new(Node), b: silent, want: "Get(key=n0) absent no answer"},
		{name: "what was sent comes first", a: list(one, sent("Value", "v0", 0)), b: list(two, leaf("Value", "x", 0)), want: "List().Value v0 x; List().Count 1 2"},
	} {
		var got []string
		for _, d := range Diff(c.a, c.b, &Filter{c.masked, c.wide, c.expired}) {
			got = append(got, d.Place+" "+d.Was+" "+d.Is)
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestFormatGroupsByMethodAndField(t *testing.T) {
	one, two := leaf("Count", "1", 0), leaf("Count", "2", 0)
	found := Diff(list(element("n0", one), element("n1", one)), list(element("n0", two), element("n1", two)), new(Filter))
	const want = "--- before\n+++ after\nList()[n0].Count (the first of 2 such places)\n- 1\n+ 2"
	if got := Format("before", "after", found); got != want || found[1].Group() != "List() Entry.Count" {
		t.Errorf("the group is %q, and the text:\n%s", found[1].Group(), got)
	}
}

// learn returns the masks from twelve runs that a function describes, and their file.
func learn(t *testing.T, l *Learner, run func(n int, r *Report)) (string, string) {
	t.Helper()
	for n := 0; l.Tries() < 12; n++ {
		r := &Report{Made: Machines}
		run(n, r)
		l.NoteViews(r)
	}
	m, err := Parse(l.Format())
	if err != nil {
		t.Fatal(err)
	}
	if leavesOut := len(m.Fields)+len(m.Refusals) > 0; m.Unaccepted != leavesOut || m.AwaitAcceptance() != leavesOut {
		t.Errorf("the line \"unaccepted\" has to come with the first mask:\n%s", l.Format())
	}
	return strings.Join(m.Fields, " "), string(l.Format())
}

func noise(path, field string, by Change) Noise {
	return Noise{Difference: Difference{Path: path, Fields: []string{field}, Method: strings.TrimSuffix(methodOf(path), "()")}, By: by}
}

func TestLearner(t *testing.T) {
	run := func(n int, r *Report) {
		r.Filled = []Spot{{"Status().Entries", "Status.Entries"}, {"Get().Value", "Entry.Value"}}
		data, silent, failed := noise("Get().Value", "Entry.Value", Machines), noise("Wait()", "Wait()", Time), noise("List()", "List()", Kill)
		data.Data, silent.Silent, failed.Failed = true, true, true
		r.Noise = []Noise{data, silent, failed, noise("Status().Boot", "Status.Boot", Kill), noise("Stats()[hits].Value", "Pair.Value", Time),
			noise(fmt.Sprintf("Peers()[id%d]", n), "Peers()[]", Kill)}
		if n < 3 { // it is zero in the other runs
			r.Noise = append(r.Noise, noise("Status().Puts", "Status.Puts", Kill))
		}
		if n < 8 { // often, but not nearly always
			r.Noise = append(r.Noise, noise("Status().Entries", "Status.Entries", Kill))
		}
		if n == 0 {
			r.Noise = append(r.Noise, noise("Status().Rare", "Status.Rare", Kill))
		}
	}
	const want = "Peers()[] Stats()[hits].Value Status().Boot Status().Puts"
	if got, _ := learn(t, new(Learner), run); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestNumbersThatWereSentAreNoNoise(t *testing.T) {
	got, _ := learn(t, new(Learner), func(n int, r *Report) {
		count, boots := noise("Get().Count", "Entry.Count", Kill), noise("Status().Boots", "Status.Boots", Kill)
		count.Was, count.Sources = fmt.Sprint(1+n%3), []string{"SetCount.2"}
		boots.Was, boots.Sources = "1", []string{"Alarm.1"} // which is always 1
		r.Noise = []Noise{count, boots}
	})
	if got != "Status().Boots" {
		t.Errorf("got %s", got)
	}
}

func TestLostScalars(t *testing.T) {
	for _, c := range []struct {
		lost, sent string // in the runs by turns; in every run
		isNoise    bool
	}{
		{"1 1 1 10", "1 2 10", false},
		{"50", "50", false},
		{"3 5", "3 5", false},
		{"1s 200ms", "1s 200ms", false},
		{"1h0m0s", "1h0m0s", false},
		{"1 2", "1 2 10", true},
		{"2 10 7 10", "1 2 10", true},
		{"3", "1 2 3", true},
		{"1s", "1s 200ms", true},
	} {
		lost := strings.Fields(c.lost)
		got, _ := learn(t, new(Learner), func(n int, r *Report) {
			d := Diff(list(element("", leaf("Limit", lost[n%len(lost)], 0), leaf("Version", "77", 0))), list(), new(Filter))[0]
			scalars := d.Lost()
			for i, s := range scalars {
				scalars[i].Sent = SetOf(strings.Fields(c.sent))[s.Text]
			}
			r.Noise = []Noise{{Difference: d, By: Kill, Scalars: scalars}}
		})
		if isNoise := got != ""; isNoise != c.isNoise {
			t.Errorf("%+v: the masks are %q", c, got)
		}
	}
}

func TestRevise(t *testing.T) {
	const (
		limit = "unchecked Get().Limit # differed in 12 of 12 runs; after a kill: 50, then 0\n"
		rest  = " Get().Hits # differed in 12 of 12 runs; after a kill: 50, then 0\n\n# mine\nmask Get().Left\n"
	)
	l := new(Learner)
	learn(t, l, func(_ int, r *Report) {
		for _, field := range []string{"Limit", "Hits", "Left"} {
			n := noise("Get()."+field, "Quota."+field, Kill)
			n.Scalars = []Scalar{{Path: n.Path, Text: "50", Sent: field != "Hits"}}
			r.Noise = append(r.Noise, n)
		}
	})
	got := l.Revise([]byte(header + "\n" + limit + "unchecked" + rest))
	want := "ijongo masks 4\n# Get().Limit is no longer masked, since calls have sent its values.\nmask" + rest
	if string(got) != want {
		t.Errorf("got:\n%s", got)
	}
}

func TestNoiseOfSeveralMethodsCoversUnseenPaths(t *testing.T) {
	l := &Learner{Spots: []Spot{{"Role().Header.Term", "Header.Term"}, {"Saved().Term", "Header.Term"}}}
	got, _ := learn(t, l, func(_ int, r *Report) {
		r.Filled = []Spot{{"Saved().Term", "Header.Term"}, {"Lease().Info.Header.Term", "Header.Term"}}
		r.Noise = []Noise{noise("Get().Header.Term", "Header.Term", Leader), noise("Status().Header.Term", "Header.Term", Leader)}
	})
	if want := "Get().Header.Term Lease().Info.Header.Term Role().Header.Term Status().Header.Term"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestReads(t *testing.T) {
	learner := func(alone, effects bool) *Learner {
		l := &Learner{Alone: alone}
		for i := 0; i < 5; i++ {
			l.NoteCall("Dump", Likely, false)
			l.NoteCall("GetLock", Unlikely, false)
			l.NoteCall("Fetch", Likely, effects && i == 2)
			l.NoteCall("Put", NoRead, effects)
		}
		return l
	}
	for want, l := range map[string]*Learner{
		"[Dump GetLock] [GetLock]": learner(false, true),
		"[] []":                    learner(false, false),
		"[Dump Fetch GetLock] [Dump Fetch GetLock]": learner(true, false),
	} {
		if got := fmt.Sprint(l.Reads()); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	l := learner(false, true)
	masks, text := learn(t, l, func(_ int, r *Report) {
		if _, doubted := l.Reads(); len(doubted) > 0 { // it changes the data
			r.Noise = []Noise{{Difference: Difference{Path: "Get()", Fields: []string{"Get()"}, Data: true}, By: Time}}
		}
	})
	if masks != "" || !strings.Contains(text, "add the line \"read METHOD\":\n# Fetch GetLock\n") {
		t.Errorf("the file is:\n%s", text)
	}
}

func TestRefusals(t *testing.T) {
	views := func(answers ...string) (all []*Node) {
		for _, text := range answers {
			call := &Node{Key: ".Get(key=n0)", Traits: Call}
			if text != "" {
				call.Traits, call.Parts = Call|Failed, []*Node{{Text: fmt.Sprintf("%q", text)}}
			}
			all = append(all, &Node{Parts: []*Node{call}})
		}
		return all
	}
	const missing, away = "no such key", "n0: ask the other node, _"
	for want, c := range map[string]struct{ empty, filled []*Node }{
		"[ask the other node]": {views(missing, away), views("", away)},
		"[]":                   {views(missing, missing), views("", missing)}, // the replica lacks the key
	} {
		if got := fmt.Sprint(Refusals(c.filled, PartialErrors(c.empty, func(*Node) bool { return false }))); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestParseAsPeopleSaveIt(t *testing.T) {
	const text = header + "\n\n# A comment.\nread Dump  # why\nmask GetTicket()\nmask Status.Boot # why\nunchecked Get().Hits\nwide\n"
	for _, variant := range []string{
		text, strings.ReplaceAll(text, "\n", "\r\n"),
		strings.ReplaceAll(text, " ", "\t"), strings.TrimSpace(text), "# mine\n\n  " + text,
	} {
		m, err := Parse([]byte(variant))
		if got := fmt.Sprint(m); err != nil || got != "{[GetTicket() Status.Boot] [Dump] [] true [Get().Hits] false}" {
			t.Errorf("got %s and %v from %.40q", got, err, variant)
		}
	}
}

func TestParseRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"":                                             "1:1: the file is empty",
		"\xff\xfei\x00":                                "1:1: the text is not UTF-8",
		"mask A.B":                                     "1:1: not a file of masks",
		"ijongo masks 5":                               "1:1: masks of version 5",
		"ijongo masks 4\nrefusal not leader":           "2:1: a refusal needs a part of the error's text in double quotes",
		"ijongo masks 4\nrefusal \"\"":                 "2:1: a refusal needs",
		"ijongo masks 4\n  mask A.B A.C":               `2:3: unexpected "mask A.B A.C"`,
		"ijongo masks 4\nmask Uptime":                  `2:1: "Uptime" is no field`,
		"ijongo masks 4\nmask Status.*":                `2:1: "Status.*" is no field`,
		"ijongo masks 4\n<<<<<<< HEAD\nA.B":            "2:1: unexpected",
		header + strings.Repeat("\nmask A.B", MaxSize): "more than 16384 bytes",
	} {
		if _, err := Parse([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %v, want %s", text, err, want)
		}
	}
}

func TestFlagsThatSomeObjectLacksAreNoNoise(t *testing.T) {
	object := func(name, pinned, leads string) *Node {
		n := element(name, leaf("Pinned", pinned, 0), leaf("Leads", leads, 0))
		n.Traits = Keyed
		return n
	}
	var flags Flags
	flags.Note(list(object("n0", "true", "true"), object("n1", "false", "false")))
	unset := flags.Note(list(object("n0", "false", "false"), object("n1", "false", "true")))
	got, _ := learn(t, new(Learner), func(_ int, r *Report) {
		r.Unset, r.Noise = unset, []Noise{noise("List()[].Pinned", "Entry.Pinned", Kill), noise("List()[].Leads", "Entry.Leads", Kill)}
	})
	if got != "List()[].Leads" {
		t.Errorf("got %s", got)
	}
}

func TestDoubtedReadsAreNotBlamedForWhatChangesWithoutThem(t *testing.T) {
	l := &Learner{Alone: true}
	for i := 0; i < leastReads; i++ {
		l.NoteCall("GetLock", Unlikely, false)
	}
	hits := noise("Get().Hits", "Entry.Hits", Time)
	hits.About = true
	for run, want := range []int{0, 1, 1} {
		l.NoteViews(&Report{Noise: []Noise{hits}})
		if reads, _ := l.Reads(); len(reads) != want {
			t.Errorf("after run %d the reads are %q", run, reads)
		}
	}
}
