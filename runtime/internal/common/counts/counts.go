// Package counts adds up the records in which runs, processes and searches report what they have done.
//
// A record is a struct with exported fields. Numbers are added, booleans are or-ed, and the first text that is
// not empty stays. Pointers, maps and lists are added element by element. An element of a list is added to the
// one with the same key, or else appended. If it has no key, the list is a set.
//
// The tag "sum" gives a field another rule:
//
//	key     it identifies its record in a list; up to three fields do so together
//	max     the larger number stays, or the longer list
//	last    the later value stays, unless it is zero
//	all     booleans are and-ed
//	rank    like max, and it decides the ranked fields
//	ranked  the value of the record with the higher rank stays; at equal ranks, the first that is not zero
//	-       the caller adds it
//
// Neither module can import the internal packages of the other, so the command has a generated copy of
// runtime/internal/common/counts. After a change, run go generate ./internal/structure.
package counts

import (
	"reflect"
	"sync"
)

// Add adds *more to *sum, which has the same type. A nil more adds nothing. Add never changes more, not even
// when it is called for the same sum again.
func Add(sum, more interface{}) {
	if from := reflect.ValueOf(more); !from.IsNil() {
		add(reflect.ValueOf(sum).Elem(), from.Elem())
	}
}

func add(sum, more reflect.Value) {
	switch sum.Kind() {
	case reflect.Int, reflect.Int64:
		sum.SetInt(sum.Int() + more.Int())
	case reflect.Uint64:
		sum.SetUint(sum.Uint() + more.Uint())
	case reflect.Float64:
		sum.SetFloat(sum.Float() + more.Float())
	case reflect.Bool, reflect.String:
		if sum.IsZero() {
			sum.Set(more)
		}
	case reflect.Pointer:
		if sum.IsNil() && !more.IsNil() {
			sum.Set(reflect.New(sum.Type().Elem()))
		}
		Add(sum.Interface(), more.Interface())
	case reflect.Map:
		addMap(sum, more)
	case reflect.Slice:
		addList(sum, more)
	case reflect.Struct:
		addRecord(sum, more)
	default:
		panic("counts: no rule for " + sum.Type().String())
	}
}

func addMap(sum, more reflect.Value) {
	if sum.IsNil() {
		sum.Set(reflect.MakeMap(sum.Type()))
	}
	for _, key := range more.MapKeys() {
		both := reflect.New(sum.Type().Elem()).Elem()
		if old := sum.MapIndex(key); old.IsValid() {
			both.Set(old)
		}
		add(both, more.MapIndex(key))
		sum.SetMapIndex(key, both)
	}
}

func addList(sum, more reflect.Value) {
	if more.Len() == 0 {
		return
	}
	r := rulesOf(sum.Type().Elem())
	index := make(map[interface{}]int, sum.Len())
	for i := 0; i < sum.Len(); i++ {
		index[r.keyOf(sum.Index(i))] = i
	}
	for i := 0; i < more.Len(); i++ {
		element := more.Index(i)
		key := r.keyOf(element)
		if _, known := index[key]; !known {
			index[key] = sum.Len()
			sum.Set(reflect.Append(sum, reflect.Zero(element.Type())))
		}
		if to := sum.Index(index[key]); r.keys == nil {
			to.Set(element)
		} else {
			addRecord(to, element)
		}
	}
}

func addRecord(sum, more reflect.Value) {
	r, first := rulesOf(sum.Type()), sum.IsZero()
	higher := r.rank >= 0 && less(sum.Field(r.rank), more.Field(r.rank))
	lower := r.rank >= 0 && less(more.Field(r.rank), sum.Field(r.rank))
	for i, tag := range r.tags {
		to, from := sum.Field(i), more.Field(i)
		replace := false
		switch tag {
		case "":
			add(to, from)
		case "key", "last":
			replace = !from.IsZero()
		case "max", "rank":
			replace = less(to, from)
		case "all":
			replace = first || !from.Bool()
		case "ranked":
			replace = higher || !lower && to.IsZero()
		case "-":
		default:
			panic("counts: no rule " + tag)
		}
		if replace {
			to.Set(clone(from))
		}
	}
}

func less(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Slice:
		return a.Len() < b.Len()
	case reflect.Uint64:
		return a.Uint() < b.Uint()
	}
	return a.Int() < b.Int()
}

func clone(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Slice {
		return reflect.AppendSlice(reflect.Zero(v.Type()), v)
	}
	return v
}

// rules are what the tags of a type say.
type rules struct {
	tags []string // the tag of each field
	keys []int    // the indexes of the key fields
	rank int      // the index of the rank field, or -1
}

var rulesByType sync.Map

func rulesOf(t reflect.Type) *rules {
	if r, ok := rulesByType.Load(t); ok {
		return r.(*rules)
	}
	r := &rules{rank: -1}
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		r.tags = append(r.tags, t.Field(i).Tag.Get("sum"))
		switch r.tags[i] {
		case "key":
			r.keys = append(r.keys, i)
		case "rank":
			r.rank = i
		}
	}
	rulesByType.Store(t, r)
	return r
}

func (r *rules) keyOf(element reflect.Value) interface{} {
	if r.keys == nil {
		return element.Interface()
	}
	var key [3]interface{}
	for i, field := range r.keys {
		key[i] = element.Field(field).Interface()
	}
	return key
}
