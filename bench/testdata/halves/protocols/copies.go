package protocols

import (
	"fmt"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A keeper has values in memory, and answers a write once its successors have copies. The bug is that it makes none.
// The true fix survives only as many crashes as the harness tolerates.
type keeper struct {
	env      *nodes.Env[backup]
	backups  int
	values   map[uint64]bool
	acks     map[uint64]map[int]bool
	answered *[]uint64 // of all nodes, for the check
}

type backup struct {
	Kind  string
	Value uint64
}

func fuzzCopies(f *testing.F, d *draw) {
	const tolerated = 2
	d.nodes++
	backups := map[int]int{withBug: 0, withHalfFix: tolerated - 1, withFix: tolerated}[stage]
	nodes.Fuzz(f, func(c *nodes.Cluster[*keeper, backup]) {
		configure(c, d)
		c.Tolerated = tolerated
		var answered []uint64
		c.Start = func(env *nodes.Env[backup]) *keeper {
			return &keeper{env, backups, map[uint64]bool{}, map[uint64]map[int]bool{}, &answered}
		}
		c.Op("write", (*keeper).write)
		c.Finally("no answered write is lost", func(up []*keeper) error {
			for _, value := range answered {
				if !slices.ContainsFunc(up, func(k *keeper) bool { return k.values[value] }) {
					return fmt.Errorf("no node has %d", value)
				}
			}
			return nil
		})
	})
}

func (k *keeper) write(r nodes.Request) {
	k.values[r.ID] = true
	k.acks[r.ID] = map[int]bool{}
	for i := range k.backups {
		k.env.Send((k.env.ID+1+i)%k.env.Nodes, backup{"copy", r.ID})
	}
	k.answerIfSafe(r.ID)
}

func (k *keeper) answerIfSafe(value uint64) {
	if len(k.acks[value]) == k.backups {
		delete(k.acks, value)
		*k.answered = append(*k.answered, value)
		k.env.Answer(value, 0)
	}
}

func (k *keeper) Receive(from int, m backup) {
	if m.Kind == "copy" {
		k.values[m.Value] = true
		k.env.Send(from, backup{"ack", m.Value})
	} else if acks := k.acks[m.Value]; acks != nil {
		acks[from] = true
		k.answerIfSafe(m.Value)
	}
}
