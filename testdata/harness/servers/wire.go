package servers

import (
	"encoding/json"
	"errors"
	"log"
	"net"
	"time"
)

// A request has the arguments of all methods.
type request struct {
	Op, Key, Value string
	N              int
}

type reply struct {
	Err  string
	Body json.RawMessage
}

// listen answers one request on each connection.
func listen(answer func(request) (any, error)) {
	l, err := net.Listen("tcp", ":7000")
	if err != nil {
		log.Fatal(err)
	}
	for {
		conn, err := l.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go func() {
			defer conn.Close()
			var in request
			var out reply
			if json.NewDecoder(conn).Decode(&in) != nil {
				return
			}
			body, err := answer(in)
			if out.Body, _ = json.Marshal(body); err != nil {
				out.Err = err.Error()
			}
			json.NewEncoder(conn).Encode(out)
		}()
	}
}

// ask sends a request to a machine.
func ask[T any](machine string, in request) (result T, err error) {
	conn, err := net.DialTimeout("tcp", machine+":7000", time.Second)
	if err != nil {
		return result, err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	var out reply
	if err := errors.Join(json.NewEncoder(conn).Encode(in), json.NewDecoder(conn).Decode(&out)); err != nil {
		return result, err
	}
	if out.Err != "" {
		return result, errors.New(out.Err)
	}
	return result, json.Unmarshal(out.Body, &result)
}
