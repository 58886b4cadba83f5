//go:build go1.27

package isolation

import (
	"fmt"
	"strings"
	"testing"
)

// parse reads transactions that are separated by semicolons, and numbers them from 1.
//
//	x=1 writes, x+1 appends, x:1 reads a register, x[1,2] reads a list
//	@3-5 gives the call and the return; transactions without it are concurrent with all others
//	aborted and indeterminate give the outcome
func parse(history string) []Txn {
	var h []Txn
	for i, line := range strings.Split(history, ";") {
		txn := Txn{Number: i + 1, Call: -1000, Return: 1000}
		for word := range strings.FieldsSeq(line) {
			switch at := strings.IndexAny(word, "=+:["); {
			case word == "aborted":
				txn.Outcome = Aborted
			case word == "indeterminate":
				txn.Outcome = Indeterminate
			case at < 0:
				if _, err := fmt.Sscanf(word, "@%d-%d", &txn.Call, &txn.Return); err != nil {
					panic(fmt.Sprintf("%s: %v", word, err))
				}
			case word[at] == '[':
				list := strings.FieldsFunc(word[at:], func(r rune) bool { return strings.ContainsRune("[,]", r) })
				txn.Ops = append(txn.Ops, Op{Kind: ReadList, Key: word[:at], List: list})
			default:
				txn.Ops = append(txn.Ops, Op{Kind: Kind(strings.IndexByte(signs, word[at])), Key: word[:at], Value: word[at+1:]})
			}
		}
		h = append(h, txn)
	}
	return h
}

const signs = ":=[+" // by Kind

// format is the inverse of parse, but for the numbers.
func format(h []Txn) string {
	var lines []string
	for _, txn := range h {
		line := fmt.Sprintf("#%d @%d-%d%s", txn.Number, txn.Call, txn.Return, [...]string{"", " aborted", " indeterminate"}[txn.Outcome])
		for _, op := range txn.Ops {
			line += " " + op.Key + string(signs[op.Kind]) + op.Value
			if op.Kind == ReadList {
				line += strings.Join(op.List, ",") + "]"
			}
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, ";\n")
}

func text(a *Anomaly) string {
	if a == nil {
		return "valid"
	}
	s := a.Name + ": " + a.Summary
	for _, e := range a.Cycle {
		s += "\n" + e.Kind + ": " + e.Why
	}
	return s
}

func TestMistakesOfTheCaller(t *testing.T) {
	for _, test := range []struct {
		history string
		level   Level
		want    string
	}{
		{"x=1", 0, "Level(0) is not a level"},
		{"x=1", 6, "Level(6) is not a level"},
		{"x=1; x=1 aborted", Serializable, `#2 writes "1" to x (values must be unique for each key, and not empty)`},
		{"x+", Serializable, `#1 writes "" to x (values must be unique for each key, and not empty)`},
		{"x=1; x[]", Serializable, "x is used both as a register and as a list"},
		{"x=1 @2-1", Serializable, "#1 returns at 1, before its call at 2"},
	} {
		func() {
			defer func() {
				if got := recover(); got != "isolation: "+test.want {
					t.Errorf("%s: got the panic %v, want %s", test.history, got, test.want)
				}
			}()
			Check(parse(test.history), test.level)
		}()
	}
}
