//go:build go1.27

package probe

// A Visit says that the program has passed an annotation, or has hit a bin of a group. It has numbers, because texts
// would cost more than most events of a run. [Visit.Named] returns the texts.
type Visit struct {
	Kind  VisitKind
	ID    ID     // the annotation; for a bin, [FirstItem] plus the index of its item
	By    uint64 // the key of the clause by, or the instance of a group; 0 if there is none
	Value uint64 // see VisitKind
}

// A VisitKind says what a visit reports, and what its Value is. The kinds are bits, so that they form sets.
type VisitKind uint16

// The kinds of visit.
const (
	VisitPlace      VisitKind = 1 << iota // a cover, failpoint or fulfill, a true sometimes or maybe, or a buggify that fires
	VisitValue                            // a set, inc or state; Value is the hash of its tuple
	VisitRecord                           // a max or its like has improved; Value is the rank, and higher is better
	VisitBin                              // a bin of a group; Value is its number in the program
	VisitNeverBin                         // likewise, for a bin of a point or cross whose hit violates a check
	VisitTrue                             // an always that is true
	VisitAgreement                        // an agree that holds; Value is the hash of its tuple
	VisitNearMiss                         // a property is closer than ever to changing; Value is the rank
	VisitAntecedent                       // an eventually has opened an obligation
	VisitModifier                         // an action, ctx or xor; Value is the hash of its tuple
)

// wants reports whether anybody listens to one of the kinds.
func wants(kinds VisitKind) bool { return wanted.kinds&kinds != 0 }

// visit reports a visit. The compiler inlines it, so that an annotation to which nobody listens makes no call.
func visit(kind VisitKind, id ID, by, value uint64) {
	if wanted.kinds&kind != 0 {
		emit(Visit{kind, id, by, value})
	}
}

// emit passes the visit to the listeners that want it.
func emit(v Visit) {
	if inStringMethod.Load() {
		return
	}
	for _, l := range wanted.visitors.all() {
		if l.Kinds&v.Kind != 0 {
			l.Visit(v)
		}
	}
}
