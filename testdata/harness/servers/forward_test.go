package servers

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func get(machine string) (string, error) {
	resp, err := client.Get("http://" + machine + "/")
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	return string(text), err
}

func serveHTTP(handler http.HandlerFunc) {
	l, err := net.Listen("tcp", ":80")
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	log.Fatal(http.Serve(l, handler))
}

// forward has the bug: if the store fails, nobody answers the caller, who waits for ever.
func forward(w http.ResponseWriter, _ *http.Request) {
	answer := make(chan string)
	go func() {
		if id, err := get("store"); err == nil {
			answer <- id
		}
	}()
	io.WriteString(w, <-answer)
}

func FuzzForward(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("store", func() {
			var id atomic.Int64
			serveHTTP(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, id.Add(1)) })
		})
		c.Machine("app", func() { serveHTTP(forward) })
		c.Ready("listening")
		c.Faults = cluster.Cut
		workload.UniqueIDs{Next: get, Options: workload.Options{Machines: []string{"app"}, Pause: 200 * time.Millisecond}}.Attach(c)
	})
}
