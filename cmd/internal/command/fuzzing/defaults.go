package fuzzing

import (
	"flag"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// New returns the search of ijongo fuzz without flags. The caller adds the package, the seed and the
// number of workers.
func New(source target.Source) Search {
	return Search{
		Source: source,
		Spec:   target.Spec{Info: folder.Info{MemLimit: process.DefaultMemLimit}},
		Config: campaign.Config{Timeout: process.DefaultTimeout, Shrink: campaign.DefaultShrink, Steer: wire.SteerOn},

		Engine: Native, Feedback: strings.Join(Channels, ","),
		Snapshots: true, SnapshotMemory: wire.DefaultSnapshotMemory,
		Given: map[string]bool{},
	}
}

// Experiments returns the settings that serve to measure a search, not to use it: the values of -x.
// Setting one changes s.
func (s *Search) Experiments() *flag.FlagSet {
	x, c := flag.NewFlagSet("x", flag.ContinueOnError), &s.Config
	x.StringVar(&s.Feedback, "feedback", s.Feedback, "let `LIST` guide the search: "+strings.Join(Channels, ", ")+" and "+AllPairs+", or none for random search")
	x.IntVar(&c.Length, "length", c.Length, "give random inputs `N` events (N bytes where the harness declares no schedule) instead of the length that finds most")
	x.BoolVar(&s.Snapshots, "snapshots", s.Snapshots, "replay each prefix instead of restoring its snapshot")
	x.StringVar((*string)(&c.Steer), "steer", string(c.Steer), "search a cluster or nodes in this `MODE`: on, off (random) or check (compare each run with its replay)")
	x.StringVar(&c.Without, "without", c.Without, "leave the arms and rules in `LIST` out of the search of a cluster or of nodes")
	return x
}
