package linearizable_test

import (
	"fmt"
	"math"

	"github.com/ijongo/ijongo/linearizable"
)

// enqueue and dequeue are the model of a queue of letters. Its state is a string, because states are compared with ==.
func enqueue(letter string) func(interface{}) (interface{}, bool) {
	return func(state interface{}) (interface{}, bool) { return state.(string) + letter, true }
}

func dequeue(result string) func(interface{}) (interface{}, bool) {
	return func(state interface{}) (interface{}, bool) {
		queue := state.(string)
		if queue == "" {
			return queue, result == ""
		}
		return queue[1:], result == queue[:1]
	}
}

// A client enqueues a and then b, and dequeues b. That is wrong if the first call has returned. If it
// has timed out, it may take effect later or never.
func Example() {
	history := []linearizable.Operation{
		{Call: 1, Return: 2, Apply: enqueue("a")},
		{Call: 3, Return: 4, Apply: enqueue("b")},
		{Call: 5, Return: 6, Apply: dequeue("b")},
	}
	ok, decided := linearizable.Check("", history, 1000)
	fmt.Printf("returned: linearizable %v, decided %v\n", ok, decided)

	history[0].Return = math.MaxInt64
	ok, decided = linearizable.Check("", history, 1000)
	fmt.Printf("timed out: linearizable %v, decided %v\n", ok, decided)
	// Output:
	// returned: linearizable false, decided true
	// timed out: linearizable true, decided true
}
