package servers

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

var client = &http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}

func post(machine, path, body string) (string, error) {
	resp, err := client.Post("http://"+machine+":80"+path, "", strings.NewReader(body))
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	return string(text), err
}

// replica keeps the largest number that it has heard of, and sends it to its peer after each write.
// The bug: a replica that restarts is told nothing, and stays at 0 until the next write.
func replica(peer string) {
	var mu sync.Mutex
	highest := 0
	raise := func(r *http.Request) int {
		text, _ := io.ReadAll(r.Body)
		n, _ := strconv.Atoi(string(text))
		mu.Lock()
		defer mu.Unlock()
		highest = max(highest, n)
		return highest
	}
	http.HandleFunc("/merge", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, raise(r)) })
	http.HandleFunc("/write", func(w http.ResponseWriter, r *http.Request) {
		post(peer, "/merge", fmt.Sprint(raise(r)))
	})
	l, err := net.Listen("tcp", ":80")
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	log.Fatal(http.Serve(l, nil))
}

func write(machine, value string) error {
	_, err := post(machine, "/write", strings.TrimPrefix(value, "v"))
	return err
}

func read(machine string) (string, error) { return post(machine, "/merge", "0") }

func replicas(c *cluster.Cluster) {
	c.Machine("a", func() { replica("b") })
	c.Machine("b", func() { replica("a") })
	c.Ready("listening")
	c.Faults = cluster.Kill
}

func FuzzReplicas(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		replicas(c)
		workload.Convergence{Write: write, Read: read, Options: workload.Options{Pause: 400 * time.Millisecond}}.Attach(c)
	})
}
