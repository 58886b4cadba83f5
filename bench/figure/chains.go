package figure

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

// chains has the bugs of clusters that need a chain of rare steps, by their subjects.
var chains = map[string]struct {
	goal string // the sidecar with the goal "protocol", whose author has not seen the bugs
	bugs []string
}{
	"raft-operator":  {"hashicorp-raft.ijon", []string{"hashicorp/raft 661", "hashicorp/raft 696", "hashicorp/raft, sole voter"}},
	"raft-snapshots": {"hashicorp-raft.ijon", []string{"hashicorp/raft 697"}},
	"etcd-crowd":     {"etcd.ijon", []string{"etcd 18055", "etcd 22442"}},
	"nats-v2.11.8":   {"nats.ijon", []string{"nats-server 7297"}},
	"seaweedfs-raft": {"seaweedfs-raft.ijon", []string{"seaweedfs-raft-refused-votes"}},
}

// chainSubjects adds the goal to the sidecars of each subject. Those stay, since they have the checks.
func chainSubjects() (list []runner.Subject, err error) {
	for _, s := range Subjects {
		chain, ok := chains[s.Name]
		if !ok {
			continue
		}
		s.Name, s.Set = "chain-"+s.Name, Chains
		s.Build.Name += "-protocol"
		s.Build.Sidecars = slices.Concat(s.Build.Sidecars, frozen("protocol/"+chain.goal))
		s.Bugs = slices.DeleteFunc(slices.Clone(s.Bugs), func(b runner.Bug) bool { return !slices.Contains(chain.bugs, b.Name) })
		list = append(list, s)
	}
	return list, nil
}
