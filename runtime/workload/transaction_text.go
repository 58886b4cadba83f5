//go:build go1.27

package workload

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/isolation"
)

// parseOps returns operations as the checker takes them.
func (t *transactor) parseOps(ops []MicroOp) []isolation.Op {
	parsed := make([]isolation.Op, len(ops))
	for i, m := range ops {
		o := &parsed[i]
		switch o.Key = m.Key; {
		case m.Kind == OpAppend:
			o.Kind, o.Value = isolation.Append, m.Value
		case m.Kind == OpWrite:
			o.Kind, o.Value = isolation.Write, m.Value
		case t.Registers:
			o.Kind, o.Value = isolation.Read, printable(m.Value)
		default:
			o.Kind, o.List = isolation.ReadList, strings.FieldsFunc(m.Value, separates)
			for j, value := range o.List {
				o.List[j] = printable(value)
			}
		}
	}
	return parsed
}

// separates reports whether r may stand between the values of a list. Any other is corruption.
func separates(r rune) bool { return strings.ContainsRune(` ,;|[]"`, r) }

// printable returns a value that was read, in quotes unless it is a short word.
func printable(value string) string {
	const longest = 40
	if len(value) > longest {
		return strconv.Quote(value[:longest]) + "..."
	}
	if strings.ContainsFunc(value, endsWord) {
		return strconv.Quote(value)
	}
	return value
}

func isWrite(o isolation.Op) bool { return o.Kind == isolation.Write || o.Kind == isolation.Append }

// describeTxn returns the text of a transaction. Its first word is the kind by which reports count it.
func describeTxn(ops []isolation.Op) string {
	texts, writes := make([]string, len(ops)), 0
	for i, o := range ops {
		if texts[i] = describeOp(o); isWrite(o) {
			writes++
		}
	}
	kind := "read-write"
	if writes == 0 {
		kind = "read-only"
	} else if writes == len(ops) {
		kind = "write-only"
	}
	return kind + " (" + strings.Join(texts, ", ") + ")"
}

func describeOp(o isolation.Op) string {
	switch o.Kind {
	case isolation.Append:
		return "append " + o.Value + " to " + o.Key
	case isolation.Write:
		return "write " + o.Value + " to " + o.Key
	}
	return "read " + o.Key
}

// describeReads returns the results of a transaction, with the ends of its lists.
func describeReads(ops []isolation.Op) string {
	const most = 5 // so that four lists fit a line of the timeline
	var texts []string
	for _, o := range ops {
		if !isWrite(o) {
			texts = append(texts, o.Key+"="+describeRead(o, most))
		}
	}
	return strings.Join(texts, " ")
}

// describeRead returns the result of a read, with at most so many values from the end of a list.
func describeRead(o isolation.Op, most int) string {
	switch more := len(o.List) - most; {
	case o.Kind == isolation.Read && o.Value == "":
		return `""`
	case o.Kind == isolation.Read:
		return o.Value
	case more > 0:
		return fmt.Sprintf("[(%d more) %s]", more, strings.Join(o.List[more:], " "))
	}
	return "[" + strings.Join(o.List, " ") + "]"
}
