package harness

import (
	"os"
	"strconv"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// orders is where the simulation notes the interleavings of a process (cluster.Cluster.Orders): for the
// hash of each when it came first, in µs, and in the lowest byte its kind.
type orders struct {
	first abi.Orders
	id    ijon.ID // of the annotation for kind 1; the others follow
}

// maxOrders of a kind guide a search. With more they would hide the values of other annotations.
const maxOrders = 1 << 13

// DeclareOrders declares an annotation for each kind, and returns what machines need in their environment.
func DeclareOrders() string {
	id := ijon.DeclareSet("order at a lock", maxOrders)
	ijon.DeclareSet("order at a channel", maxOrders)
	ijon.DeclareSet("order at an atomic variable", maxOrders)
	ijon.DeclareSet("order of messages", maxOrders)
	return abi.EnvOrders + "=" + strconv.Itoa(int(id))
}

// watchOrders begins to note them. It returns nil if the harness does not ask for that.
func watchOrders() (*orders, error) {
	text, asked := os.LookupEnv(abi.EnvOrders)
	if !asked {
		return nil, nil
	}
	id, err := strconv.Atoi(text)
	if err != nil {
		return nil, err
	}
	o := &orders{id: ijon.ID(id)}
	return o, noteOrders(&o.first)
}

// appendTo appends the orders as values of their annotations.
func (o *orders) appendTo(values []ijon.Touch) []ijon.Touch {
	if o == nil {
		return values
	}
	for hash, first := range &o.first {
		if kind := ijon.ID(uint8(first)); kind != 0 {
			values = append(values, ijon.Touch{ID: o.id + kind - 1, Event: uint32(first >> 8), Element: uint64(hash), Value: 1})
		}
	}
	return values
}
