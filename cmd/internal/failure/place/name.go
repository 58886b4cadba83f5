package place

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A name identifies a declared function. For example, wal.(*Log).Append has the package wal, the receiver Log and the
// base Append. A function literal has the name of the function around it.
type name struct{ pkg, receiver, base string }

// literalSuffix matches what the compiler adds to a name for a literal or a wrapper.
var literalSuffix = regexp.MustCompile(`((\.(func|gowrap|deferwrap)?|-range)[0-9]+|-fm)+$`)

// nameOf parses a function as a scenario writes it, such as "wal.(*Log).Append" or "save call 2".
func nameOf(caller string) name {
	function, _, _ := strings.Cut(caller, " ")
	short := crash.Frame{Func: function}.Short()
	dir, rest := path.Split(literalSuffix.ReplaceAllString(short, ""))
	parts := strings.Split(rest, ".")
	n := name{base: parts[len(parts)-1]}
	parts = parts[:len(parts)-1]
	if len(parts) > 0 && !strings.HasPrefix(parts[0], "(") {
		n.pkg = dir + parts[0]
		parts = parts[1:]
	}
	if len(parts) > 0 {
		n.receiver = strings.Trim(parts[len(parts)-1], "(*)")
	}
	return n
}

// namesOf parses the callers of a system call, innermost first.
func namesOf(callers string) (names []name) {
	all := strings.Split(callers, scenario.CallersFrom)
	for i, caller := range all {
		if caller != "" && !visit.IsLiteralOfNext(all[i:]) {
			names = append(names, nameOf(caller))
		}
	}
	return slices.Compact(names)
}

// means reports whether n refers to the function full. The name n may omit the package, or the package and the
// receiver.
func (n name) means(full name) bool {
	if n.pkg != "" {
		return n == full
	}
	return n.base == full.base && (n.receiver == "" || n.receiver == full.receiver)
}

// A relation says how close the names of two functions are. If one function is gone, a higher value makes it likelier
// that the other function now has its code.
type relation int

const (
	unrelated relation = iota
	samePackage
	sameType // both are methods of one type, or plain functions of one package
	sameName // the function has moved to another package or type
)

func (n name) relation(other name) relation {
	switch {
	case strings.EqualFold(n.base, other.base):
		return sameName
	case n.pkg != other.pkg:
		return unrelated
	case n.receiver == other.receiver:
		return sameType
	}
	return samePackage
}

// token matches the words in identifiers, numbers, and single marks.
var token = regexp.MustCompile(`\pL\p{Ll}*|\pN+|[^\s.,]`)

// likeness returns the share of their tokens that two pieces of code have in common, from 0 to 1.
func likeness(a, b string) float64 {
	if a == b {
		return 1
	}
	ours := token.FindAllString(a, -1)
	theirs := token.FindAllString(b, -1)
	total := len(ours) + len(theirs)
	common := 0
	for _, word := range ours {
		if i := slices.IndexFunc(theirs, func(other string) bool { return strings.EqualFold(word, other) }); i >= 0 {
			theirs = slices.Delete(theirs, i, i+1)
			common += 2
		}
	}
	return float64(common) / float64(max(total, 1))
}
