package dictionary

import (
	"cmp"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Constants collects the constants of a server that make good arguments for its clients: strings that may
// collide with a client's names, and integers that limit a size or a count. Each use of a constant adds
// to its score, and only the constants with the highest scores are kept. The zero value is empty.
type Constants struct {
	NameScores  map[string]int
	LimitScores map[Labeled]int
	IsBytes     map[Labeled]bool // some use shows that the limit is one of bytes
}

// A Labeled is an integer with its label, as in a Limit.
type Labeled struct {
	Label string
	Value int
}

// A Limit is an integer that bounds a size or a count. It is the element of ijon.Injected.Limits.
type Limit = struct {
	Label string // in lower case: the name of the constant, or else of what is compared with it
	Value int
	Bytes bool // it bounds a number of bytes
}

// The bounds of what is kept.
const (
	maxNames   = 32
	maxLimits  = 256
	leastLimit = 5 // the usual arguments are next to smaller limits
	mostLimit  = 4 << 20
)

// What one use adds to the score of a constant. A declared constant gets twice as much as a literal.
const (
	scoreJoined       = 4 // a string is an element of a path
	scoreCompared     = 4 // a string is compared with a name; the cases of a switch share this score
	scoreConcatenated = 1 // a string is a part of another, such as a key or a subject

	scoreEnforced  = 4 // an integer that is called a limit is compared with a value
	scoreMentioned = 1 // it is used in any way, for example as the default of a setting
	scoreExceeded  = 1 // the code tests whether a size exceeds some other integer

	// mostLimitScore keeps an integer that is used everywhere from outranking the limits that are enforced once.
	mostLimitScore = 16
)

var (
	// likeName matches the strings that a client could choose as a name.
	likeName = regexp.MustCompile(`^[$_.]{0,2}[A-Za-z][\w$.-]{0,29}$`)

	// These match labels.
	holdsName  = regexp.MustCompile(`(name|key|id|bucket|topic|subject|subj|path|table|queue|dir|user)$`)
	holdsLimit = regexp.MustCompile(`max|limit|thresh`)
	holdsBytes = regexp.MustCompile(`size|bytes|payload|len$|length`)
	holdsCount = regexp.MustCompile(`count|^num|total`)
)

// Names returns the strings, those with the highest score first.
func (c *Constants) Names() []string { return highest(c.NameScores, maxNames, strings.Compare) }

// Limits returns the integers, those with the highest score first.
func (c *Constants) Limits() (limits []Limit) {
	compare := func(a, b Labeled) int {
		return cmp.Or(cmp.Compare(a.Value, b.Value), strings.Compare(a.Label, b.Label))
	}
	for _, k := range highest(c.LimitScores, maxLimits, compare) {
		limits = append(limits, Limit{Label: k.Label, Value: k.Value, Bytes: c.IsBytes[k]})
	}
	return limits
}

// highest returns at most n keys, in the order of their falling scores and then in that of compare.
func highest[K comparable](scores map[K]int, n int, compare func(a, b K) int) []K {
	keys := slices.SortedFunc(maps.Keys(scores), func(a, b K) int {
		return cmp.Or(cmp.Compare(scores[b], scores[a]), compare(a, b))
	})
	return ordered.Head(keys, n)
}

// Collect scores the uses of constants in a type-checked file, without the nodes that leaveOut reports.
// It skips a generated file, whose constants are those of an encoding.
func (c *Constants) Collect(f *ast.File, info *types.Info, leaveOut func(token.Pos) bool) {
	if ast.IsGenerated(f) {
		return
	}
	c.makeMaps()
	s := scorer{c, info}
	ast.Inspect(f, func(n ast.Node) bool {
		if n == nil || leaveOut(n.Pos()) {
			return false
		}
		switch n := n.(type) {
		case *ast.BinaryExpr:
			s.binary(n)
		case *ast.SwitchStmt:
			s.cases(n)
		case *ast.CallExpr:
			s.call(n)
		case *ast.Ident:
			s.mention(n)
		}
		return true
	})
}

// Add adds the scores of other code.
func (c *Constants) Add(other Constants) {
	c.makeMaps()
	for name, score := range other.NameScores {
		c.NameScores[name] += score
	}
	for k, score := range other.LimitScores {
		c.scoreLimit(k, score, other.IsBytes[k])
	}
}

func (c *Constants) makeMaps() {
	if c.NameScores == nil {
		c.NameScores, c.LimitScores, c.IsBytes = map[string]int{}, map[Labeled]int{}, map[Labeled]bool{}
	}
}

func (c *Constants) scoreLimit(k Labeled, score int, bytes bool) {
	c.LimitScores[k] = min(c.LimitScores[k]+score, mostLimitScore)
	c.IsBytes[k] = c.IsBytes[k] || bytes
}

// A scorer scores the uses in one package.
type scorer struct {
	*Constants
	info *types.Info
}

func (s scorer) binary(e *ast.BinaryExpr) {
	if s.info.Types[e].Value != nil {
		return
	}
	switch e.Op {
	case token.ADD:
		s.addName(e.X, scoreConcatenated)
		s.addName(e.Y, scoreConcatenated)
	case token.EQL, token.NEQ:
		s.compared(e.X, e.Y)
	case token.GTR, token.LEQ:
		s.ordered(e.X, e.Y, true)
		s.ordered(e.Y, e.X, false)
	case token.LSS, token.GEQ:
		s.ordered(e.X, e.Y, e.Op == token.GEQ)
		s.ordered(e.Y, e.X, true)
	}
}

// cases scores a switch on a name. One with many cases is a table of keywords, which then score nothing.
func (s scorer) cases(stmt *ast.SwitchStmt) {
	if stmt.Tag == nil || !holdsName.MatchString(s.label(stmt.Tag)) {
		return
	}
	all := gocode.Cases(stmt.Body)
	for _, e := range all {
		s.addName(e, scoreCompared/len(all))
	}
}

func (s scorer) call(call *ast.CallExpr) {
	switch {
	case joinsPath(s.info, call.Fun):
		for _, arg := range call.Args {
			s.addName(arg, scoreJoined)
		}
	case looksInto(s.info, call.Fun) && len(call.Args) >= 2:
		s.compared(call.Args[0], call.Args[1])
	}
}

func joinsPath(info *types.Info, fun ast.Expr) bool {
	fn, ok := info.Uses[gocode.Ident(fun)].(*types.Func)
	return ok && (fn.FullName() == "path.Join" || fn.FullName() == "path/filepath.Join")
}

// compared scores a string that is compared with a name, on either side.
func (s scorer) compared(x, y ast.Expr) {
	if holdsName.MatchString(s.label(x)) {
		s.addName(y, scoreCompared)
	}
	if holdsName.MatchString(s.label(y)) {
		s.addName(x, scoreCompared)
	}
}

// addName adds to the score of an expression, if that is a constant string that could be a name.
func (s scorer) addName(e ast.Expr, score int) {
	e = s.unconverted(e)
	if name := gocode.ConstantString(s.info, e); score != 0 && likeName.MatchString(name) {
		s.NameScores[name] += weighted(e, score)
	}
}

// ordered scores a bound that a value is compared with, if the bound is a constant. An upper bound is one
// that the value must not exceed, as in len(key) > 255, in contrast to len(header) < 8.
func (s scorer) ordered(value, bound ast.Expr, upper bool) {
	bound = s.unconverted(bound)
	tv := s.info.Types[bound]
	if tv.Value == nil {
		return
	}
	own, other := s.label(bound), s.label(value)
	measured := s.measured(value)
	bytes := isText(measured) || measured == nil && holdsBytes.MatchString(other)
	switch {
	case holdsLimit.MatchString(own):
		s.addLimit(tv, own, bytes, weighted(bound, scoreEnforced))
	case upper && (bytes || measured != nil || holdsCount.MatchString(other)):
		s.addLimit(tv, cmp.Or(own, other), bytes, weighted(bound, scoreExceeded))
	}
}

// mention scores any use of a constant that is called a limit. A server often only copies such a constant
// into a setting, and then compares with the setting.
func (s scorer) mention(id *ast.Ident) {
	k, ok := s.info.Uses[id].(*types.Const)
	if !ok {
		return
	}
	if label := strings.ToLower(id.Name); holdsLimit.MatchString(label) {
		s.addLimit(types.TypeAndValue{Type: k.Type(), Value: k.Val()}, label, holdsBytes.MatchString(label), weighted(id, scoreMentioned))
	}
}

// addLimit adds to the score of a constant, if that is a plain integer within the bounds. Durations and
// enums have types of their own, and are left out.
func (s scorer) addLimit(tv types.TypeAndValue, label string, bytes bool, score int) {
	if basic, ok := types.Unalias(tv.Type).(*types.Basic); !ok || basic.Info()&types.IsNumeric == 0 {
		return
	}
	value, exact := constant.Int64Val(constant.ToInt(tv.Value))
	if exact && leastLimit <= value && value <= mostLimit {
		s.scoreLimit(Labeled{label, int(value)}, score, bytes)
	}
}

// weighted returns the score of a use, which is doubled unless the constant is a literal.
func weighted(e ast.Expr, score int) int {
	if gocode.Ident(e) != nil {
		return 2 * score
	}
	return score
}

// label returns in lower case the name that says what an expression holds, or "". It is "name" for
// cfg.Name, len(name), string(name), entry.Name() and strings.ToLower(name).
func (s scorer) label(e ast.Expr) string {
	e = ast.Unparen(e)
	if call, ok := e.(*ast.CallExpr); ok {
		if len(call.Args) == 1 {
			return s.label(call.Args[0])
		}
		e = call.Fun
	}
	return strings.ToLower(gocode.Name(e))
}

// measured returns the type of x if an expression is len(x), and otherwise nil.
func (s scorer) measured(e ast.Expr) types.Type {
	call, ok := s.unconverted(e).(*ast.CallExpr)
	if !ok || s.info.Uses[gocode.Ident(call.Fun)] != types.Universe.Lookup("len") {
		return nil
	}
	return s.info.TypeOf(call.Args[0])
}

// unconverted returns an expression without the parentheses and conversions around it.
func (s scorer) unconverted(e ast.Expr) ast.Expr {
	e = ast.Unparen(e)
	if call, ok := e.(*ast.CallExpr); ok && len(call.Args) == 1 && s.info.Types[call.Fun].IsType() {
		return s.unconverted(call.Args[0])
	}
	return e
}

// isText reports whether a type, which may be nil, is that of a string or of bytes.
func isText(t types.Type) bool {
	if t == nil {
		return false
	}
	t = t.Underlying()
	return types.Identical(t, types.Typ[types.String]) || types.Identical(t, types.NewSlice(types.Typ[types.Byte]))
}
