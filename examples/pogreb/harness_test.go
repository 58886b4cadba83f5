// Package pogreb tests the durability of pogreb in one server.
package pogreb

import (
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
)

func FuzzPogreb(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		compact := c.Choose("compact", "0s", "300ms")
		c.Program("a", "github.com/ijongo/ijongo/examples/pogreb/server", "-fs", c.Choose("fs", "mmap", "os"),
			"-segment", c.Choose("segment", "0", "2048"), "-compact", compact)
		c.Ready("listening on")
		c.Forbid("panic serving")
		// pogreb promises nothing about a disk that fails.
		c.Faults, c.Startup = cluster.DefaultFaults&^(cluster.Cut|cluster.Disk), 100*time.Millisecond
		if compact != "0s" {
			c.Move("compact", func(call cluster.Call) error { return do(call.Machine, "compact") })
		}
		padding := strings.Repeat("x", c.ChooseInt("padding", 1, 1200)) // only a write of several sectors can be torn
		workload.Register{
			Read: func(machine, key string) (string, error) {
				value, err := ask(machine, "get", key)
				return strings.TrimSuffix(value, padding), err
			},
			Write:   func(machine, key, value string) error { return do(machine, "put", key, value+padding) },
			Keys:    c.ChooseInt("keys", 3, 150), // a bucket of the index has 31
			Options: workload.Options{Readers: 1},
		}.Attach(c)
		workload.Set{
			Add:    func(machine, value string) error { return do(machine, "put", value, padding) },
			Remove: func(machine, value string) error { return do(machine, "delete", value) },
			Read: func(machine string) ([]string, error) {
				answer, err := ask(machine, "keys")
				keys := slices.Sorted(strings.FieldsSeq(answer))
				for i := 1; i < len(keys); i++ {
					if keys[i] == keys[i-1] {
						c.Violated("keys are unique", "the iterator returns %s twice", keys[i])
					}
				}
				return slices.DeleteFunc(keys, func(key string) bool { return strings.HasPrefix(key, "key") }), err
			},
			Options: workload.Options{Readers: 1},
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
