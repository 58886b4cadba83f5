package glue

import (
	"fmt"
	"strconv"
)

// Annotations, groups, sites, mutants and counters are numbered through the whole program. With those numbers
// in its text, a package would change, and be compiled again, whenever one before it gained a site. So a
// package can name them by an index into two tables of its own, which the linker fills:
//
//	ijongo_maxi(ijongo_ids[0], 0, v); ijongo_site(ijongo_ints[1]+17)
//
//	//go:linkname ijongo_ids github.com/ijongo/ijongo/runtime/injected.of5d41402abc4b2a76_ids
//	var ijongo_ids [1]ijongo_rt.ID

// A Table has numbers of the program that a package uses.
type Table struct {
	Symbol string // for the linker
	Type   string // of its elements, in package probe
	Values []int
	Index  map[string]int // by the key of an element

	name string
}

// Link lets the package have its numbers in tables. Their symbols begin with a prefix that no other
// package has, and their names end with a suffix.
func (n *Names) Link(prefix, suffix string) {
	n.ids = &Table{Symbol: prefix + "ids", Type: "ID", name: "ids" + suffix, Index: map[string]int{}}
	n.ints = &Table{Symbol: prefix + "ints", Type: "Int", name: "ints" + suffix, Index: map[string]int{}}
}

// Tables returns those that the package uses.
func (n *Names) Tables() (list []*Table) {
	for _, t := range []*Table{n.ids, n.ints} {
		if t != nil && len(t.Values) > 0 {
			list = append(list, t)
		}
	}
	return list
}

// Annotation returns the expression for the ID of an annotation.
func (n *Names) Annotation(id int) string { return n.number(n.ids, strconv.Itoa(id), id) }

// Group returns the expression for the number of a covergroup.
func (n *Names) Group(number int) string { return n.Int(fmt.Sprint("group ", number), number) }

// Int returns the expression for one of a series of consecutive numbers, such as those of the package's sites.
func (n *Names) Int(series string, number int) string { return n.number(n.ints, series, number) }

func (n *Names) number(t *Table, key string, number int) string {
	if t == nil {
		return strconv.Itoa(number)
	}
	i, known := t.Index[key]
	if !known {
		i = len(t.Values)
		t.Index[key], t.Values = i, append(t.Values, number)
	}
	text := fmt.Sprintf("%s%s[%d]", n.Prefix, t.name, i)
	if offset := number - t.Values[i]; offset != 0 {
		text += fmt.Sprintf("%+d", offset)
	}
	return text
}

// Move lets a series begin with another number, and reports whether the table has that series.
func (t *Table) Move(series string, first int) bool {
	i, has := t.Index[series]
	if has {
		t.Values[i] = first
	}
	return has
}

func (t *Table) declaration() string {
	return fmt.Sprintf("//go:linkname ijongo_%s %s\nvar ijongo_%[1]s [%[3]d]ijongo_rt.%s", t.name, t.Symbol, len(t.Values), t.Type)
}
