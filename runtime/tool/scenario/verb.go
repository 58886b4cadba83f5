//go:build go1.27

package scenario

import (
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Verb is a kind of action.
type Verb int

// The verbs.
const (
	Wait       Verb = iota // nothing happens, but the cluster is seeded again
	Kill                   // the process ends at once; its files stay
	PowerCut               // the machine loses power, and may lose unsynced writes
	Stop                   // SIGTERM, and Kill after the deadline By
	Wipe                   // Kill, and the disk is erased
	Corrupt                // Kill, and a block of a file is overwritten
	Upgrade                // Stop, and the machine starts another version
	Start                  // a machine that is down starts
	Join                   // the machine starts for the first time, For later
	Pause                  // the process does not run
	Delay                  // the goroutine of the trigger is delayed By
	Partition              // packets are lost both ways
	Block                  // packets are lost one way
	Drop                   // some packets are lost one way
	Slow                   // packets are delayed By
	Reset                  // connections are reset
	Skew                   // the wall clock is off By
	FailDisk               // writes and fsync fail with EIO
	FillDisk               // writes and creates fail with ENOSPC
	SlowDisk               // fsync is delayed By
	Heal                   // all faults end, but machines that are down stay so
	Do                     // an operation of the harness is called
	FillBlocks             // FillDisk, but inodes are left: empty files can be created
	View                   // the answers of the quiet cluster are noted, and have to be the same after the later steps
	Jitter                 // each packet has a delay of its own, of at most By
)

// move returns the verb's row in the table of moves.
func (v Verb) move() *fault.Action {
	if v >= firstNodeVerb {
		return &nodeActions[v-firstNodeVerb]
	}
	return &fault.Actions[v]
}

// clusterVerbs returns the verbs of a cluster.
func clusterVerbs() (all []Verb) {
	for v := range fault.Actions {
		all = append(all, Verb(v))
	}
	return all
}

// wordsOf returns some verbs as they are written.
func wordsOf(verbs []Verb) []string {
	return ordered.Map(verbs, Verb.String)
}

// lookUpVerb returns the verb of either engine that a word stands for, and reports whether there is one.
func lookUpVerb(word string) (Verb, bool) {
	for _, verbs := range [][]Verb{nodeVerbs, clusterVerbs()} {
		for _, v := range verbs {
			if m := v.move(); word == m.Verb || word != "" && word == m.Alias {
				return v, true
			}
		}
	}
	return Wait, false
}

// String returns the verb as it is written.
func (v Verb) String() string { return v.move().Verb }

// targetWords are the targets that are one word.
var targetWords = map[string]TargetKind{"it": It, "peers": Peers, "peer": Peer, "all": All}

// stateWords introduce the states that are not annotations.
var stateWords = map[string]StateKind{"func": Func, "syscall": Syscall, "rare": Rare, "aimed": Aimed}

// reserved reports whether a name has to be quoted because the word means something else.
func reserved(word string) bool {
	switch word {
	case "after", "becomes", "by", "file", "for", "from", "in", "on", "to", "whoever", "within", "seed":
		return true
	}
	_, isTarget := targetWords[word]
	_, isState := stateWords[word]
	return isTarget || isState
}
