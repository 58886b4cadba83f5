// Package orders is an HTTP service that records orders in Redis, S3 or Kafka. Its harnesses run a Go
// implementation of each dependency on a simulated machine, as docs/guides/dependencies.md explains.
package orders

import (
	"fmt"
	"log"
	"net"
	"net/http"
	"strings"
	"time"
)

// timeout limits each request to Redis or S3.
const timeout = 500 * time.Millisecond

// A Store keeps the IDs of orders. Once Add has succeeded, the order must be stored exactly once.
type Store interface {
	Add(order string) error
	List() ([]string, error)
}

// Serve answers POST /orders/ID and GET /orders.
func Serve(addr string, store Store) error {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /orders/{id}", func(w http.ResponseWriter, r *http.Request) {
		if err := store.Add(r.PathValue("id")); err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
		}
	})
	mux.HandleFunc("GET /orders", func(w http.ResponseWriter, _ *http.Request) {
		orders, err := store.List()
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		fmt.Fprintln(w, strings.Join(orders, " "))
	})
	return listenAndServe(addr, mux)
}

// listenAndServe is like http.ListenAndServe, but logs when clients can connect.
func listenAndServe(addr string, handler http.Handler) error {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	log.Print("listening")
	return http.Serve(listener, handler)
}

// retry calls do until it succeeds, at most five times.
func retry(do func() error) error {
	for attempt := 1; ; attempt++ {
		if err := do(); err == nil || attempt == 5 {
			return err
		}
		time.Sleep(200 * time.Millisecond)
	}
}
