//go:build go1.27

package nodes

import "errors"

// A node without goroutines stores each value in one file, and its position in another.
var indexFamily = family{
	name:     "index",
	survives: everyFault,
	describe: harnessOf(func(c *Cluster[*indexNode, int], v variant) {
		c.Start = v.startIndex
		c.Op("write", (*indexNode).write)
		c.Always("the index is whole", func(up []*indexNode) error {
			for _, n := range up {
				if n.writing {
					return errHalfWritten
				}
			}
			return nil
		})
		c.Answers("write")
	}),
	bugs: []bug{
		{name: indexesUnsyncedData, check: "all nodes agree"},
		{name: ignoresCallbackError, check: "all nodes agree"},
	},
}

const indexesUnsyncedData bugName = "indexes unsynced data"

var errHalfWritten = errors.New("a check sees a node in the middle of a write")

type indexNode struct {
	variant
	env     *Env[int]
	data    *File[uint64]
	index   *File[int]
	values  int
	writing bool
}

func (v variant) startIndex(env *Env[int]) *indexNode {
	n := &indexNode{variant: v, env: env, data: Open[uint64](env, "data"), index: Open[int](env, "index")}
	values := n.data.Records()
	n.values = len(values)
	for _, at := range n.index.Records() {
		env.Agree("the index points to data", 0, at < len(values))
	}
	env.Agree("the index points to data", 0, true)
	return n
}

func (*indexNode) Receive(int, int) {}

func (n *indexNode) write(r Request) {
	n.writing = true
	defer func() { n.writing = false }()
	switch err := n.env.MayFail("store"); {
	case err == nil:
		n.data.Append(r.ID)
	case n.bug != ignoresCallbackError:
		n.env.Reject(r.ID)
		return
	}
	if n.bug != indexesUnsyncedData {
		n.data.Sync()
	}
	n.index.Append(n.values)
	n.values++
	n.data.Sync()
	n.index.Sync()
	n.env.Answer(r.ID, 0)
}
