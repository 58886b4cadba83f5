//go:build go1.27

package probe

// MaxMutants bounds the mutants of a program.
const MaxMutants = 1 << 16

// A build with mutants has two further annotations, which are covers with the goal MutantGoal. They only
// observe, unless a search has that goal.
const (
	MutantGoal  = "mutant"
	MutantState = "mutantDiffers" // the mutant that is on does something else than the original
	MutantPlace = "mutantAgrees"  // its code runs, and does the same as the original
)

// Mutants is the switch of a program's mutants, and what a run has done with them. The processes of a
// run share it.
type Mutants struct {
	// On is 1 + the number of the mutant that is on, or 0. If it is negative, the mutant with the opposite
	// number visits its states and changes nothing, so that a scenario can wait for them all the same.
	On int

	Step uint16 // of the scenario, whose cue is awaited
	uses [MaxMutants]MutantUse
}

// A MutantUse says how far a run has reached a mutant.
type MutantUse struct {
	Visited bool   // its code has run
	Differs bool   // and the mutant has made a difference there, or would have
	Step    uint16 // Mutants.Step when the better of these first happened
}

// Uses returns those of the program's mutants, by number.
func (m *Mutants) Uses() []MutantUse { return m.uses[:injected.Mutants] }

// Reset prepares for another run with the same mutant.
func (m *Mutants) Reset() {
	clear(m.Uses())
	m.Step = 0
}

// mutants is nil until a run begins, so no mutant is on while packages are initialized.
var mutants *Mutants

// Mutate makes this process follow a switch.
func (Run) Mutate(m *Mutants) { mutants = m }

// Mutant reports whether the code is to do what a mutant does in place of the original. Differs says that
// the two would not do the same this time. Generated code alone calls it.
//
//go:norace
func Mutant(number int, differs bool) bool {
	m := mutants
	if m == nil {
		return false
	}
	if use := &m.uses[number]; !use.Visited || differs && !use.Differs {
		*use = MutantUse{true, differs, m.Step}
	}
	switch {
	case m.On != 1+number && -m.On != 1+number:
		return false
	case differs:
		Cover(injected.MutantID)
	default:
		Cover(injected.MutantID + 1)
	}
	return differs && m.On > 0
}
