//go:build go1.27

package narrate

import (
	"strings"
	"testing"
	"time"
)

type vote struct {
	Term *int
	data []byte
	next *vote
	done func()
}

func TestDescribe(t *testing.T) {
	term := 2
	cycle := new(vote)
	cycle.next = cycle
	for want, msg := range map[string]any{
		"nil":                               (*vote)(nil),
		`""`:                                "",
		"a b":                               "a\n\tb",
		"1s":                                time.Second,
		"vote":                              vote{},
		"vote Term:2 data:0x0102 done:func": &vote{Term: &term, data: []byte{1, 2}, done: func() {}},
		"vote next:{next:{next:…}}":         cycle,
		"Day:Sunday":                        struct{ Day time.Weekday }{},
		`{"term":2}`:                        []byte(`{"term":2}`),
		"0x0a0a":                            []byte("\n\n"),
		"[1 2 3 4 …]":                       []int{1, 2, 3, 4, 5, 6},
		"[a:2 b:nil]":                       map[string]*int{"b": nil, "a": &term},
		strings.Repeat("é", maxRunes) + "…": strings.Repeat("é", 1000),
	} {
		if got := describe(msg); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
