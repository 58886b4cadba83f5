package rewrite

import (
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/rewrite/module"
)

// The parts of a manifest.
//
// Deprecated: Use the types that these stand for.
type (
	Counter   = cover.Edge
	Group     = covergroup.Info
	GroupItem = covergroup.Item
	Sample    = covergroup.Sample
	Kind      = string
)

// The kinds of counter.
//
// Deprecated: Use the constants of package edge.
const (
	KindFunc    = Kind(edge.Func)
	KindThen    = Kind(edge.Then)
	KindElse    = Kind(edge.Else)
	KindLoop    = Kind(edge.Loop)
	KindCase    = Kind(edge.Case)
	KindDefault = Kind(edge.Default)
	KindAfter   = Kind(edge.After)
	KindLabel   = Kind(edge.Label)
	KindRight   = Kind(edge.Right)
)

// GoEnv returns the environment for a go command in dir.
//
// Deprecated: Use [module.Env].
func GoEnv(dir string) []string { return module.Env(dir) }
