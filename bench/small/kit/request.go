package kit

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"time"
)

const (
	clientPort = ":7000"
	peerPort   = ":7001"

	maxDatagram = 1 << 16

	// askTimeout outlasts proposeTimeout, so that a client learns why its request has failed.
	askTimeout = proposeTimeout + 200*time.Millisecond
)

// Errors that most servers have.
var (
	ErrExists   = errors.New("it exists already")
	ErrNotFound = errors.New("not found")
)

// Args are the arguments of a request, by name.
type Args map[string]string

// A Request is one call of a method. It is also the content of a log entry.
type Request struct {
	Method string
	Args   Args   `json:",omitempty"`
	ID     uint64 `json:",omitempty"` // tells a duplicated datagram from a second call
	Origin string `json:",omitempty"` // in Apply, the machine that has proposed the request
	Index  int    `json:"-"`          // in Apply, its position in the log
}

// Name returns the argument "name", which names the object of most methods.
func (r Request) Name() string { return r.Args["name"] }

// Has reports whether the request has an optional argument.
func (r Request) Has(arg string) bool { return r.Args[arg] != "" }

// Int returns a numeric argument, or 0 if the request has none.
func (r Request) Int(arg string) int {
	if !r.Has(arg) {
		return 0
	}
	n, err := strconv.Atoi(r.Args[arg])
	Must(err)
	return n
}

// A reply is the answer to a request.
type reply struct {
	Text  string `json:",omitempty"`
	Error string `json:",omitempty"`
}

// Ask calls a method on a machine, once. After an error the method may or may not have run.
func Ask(machine, method string, args Args) (string, error) {
	conn, err := net.Dial("udp", machine+clientPort)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	Must(conn.SetDeadline(time.Now().Add(askTimeout)))
	if _, err := conn.Write(encode(Request{Method: method, Args: args, ID: rand.Uint64()})); err != nil {
		return "", fmt.Errorf("%s cannot be reached", machine)
	}
	buf := make([]byte, maxReply)
	n, err := conn.Read(buf)
	if err != nil {
		return "", fmt.Errorf("%s does not answer", machine)
	}
	var r reply
	Must(json.Unmarshal(buf[:n], &r))
	if r.Error != "" {
		return "", errors.New(r.Error)
	}
	return r.Text, nil
}

// maxReply is the size of the longest reply, which is that of inspect. A larger buffer for each
// call would be much of a run's cost.
const maxReply = 8 << 10

// serveClients answers each request in a goroutine of its own. It does not return.
func serveClients(handle func(Request) (string, error)) {
	conn, err := net.ListenPacket("udp", clientPort)
	Must(err)
	seen := map[uint64]bool{}
	buf := make([]byte, maxReply)
	for {
		n, client, err := conn.ReadFrom(buf)
		Must(err)
		var r Request
		Must(json.Unmarshal(buf[:n], &r))
		if seen[r.ID] {
			continue
		}
		seen[r.ID] = true
		go func() {
			text, err := handle(r)
			answer := reply{Text: text}
			if err != nil {
				answer = reply{Error: err.Error()}
			}
			conn.WriteTo(encode(answer), client) // if this fails, the client times out
		}()
	}
}

// encode returns the JSON of a value, which must have one.
func encode(v any) []byte {
	text, err := json.Marshal(v)
	Must(err)
	return text
}

// Must panics if err is not nil. The harness injects no disk errors, so servers use it for their files.
func Must(err error) {
	if err != nil {
		panic(err)
	}
}
