package protocols

import (
	"encoding/json"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// noError is what require.NoError of testify does.
func noError(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

type asserter struct {
	t   testing.TB
	env *nodes.Env[[]byte]
}

func (n *asserter) put(r nodes.Request) {
	data, err := json.Marshal(r.ID)
	noError(n.t, err)
	n.env.Broadcast(data)
}

func (n *asserter) Receive(from int, data []byte) {
	var id uint64
	noError(n.t, json.Unmarshal(data, &id))
	n.env.Decide(id, id)
}

func FuzzAssert(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*asserter, []byte]) {
		usesF := c.Option("asserts", "t", "f") == "f"
		c.Start = func(env *nodes.Env[[]byte]) *asserter {
			if usesF {
				return &asserter{f, env}
			}
			return &asserter{env.T(), env}
		}
		c.Op("put", (*asserter).put)
	})
}
