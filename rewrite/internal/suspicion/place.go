package suspicion

import (
	"go/types"

	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Place is what a stage names.
type Place struct {
	ID      probe.ID
	Name    string
	Values  []expr.Value
	Package *types.Package // nil for an event of the world
}

// WorldPackage qualifies an event of the world, as in world.start.
const WorldPackage = "world"

var requestValues = []expr.Value{{Text: "the operation", Kind: expr.String}, {Text: "the number", Kind: expr.Int, Number: types.Int64}}

// World has the events of the world.
var World = []Place{
	{ID: probe.PlaceStart, Name: "start"},
	{ID: probe.PlaceCrash, Name: "crash"},
	{ID: probe.PlacePowerCut, Name: "powercut"},
	{ID: probe.PlacePartition, Name: "partition"},
	{ID: probe.PlaceHeal, Name: "heal"},
	{ID: probe.PlaceRequest, Name: "request", Values: requestValues},
	{ID: probe.PlaceAnswer, Name: "answer", Values: requestValues},
}
