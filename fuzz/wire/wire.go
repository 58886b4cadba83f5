// Package wire forwards to [github.com/ijongo/ijongo/runtime/fuzz/wire].
//
// Deprecated: Import that package.
package wire

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// The types of package runtime/fuzz/wire.
type (
	Arm         = wire.Arm
	Best        = wire.Best
	Channel     = wire.Channel
	Config      = wire.Config
	Coverage    = wire.Coverage
	Covered     = wire.Covered
	Description = wire.Description
	Fault       = wire.Fault
	Find        = wire.Find
	Layout      = wire.Layout
	Message     = wire.Message
	Mode        = wire.Mode
	Nodes       = wire.Nodes
	Outcome     = wire.Outcome
	Reach       = wire.Reach
	Request     = wire.Request
	Shared      = wire.Shared
	Size        = wire.Size
	Skip        = wire.Skip
	Spent       = wire.Spent
	Stats       = wire.Stats
	Touched     = wire.Touched
	Why         = wire.Why
	Yield       = wire.Yield
)

// The constants of package runtime/fuzz/wire.
const (
	CovFD     = wire.CovFD
	Crash     = wire.Crash
	Describe  = wire.Describe
	EnvConfig = wire.EnvConfig
	Exit      = wire.Exit
	Failed    = wire.Failed
	Hang      = wire.Hang
	InFD      = wire.InFD
	MaxCauses = wire.MaxCauses
	MaxInput  = wire.MaxInput
	Memory    = wire.Memory
	OK        = wire.OK
	OutFD     = wire.OutFD
	Panic     = wire.Panic
	Search    = wire.Search
	Serve     = wire.Serve
	Violated  = wire.Violated
)

// The functions and variables of package runtime/fuzz/wire.
var (
	CreateCoverage = wire.CreateCoverage
	CreateShared   = wire.CreateShared
	Encode         = wire.Encode
	MapCoverage    = wire.MapCoverage
	OpenShared     = wire.OpenShared
)

// These have moved to package ijon.
type (
	KindInfo = ijon.Kind
	Site     = ijon.Annotation
)

// These have moved to package ijon.
const (
	EdgesID   = ijon.EdgesID
	FirstItem = ijon.FirstItem
)
