//go:build go1.27

package schedule

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// Stored schedules with requests have to mean for ever what they meant, so this file has no -update either.
const goldenCallsFile = "testdata/calls.golden"

// callEvent is the position of the event that makes a request, and callEvents is how many kinds of event there are.
const callEvent, callEvents = 30, 32

// streamOperations have resources that need each other, optional arguments, and names that several share.
func streamOperations() []*operation.Operation {
	stream := operation.Arg{Name: "stream", Values: []string{"s1", "s2", "s3", "s4"}}
	consumer := operation.Arg{Name: "consumer", Values: []string{"c1", "c2"}}
	options := []operation.Arg{
		stream,
		{Name: "replicas", Values: []string{"1", "3", "5"}, Optional: true},
		{Name: "mirror", Values: stream.Values, Optional: true},
		{Name: "sealed", Values: []string{"true"}, Optional: true},
		{Name: "age", Values: []string{"1s", "-1s", "1h"}, Optional: true},
	}
	return []*operation.Operation{
		{Name: "AddStream", Weight: 1, Makes: []string{"Stream"}, Args: options},
		{Name: "UpdateStream", Weight: 0.5, Needs: "Stream", Makes: []string{"Stream"}, Args: options},
		{Name: "Publish", Weight: 4, Needs: "Stream", Args: []operation.Arg{stream, {Name: "size", Values: []string{"0", "10"}, Rare: []string{"4096"}}}},
		{Name: "AddConsumer", Weight: 1, Needs: "Stream", Makes: []string{"Consumer", "Info"}, Args: []operation.Arg{stream, consumer}},
		{Name: "Fetch", Weight: 2, Needs: "Consumer", Args: []operation.Arg{consumer, {Name: "from", Values: stream.Values, Optional: true}}},
		{Name: "Ack", Weight: 1, Needs: "Message"}, // nothing makes that
		{Name: "Hen", Weight: 1, Needs: "Egg", Makes: []string{"Hen"}},
		{Name: "Egg", Weight: 1, Needs: "Hen", Makes: []string{"Egg"}},
		{Name: "Transfer", Weight: 1, Args: []operation.Arg{{Name: "to", Values: []string{"a", "b", "c"}}}},
		{Name: "Compact", Weight: 1, Machines: []string{"a"}},
		{Name: "Get", Weight: 1, Background: true, Args: []operation.Arg{{Name: "key", Values: []string{"k1", "k2", "k3"}}}},
	}
}

// storedCalls returns an input in which two events of three are calls.
func storedCalls(seed, size int) []byte {
	input := noise(seed, size)
	for at := 11; at < size; at += 6 {
		if input[at]%3 == 0 {
			input[at] %= callEvents
		} else {
			input[at] = callEvent
		}
	}
	return input
}

// goldenCalls returns a few schedules in words, and a digest of 40 inputs for each shape and each tail of the operations.
func goldenCalls() []byte {
	var b bytes.Buffer
	all := streamOperations()
	for seed := range 6 {
		c := shapes[2].spec(fault.Kill)
		c.Operations = all
		for _, step := range decode(c, storedCalls(seed, 107)).Scenario().Steps {
			fmt.Fprintln(&b, seed, step)
		}
	}
	for _, s := range []shape{shapes[0], shapes[3], shapes[6]} {
		for first := range all {
			c, h := s.spec(masks[0]), sha256.New()
			c.Operations, c.LongestOutage = all[first:], scope.DefaultOutage
			for seed := 0; seed < 4*len(inputSizes); seed++ {
				h.Write(asVersion1(decode(c, storedCalls(seed, inputSizes[seed%len(inputSizes)])).Scenario()))
			}
			fmt.Fprintf(&b, "%v from %s %x\n", s, all[first].Name, h.Sum(nil)[:8])
		}
	}
	return b.Bytes()
}

func TestGoldenCalls(t *testing.T) {
	compareWithFile(t, goldenCalls(), goldenCallsFile)
}
