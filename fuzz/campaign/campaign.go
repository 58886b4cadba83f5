// Package campaign forwards to [github.com/ijongo/ijongo/campaign].
//
// Deprecated: Import that package.
package campaign

import (
	"context"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// The types of package campaign.
type (
	AFL         = campaign.AFL
	Advice      = campaign.Advice
	Best        = campaign.Best
	Config      = campaign.Config
	Failure     = campaign.Failure
	Find        = campaign.Find
	Folder      = campaign.Folder
	Group       = campaign.Group
	Info        = campaign.Info
	Instances   = campaign.Instances
	Merged      = campaign.Merged
	Minimum     = campaign.Minimum
	Progress    = campaign.Progress
	Result      = campaign.Result
	Runner      = campaign.Runner
	Skipped     = campaign.Skipped
	Start       = campaign.Start
	Status      = campaign.Status
	Sum         = campaign.Sum
	Target      = campaign.Target
	TargetError = campaign.TargetError
	Why         = campaign.Why
	Yield       = campaign.Yield
)

// The constants of package campaign.
const (
	Coarsen         = campaign.Coarsen
	DefaultMemLimit = campaign.DefaultMemLimit
	DefaultTimeout  = campaign.DefaultTimeout
	Delete          = campaign.Delete
	Format          = campaign.Format
	Keep            = campaign.Keep
	ToMax           = campaign.ToMax
)

// The functions and variables of package campaign.
var (
	CheckName    = campaign.CheckName
	Describe     = campaign.Describe
	ErrLocked    = campaign.ErrLocked
	LoadFailures = campaign.LoadFailures
	LoadProgress = campaign.LoadProgress
	Merge        = campaign.Merge
	NewRunner    = campaign.NewRunner
	NoFolder     = campaign.NoFolder
	Open         = campaign.Open
	ReadInfo     = campaign.ReadInfo
	ReadStatus   = campaign.ReadStatus
	Replay       = campaign.Replay
	Run          = campaign.Run
	Seeds        = campaign.Seeds
	Size         = campaign.Size
	Strings      = campaign.Strings
)

// Minimize calls [campaign.Minimize], with every failure counting.
func Minimize(ctx context.Context, r *Runner, f *Failure, d *wire.Description) ([]byte, error) {
	return campaign.Minimize(ctx, r, f, d, nil, func(int) {})
}

// Rate calls [campaign.Repeat] without tracing.
func Rate(ctx context.Context, r *Runner, input []byte, key string, n int) (hits int, first wire.Outcome, err error) {
	all, err := campaign.Repeat(ctx, r, input, key, n, false)
	return all.Hits, all.First, err
}
