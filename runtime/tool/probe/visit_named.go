//go:build go1.27

package probe

// A NamedVisit is a [Visit] in the words of a scenario, such as the name "role" and the value "Leader". Unlike an ID,
// a name means the same in each process and each build.
type NamedVisit struct {
	Name  string // of the annotation, or the [Item.Title]; see [Annotation.StateName]
	Value string // a bin, a value or a new record; "" if the annotation has none
	By    uint64 // the instance
	Holds bool   // the instance has the value until its next visit with this name

	// Named is Value with the names of its enums in place of their numbers, if it has any. See [Listener].
	Named string

	// Rank orders the records of max and its like: a better one has a higher rank. It is 0 for other visits.
	Rank uint64
	// Retired says of a record that the condition of [Until] has been true for its instance.
	Retired bool
}

// NamedKinds are the kinds of visit for which a scenario of a cluster can wait.
const NamedKinds = VisitPlace | VisitTrue | VisitValue | VisitRecord | VisitBin | VisitNeverBin | VisitNearMiss | VisitAntecedent

// Named returns the texts of a visit, and false for a bin that is just for information. Call it during the visit.
// A set, inc or state has a value only if some listener has asked for Texts.
func (v Visit) Named() (n NamedVisit, ok bool) {
	switch v.Kind {
	case VisitBin, VisitNeverBin:
		return program.visitOf(uint32(v.Value), v.By)
	case VisitNearMiss:
		a := describe(v.ID)
		return nearVisit(&a, v.Value), true
	case VisitAntecedent:
		a := describe(v.ID)
		return NamedVisit{Name: a.AntecedentName()}, true
	case VisitRecord:
		retired := slots.retired[slots.find(v.ID, v.By)].Load()
		n = NamedVisit{Value: describe(v.ID).Format(v.Value), Holds: true, Rank: v.Value, Retired: retired}
	case VisitValue:
		if n.Holds = wanted.texts && describe(v.ID).Goal != ChangeGoal; n.Holds {
			if wanted.enumNames { // first: another goroutine may run before the next note is read
				n.Named = namedValuesOf(v.Value)
			}
			n.Value = hashedOf(v.Value).plain
		}
	}
	a := describe(v.ID)
	n.Name, n.By = a.StateName(), v.By
	return n, true
}

// State returns the name and the value of a set, inc, state or point as a timeline shows them, or false for any other
// visit. Call it during the visit, while there is a [Trace].
func (v Visit) State() (name, value string, ok bool) {
	switch v.Kind {
	case VisitValue:
		a := describe(v.ID)
		return a.Name, valuesOf(v.Value), a.Goal != ChangeGoal
	case VisitBin, VisitNeverBin:
		n, counts := v.Named()
		return n.Name, n.Value, counts && n.Holds
	}
	return "", "", false
}

// StateName returns the name of the annotation in a [NamedVisit]. The places that a search is
// aimed at have no name of their own, and go by their key.
func (a *Annotation) StateName() string {
	if a.Goal == ChangeGoal {
		return a.Key
	}
	return a.Name
}
