package server

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"net"
	"time"
)

// A Request has the arguments of all operations.
type Request struct {
	Op, Key, Value string
	Count          int
}

type reply struct {
	Err     string
	Entries []Entry
}

// Ask sends a request to a machine, on a connection of its own.
func Ask(c Config, machine string, r Request) ([]Entry, error) {
	entries, err := ask(c, machine, r)
	for i := 0; c.Has("base64-values") && r.Op != "copy" && i < len(entries); i++ {
		entries[i].Value = base64.StdEncoding.EncodeToString([]byte(entries[i].Value))
	}
	if err != nil && c.Has("client-sleeps") {
		time.Sleep(50 * time.Millisecond)
	}
	if err != nil && c.Has("flat-errors") {
		err = errors.New("failed: " + err.Error())
	}
	return entries, err
}

func ask(c Config, machine string, r Request) ([]Entry, error) {
	conn, err := net.DialTimeout("tcp", machine+":7000", time.Second)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	in, out := json.NewDecoder(conn), new(reply)
	if c.Has("greeting") {
		err = in.Decode(out)
	}
	if r.Op == "log" {
		return nil, errors.Join(err, json.NewEncoder(conn).Encode(r))
	}
	if err == nil {
		err = errors.Join(json.NewEncoder(conn).Encode(r), in.Decode(out))
	}
	if err == nil && out.Err != "" {
		err = errors.New(out.Err)
	}
	return out.Entries, err
}

// Stream opens a stream on machine a, and keeps it.
func Stream() (net.Conn, error) {
	conn, err := net.DialTimeout("tcp", "a:7000", time.Second)
	if err == nil {
		err = json.NewEncoder(conn).Encode(Request{Op: "stream"})
	}
	return conn, err
}
