//go:build go1.27

package calls_test

import (
	"log"
	"net"
	"net/rpc"
	"sync"
	"testing"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// A Queue is the server under test.
type Queue struct {
	mu     sync.Mutex
	values []string
}

func (q *Queue) Push(value string, _ *int) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.values = append(q.values, value)
	return nil
}

// Drop has a bug: it does not check that count is in range.
func (q *Queue) Drop(count int, _ *int) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.values = q.values[count:]
	return nil
}

func (q *Queue) GetLength(_ int, length *int) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	*length = len(q.values)
	return nil
}

func serve() {
	if err := rpc.Register(new(Queue)); err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", ":7000")
	if err != nil {
		log.Fatal(err)
	}
	rpc.Accept(listener)
}

// A QueueClient is an ordinary client, which knows nothing of ijongo.
type QueueClient struct{ conn *rpc.Client }

func dial(host string) (*QueueClient, error) {
	conn, err := rpc.Dial("tcp", host+":7000")
	if err != nil {
		return nil, err
	}
	return &QueueClient{conn}, nil
}

func (c *QueueClient) Push(value string) error { return c.conn.Call("Queue.Push", value, nil) }
func (c *QueueClient) Drop(count int) error    { return c.conn.Call("Queue.Drop", count, nil) }

func (c *QueueClient) GetLength() (length int, err error) {
	err = c.conn.Call("Queue.GetLength", 0, &length)
	return length, err
}

// fuzzQueue has no operation or check of its own, and finds a call of Drop that crashes the server.
func fuzzQueue(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("server", serve)
		calls.Client{
			Connect:  dial,
			Volatile: []string{"*"}, // the queue is in memory, so a restart may change any answer
		}.Attach(c)
	})
}

// A harness is a fuzz test, which runs only in the simulator. Copy this code to a
// test file, rename fuzzQueue to FuzzQueue, and run
//
//	ijongo fuzz .
func Example() {
	_ = fuzzQueue
}
