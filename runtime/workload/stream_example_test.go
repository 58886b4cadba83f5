//go:build go1.27

package workload_test

import "github.com/ijongo/ijongo/runtime/workload"

// This log acknowledges two messages, and serves only the second.
func ExampleStream() {
	var log []workload.Message
	workload.Stream{
		Publish: func(machine string, partition int, value string) (int64, error) {
			offset := int64(len(log))
			log = append(log, workload.Message{Offset: offset, Value: value})
			return offset, nil
		},
		Poll: func(machine string, partition int, from int64) ([]workload.Message, error) {
			if from == 0 {
				from = 1
			}
			return log[from:], nil
		},
		Delivery: workload.ExactlyOnce,
		Options:  workload.Options{NoReaders: true},
	}.Attach(new(cluster))
	// Output:
	// #1 publish v1 at a: offset 0 (0.000s to 0.000s)
	// #2 publish v2 at a: offset 1 (0.000s to 0.000s)
	// FAIL: no message is skipped: #3 goes on to offset 1 without v1 at offset 0
	// #1 publish v1 at a: offset 0 (0.000s to 0.000s)
	// #3 poll from offset 0 at a: running (since 0.000s)
	// #3 poll from offset 0 at a: 1 message up to offset 1 (0.000s to 0.000s)
	// #4 poll from offset 2 at a: no message (0.000s to 0.000s)
}
