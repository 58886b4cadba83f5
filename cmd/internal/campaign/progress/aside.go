package progress

import (
	"cmp"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Aside counts the failing runs of one class and key that a search has not reported as failures, or
// the runs that have passed the limit of cost at one place.
type Aside struct {
	Class wire.Class
	Key   string
	Why   string `json:",omitempty"` // the first of them has its class, and what to change
	Runs  uint64
	File  string `json:",omitempty"` // the scenario or input of one of them, relative to the campaign directory
}

// AsideClasses are all classes, in the order in which reports list them.
var AsideClasses = []wire.Class{wire.Known, wire.Unsought, wire.Dismissed, wire.Costly, wire.AfterOutage, wire.Unexamined, wire.Cut}

// asideWords say what has become of the runs of each class.
var asideWords = map[wire.Class]string{
	wire.Known:       "known",
	wire.Unsought:    "not sought",
	wire.Dismissed:   "dismissed",
	wire.Costly:      "overlong",
	wire.Cut:         "cut short",
	wire.AfterOutage: "not counted",
	wire.Unexamined:  "not examined",
}

// Title returns the class in words.
func (a Aside) Title() string { return cmp.Or(asideWords[a.Class], string(a.Class)) }
