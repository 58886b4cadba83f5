//go:build go1.26

package wire

// A Trait is something that a run has, and another may lack.
type Trait struct {
	Kind  TraitKind
	Name  string
	Value string `json:",omitempty"` // of a setting
}

// A TraitKind says what a Trait is.
type TraitKind string

// The kinds of trait.
const (
	TraitSetting   TraitKind = "setting"
	TraitOperation TraitKind = "operation" // the run has called it
	TraitFault     TraitKind = "fault"     // the run has injected one with this verb
)
