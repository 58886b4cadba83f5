// Package pebble tests the writes, ingestions and checkpoints of pebble in one server.
package pebble

import (
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzPebble(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		options := "[Options]\nformat_major_version=" + c.Choose("format", "24", "16")
		if c.ChooseBool("failover") {
			options += "\n[WAL Failover]\nsecondary_dir=secondary\nprimary_dir_probe_interval=100ms\nhealthy_interval=300ms" +
				"\nunhealthy_sampling_interval=10ms\nunhealthy_operation_latency_threshold=10ms"
		}
		if c.ChooseBool("separation") {
			options += "\n[Value Separation]\nenabled=true\nminimum_size=1\nmax_blob_reference_depth=3\ntarget_garbage_ratio=0.1"
		}
		c.Program("a", "github.com/ijongo/ijongo/examples/pebble/server", "-options", options)
		c.Ready("listening on")
		c.Faults, c.Startup = cluster.DefaultFaults&^cluster.Cut, 100*time.Millisecond
		for _, op := range []string{"flush", "compact", "ratchet"} {
			c.Move(op, func(call cluster.Call) error { return do(call.Machine, op, "") })
		}
		// A run mixes the first operation with those others that its settings allow.
		mix := func(first string, others ...string) func() string {
			ops := []string{first}
			for _, op := range others {
				if c.ChooseBool(op) {
					ops = append(ops, op)
				}
			}
			return func() string { return ops[rand.N(len(ops))] }
		}
		add, remove, read := mix("set", "merge", "large", "ingest"), mix("delete", "deleterange", "excise"), mix("scan", "checkpoint")
		workload.Set{
			Add:    func(machine, value string) error { return do(machine, add(), value) },
			Remove: func(machine, value string) error { return do(machine, remove(), value) },
			Read: func(machine string) ([]string, error) {
				values, err := ask(machine, read(), "")
				return strings.Fields(values), err
			},
			Options: workload.Options{Writers: 3, Readers: 1, Pause: 50 * time.Millisecond},
		}.Attach(c)
	})
}

var client = http.Client{Timeout: 2 * time.Second}

func do(machine string, path ...string) error {
	_, err := ask(machine, path...)
	return err
}

func ask(machine string, path ...string) (string, error) {
	resp, err := client.Post("http://"+machine+":8080/"+strings.Join(path, "/"), "", nil)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		return "", errors.Join(err, errors.New(string(body)))
	}
	return string(body), nil
}
