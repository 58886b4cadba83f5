package nats

import (
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

// FuzzCatalog makes streams and deletes them while servers fail. In the end each server has to have
// those that are left, and no others.
func FuzzCatalog(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		unreliable(c)
		s := newStream(c, nats.StreamConfig{}, "a", "b", "c")
		addServers(c, clustered+"\nhttp: 8222", s.servers...)
		workload.Set{
			Add: func(_, name string) error {
				_, err := s.js.AddStream(&nats.StreamConfig{Name: name, Replicas: len(s.servers)})
				return err
			},
			Remove: func(_, name string) error {
				if err := s.js.DeleteStream(name); !errors.Is(err, nats.ErrStreamNotFound) {
					return err
				}
				return nil
			},
			Read: func(string) ([]string, error) {
				names, err := streamsOn("a") // the others must converge to it
				return slices.DeleteFunc(names, func(name string) bool { return name == s.config.Name }), err
			},
			Eventual: true,
			Options:  workload.Options{Machines: []string{"nats"}, NoReaders: true},
		}.Attach(c)
		workload.Convergence{Read: func(server string) (string, error) {
			names, err := streamsOn(server)
			return strings.Join(names, "\n"), err
		}}.Attach(c)
	})
}

var monitor = http.Client{Timeout: time.Second}

// streamsOn returns the names of the streams that a server has, in order.
func streamsOn(server string) (names []string, err error) {
	answer, err := monitor.Get("http://" + server + ":8222/jsz?streams=true")
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	var info struct {
		Accounts []struct {
			Streams []struct{ Name string } `json:"stream_detail"`
		} `json:"account_details"`
	}
	if err := json.NewDecoder(answer.Body).Decode(&info); err != nil {
		return nil, err
	}
	for _, a := range info.Accounts {
		for _, s := range a.Streams {
			names = append(names, s.Name)
		}
	}
	slices.Sort(names)
	return names, nil
}
