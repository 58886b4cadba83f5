package suggest

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A course is how the writes of a field move its value.
type course struct {
	rises, falls bool // by ++ or +=; by -- or -=
	resets       bool // to a constant
	jumps        bool // to any other value
	limited      bool // it is compared with a limit
}

// moves notes a write with an operator. Value is nil for ++ and --.
func (f *facts) moves(x *field, op token.Token, value ast.Expr) {
	switch {
	case op == token.INC || op == token.ADD_ASSIGN:
		x.rises = true
	case op == token.DEC || op == token.SUB_ASSIGN:
		x.falls = true
	case op == token.ASSIGN && f.TypesInfo.Types[value].Value != nil:
		x.resets = true
	default:
		x.jumps = true
	}
}

// These match the [words] of a name.
var (
	terms     = regexp.MustCompile(`\b(term|epoch|ballot|view|incarnation)( (number|num|no|id))?$`)
	positions = regexp.MustCompile(`\b(index|idx|seq|seqno|sequence|serial|offset|off|pos|position|cursor|rev|revision|version|generation|id|lsn|next|last|clock|time|ticks?|elapsed|total)\b`)
	limits    = regexp.MustCompile(`\b(max|most|limit|threshold|retries|attempts)\b`)
)

// isLimit reports whether an expression is a constant other than 0, or is named like a limit.
func (f *facts) isLimit(e ast.Expr) bool {
	if v := f.TypesInfo.Types[e].Value; v != nil {
		return v.ExactString() != "0"
	}
	return limits.MatchString(words(lastName(e)))
}

// countsTrouble reports whether a larger value is worth a search: a term, which rises only with
// elections, or a count that goes up and down in steps or starts over at a limit. Any other number
// may be an index, which sets a record in each longer run.
func (x *field) countsTrouble() bool {
	name := words(x.Name())
	if terms.MatchString(name) {
		return x.ordered > 0
	}
	returns := x.falls && x.ordered > 0 || (x.falls || x.resets) && x.limited
	return x.rises && returns && !x.jumps && !positions.MatchString(name)
}

var word = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)

// words returns the words of a name or a text in lower case: "last log id" for lastLogID.
func words(name string) string {
	return strings.ToLower(strings.Join(word.FindAllString(name, -1), " "))
}

// capital returns a name with its first letter in upper case.
func capital(name string) string {
	first, size := utf8.DecodeRuneInString(name)
	return string(unicode.ToUpper(first)) + name[size:]
}
