// Package afl forwards to [github.com/ijongo/ijongo/campaign/afl].
//
// Deprecated: Import that package.
package afl

import "github.com/ijongo/ijongo/campaign/afl"

// The types of package campaign/afl.
type (
	Instance = afl.Instance
	Stats    = afl.Stats
	Tally    = afl.Tally
	Tool     = afl.Tool
)

// The constants of package campaign/afl.
const (
	EnvTool = afl.EnvTool
)

// The functions and variables of package campaign/afl.
var (
	Advice      = afl.Advice
	CheckName   = afl.CheckName
	CreateTally = afl.CreateTally
	ErrPartial  = afl.ErrPartial
	Find        = afl.Find
	LastLines   = afl.LastLines
	Plain       = afl.Plain
	ReadStats   = afl.ReadStats
	VersionIn   = afl.VersionIn
)
