package covergroup

import (
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

const (
	maxBins      = 1 << 16 // of one item
	maxTotalBins = 1 << 20 // of a program: the runtime has that many counters
)

// A Group is a covergroup of a package: points that are sampled together at
// one or more places, and what is made of them. A type with watched points
// that name no group has one for itself, which is sampled after each write.
type Group struct {
	Spec probe.GroupSpec

	pkg     *expr.Package
	name    string
	d       *annot.Directive // the first that declares it; nil for that of a type
	typ     string           // of the type's own group; empty for others
	stated  []token.Position // of the directives that declare it
	places  []*Place
	members []*member // by position

	number  int
	ordinal int // among the groups of its package, for the names of added functions
	points  []*point
	object  bool // whether instances are objects
}

// A member is a point, cross, trans or seq of a group.
type member struct {
	*annot.Directive
	field *Field // that it stands on, or nil
}

func key(p *expr.Package, name string) string { return p.PkgPath + ":" + name }

// When says when a group is sampled.
type When string

// The moments of a sample.
const (
	Entry When = "entry" // of a function
	Exit  When = "exit"  // of a function: deferred, so that named results are seen
	Line  When = "line"  // where a directive stands
	Write When = "write" // to a watched field
)

// A Place is one at which a group is sampled.
type Place struct {
	expr.Spot
	When  When
	Owner string            // of a Write: what the struct is called
	Put   func(stmt string) // inserts the statement

	from   token.Position // of the directive
	field  *Field         // of a Write
	points []string       // the texts that give the bins
	events []string       // the texts of the conditions
	by     string         // the text of the instance key
	guard  expr.Guard     // of the sample as a whole
}

// A Field is what the directive of a member stands on: a field of a struct, or
// several that are declared together.
type Field struct {
	Type  string // the struct
	Names []string
	Has   func(name string) bool // reports whether the struct has a field of that name
	Write *Place                 // where the type's own group is sampled for it
}

// same reports whether both are the entry, or the exit, of one function.
func (at *Place) same(other *Place) bool {
	return at.When == other.When && at.Pos == other.Pos && (at.When == Entry || at.When == Exit)
}

// A point is a coverpoint of a group. What it is of is checked at every place
// where the group is sampled, and its bins are made at the first.
type point struct {
	*member
	item    probe.ItemSpec
	name    string
	index   int
	field   string     // the watched field that it is about, if it has no expression
	typ     types.Type // nil before the first place
	domain  domain
	bins    []*bin     // that exist, in the order of the spec
	conds   []*bin     // of named conditions: also those that are ignored
	ignored []interval // values that are taken out
	leftOut string     // sentinel of an enumeration that has no bin
}

// wanted are the bins of the point that may be hit.
func (p *point) wanted() []*bin {
	return ordered.Filter(p.bins, func(b *bin) bool { return b.kind == probe.Wanted })
}

// named finds a bin of the point, or nil.
func (p *point) named(name string) *bin {
	for _, b := range p.bins {
		if b.name == name {
			return b
		}
	}
	return nil
}

func binNames(bins []*bin) (names []string) {
	for _, b := range bins {
		names = append(names, b.name)
	}
	return names
}

// otherwise is what a sample says of a value that is in no bin.
func (p *point) otherwise() int {
	for _, b := range p.bins {
		if b.other {
			return b.index
		}
	}
	return probe.Outside
}

// A bin is one class of the values of a point: an interval, a condition, or
// all that is in no other.
type bin struct {
	name  string
	pos   token.Position
	kind  string // probe.Wanted, probe.Never, or probe.Ignore: such a one does not exist
	in    interval
	cond  *annot.Expr // nil when it is an interval
	made  bool        // by a form that makes many, so that it may be empty
	other bool
	index int // in the spec
}

// result is what a sample says of a value in the bin.
func (b *bin) result() int {
	if b.kind == probe.Ignore {
		return probe.NotSampled
	}
	return b.index
}
