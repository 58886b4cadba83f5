package counts_test

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

type record struct {
	Name, Place string `sum:"key"`
	Runs        uint64
	Seen        bool
	First       string
	Last        string `sum:"last"`
	Most        int    `sum:"max"`
	Longest     []int  `sum:"max"`
	Always      bool   `sum:"all"`
	Rank        uint64 `sum:"rank"`
	Steps       int    `sum:"ranked"`
	Own         int    `sum:"-"`
	Set         []string
	Parts       []record
	Inner       *record
	ByName      map[string]int
}

func TestRules(t *testing.T) {
	for _, c := range []struct{ a, b, want string }{
		{`{"Runs":1,"Seen":true,"Own":1}`, `{"Runs":2}`, `{"Runs":3,"Seen":true}`},
		{`{"First":"a","Last":"a"}`, `{"First":"b","Last":"b"}`, `{"First":"a","Last":"b"}`},
		{`{"Last":"a"}`, `{"First":"b"}`, `{"First":"b","Last":"a"}`},
		{`{"Most":3,"Longest":[9]}`, `{"Most":2,"Longest":[1,2]}`, `{"Most":3,"Longest":[1,2]}`},
		{`{"Always":true}`, `{"Always":true}`, `{"Always":true}`},
		{`{"Always":true}`, `{"Runs":1}`, `{"Runs":1}`},
		{`{"Runs":1}`, `{"Always":true}`, `{"Runs":1}`},
		{`{"Rank":1,"Steps":5}`, `{"Rank":2}`, `{"Rank":2}`},
		{`{"Rank":2}`, `{"Rank":1,"Steps":5}`, `{"Rank":2}`},
		{`{"Rank":2}`, `{"Rank":2,"Steps":5}`, `{"Rank":2,"Steps":5}`},
		{`{"Set":["b"]}`, `{"Set":["a","b","a"]}`, `{"Set":["b","a"]}`},
		{`{"ByName":{"a":1}}`, `{"ByName":{"a":1,"b":1}}`, `{"ByName":{"a":2,"b":1}}`},
		{`{"Inner":{"Runs":1}}`, `{"Inner":{"Runs":1}}`, `{"Inner":{"Runs":2,"ByName":{}}}`},
		{
			`{"Parts":[{"Name":"a","Runs":1}]}`, `{"Parts":[{"Name":"a","Place":"x"},{"Name":"a","Runs":1}]}`,
			`{"Parts":[{"Name":"a","Runs":2,"ByName":{}},{"Name":"a","Place":"x","ByName":{}}]}`,
		},
	} {
		parse := func(text string) *record {
			r := &record{ByName: map[string]int{}}
			if err := json.Unmarshal([]byte(text), r); err != nil {
				t.Fatal(err)
			}
			return r
		}
		sum, a := new(record), parse(c.a)
		for _, more := range []*record{a, nil, parse(c.b)} {
			counts.Add(sum, more)
		}
		if !reflect.DeepEqual(sum, parse(c.want)) {
			t.Errorf("%s and %s are %+v, want %s", c.a, c.b, sum, c.want)
		}
		if !reflect.DeepEqual(a, parse(c.a)) {
			t.Errorf("%s has become %+v", c.a, a)
		}
	}
}

// fill gives each pointer a value, and each list an element.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem())
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if v.Type().Field(i).Tag.Get("sum") != "-" {
				fill(v.Field(i))
			}
		}
	}
}

func TestEveryReportedFieldHasARule(t *testing.T) {
	var sum, full struct {
		wire.Stats
		wire.Account
		wire.Cross
	}
	fill(reflect.ValueOf(&full).Elem())
	counts.Add(&sum, &full)
	counts.Add(&sum, &full)
	if !reflect.DeepEqual(sum, full) {
		t.Errorf("got %+v, want %+v", sum, full)
	}
}
