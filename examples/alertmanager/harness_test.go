// Package alertmanager tests the silences and the notification log of Alertmanager.
package alertmanager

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

func FuzzSilences(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		n, named := c.ChooseInt("servers", 3, 1), c.ChooseBool("named")
		comment := c.Choose("comment", "0", "800") // long silences go by TCP
		for _, m := range []string{"a", "b", "c"}[:n] {
			args := []string{"-comment", comment}
			if named {
				args = append(args, "-name", m)
			}
			c.Program(m, "github.com/ijongo/ijongo/examples/alertmanager/server", append(args, []string{"a:9094", "b:9094", "c:9094"}[:n]...)...)
		}
		c.Ready("listening on")
		c.Forbid("an active silence does not mute")
		c.Faults = cluster.DefaultFaults &^ cluster.Power // the rename of a snapshot is not synced
		c.Startup, c.Recovery = 500*time.Millisecond, time.Minute
		o := workload.Options{NoReaders: true, Pause: 500 * time.Millisecond}
		workload.Set{
			Eventual: true, Options: o,
			Add:    func(m, v string) error { return change(m, "silence/"+v+"/24h") },
			Remove: func(m, v string) error { return change(m, "silence/"+v+"/0") },
			Read: func(m string) ([]string, error) {
				alerts, err := post(m, "silenced")
				return slices.DeleteFunc(alerts, func(a string) bool { return a == "firing" }), err
			},
		}.Attach(c)
		workload.Convergence{
			Options: o,
			Write:   func(m, _ string) error { return change(m, "notify") },
			Read: func(m string) (string, error) {
				lines, err := post(m, "state")
				slices.Sort(lines)
				return strings.Join(lines, "\n"), err
			},
		}.Attach(c)
		c.Move("silence", func(call cluster.Call) error {
			return change(call.Machine, "silence/firing/"+call.Text("duration"))
		}, cluster.OneOf("duration", "24h", "1s", "0"))
	})
}

var client = http.Client{Timeout: 3 * time.Second}

func change(machine, path string) error { _, err := post(machine, path); return err }

// post returns the lines of the answer.
func post(machine, path string) ([]string, error) {
	resp, err := client.Post("http://"+machine+":9093/"+path, "", nil)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = errors.New(strings.TrimSpace(string(body)))
	}
	return strings.FieldsFunc(string(body), func(r rune) bool { return r == '\n' }), err
}
