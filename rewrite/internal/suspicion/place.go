package suspicion

import (
	"go/types"

	"github.com/ijongo/ijongo/rewrite/internal/expr"
	ijon "github.com/ijongo/ijongo/runtime"
)

// A Place is what a stage names.
type Place struct {
	ID      ijon.ID
	Name    string
	Values  []expr.Value
	Package *types.Package // nil for an event of the world
}

// WorldPackage qualifies an event of the world, as in world.start.
const WorldPackage = "world"

var requestValues = []expr.Value{{Text: "the operation", Kind: expr.String}, {Text: "the number", Kind: expr.Int, Number: types.Int64}}

// World has the events of the world.
var World = []Place{
	{ID: ijon.PlaceStart, Name: "start"},
	{ID: ijon.PlaceCrash, Name: "crash"},
	{ID: ijon.PlacePowerCut, Name: "powercut"},
	{ID: ijon.PlacePartition, Name: "partition"},
	{ID: ijon.PlaceHeal, Name: "heal"},
	{ID: ijon.PlaceRequest, Name: "request", Values: requestValues},
	{ID: ijon.PlaceAnswer, Name: "answer", Values: requestValues},
}
