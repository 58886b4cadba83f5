// Package nsq tests that nsqd keeps its messages, topics and channels across restarts, with go-nsq as its client.
package nsq

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	"github.com/nsqio/go-nsq"
)

func FuzzNSQ(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		// A kill may lose what is in memory. So then all messages wait in the topic's disk queue until the end.
		kills, memory := c.ChooseBool("kills"), "0"
		c.Faults, c.Startup, c.LongestOutage = cluster.Stop|cluster.Cut|cluster.Pause, 100*time.Millisecond, -1
		c.Grace = time.Minute
		if kills {
			c.Faults |= cluster.Kill | cluster.Disk
		} else {
			memory = c.Choose("memory", "10000", "2", "0")
		}
		c.Program("a", "github.com/nsqio/nsq/apps/nsqd", "-mem-queue-size", memory, "-msg-timeout", "1s",
			"-max-bytes-per-file", c.Choose("file", "104857600", "400"), "-sync-every", c.Choose("sync", "2500", "5"))
		c.Ready("HTTP: listening")

		config := nsq.NewConfig()
		config.MaxInFlight, config.MaxAttempts = c.ChooseInt("inflight", 100, 1), 0
		config.HeartbeatInterval, config.ReadTimeout = time.Second, 2*time.Second
		config.LookupdPollInterval, config.MaxBackoffDuration = 200*time.Millisecond, 200*time.Millisecond
		config.BackoffMultiplier, config.DefaultRequeueDelay = 10*time.Millisecond, 100*time.Millisecond
		first, finished := c.Choose("first", "finish", "requeue", "fail"), map[string]bool{}
		handle := func(m *nsq.Message) error {
			switch {
			case m.Attempts > 1 || first == "finish" || !strings.HasSuffix(string(m.Body), "1"):
				finished[string(m.Body)] = true
			case first == "requeue":
				m.RequeueWithoutBackoff(0)
			default:
				return errors.New("try again")
			}
			return nil
		}
		consuming := false
		consume := func() error {
			if consuming {
				return nil
			}
			consumer, err := nsq.NewConsumer("t", "c", config)
			if err != nil {
				return err
			}
			consumer.AddHandler(nsq.HandlerFunc(handle))
			err = consumer.ConnectToNSQD("a:4150")
			if consuming = err == nil; !consuming {
				consumer.Stop()
			}
			return err
		}
		var producer *nsq.Producer
		c.Setup(func() (err error) {
			if producer, err = nsq.NewProducer("a:4150", config); err != nil || kills {
				return err
			}
			return errors.Join(post("topic/create?topic=t", ""), post("channel/create?topic=t&channel=c", ""), consume())
		})
		workload.Set{
			Add: map[string]func(_, v string) error{
				"pub":  func(_, v string) error { return producer.Publish("t", []byte(v)) },
				"dpub": func(_, v string) error { return producer.DeferredPublish("t", time.Second, []byte(v)) },
				"http": func(_, v string) error { return post("pub?topic=t", v) },
			}[c.Choose("publish", "pub", "dpub", "http")],
			Read: func(string) ([]string, error) {
				err := errors.Join(consume(), post("topic/unpause?topic=t", ""), post("channel/unpause?topic=t&channel=c", ""))
				return slices.Collect(maps.Keys(finished)), err
			},
			Eventual: true,
			Options:  workload.Options{NoReaders: true, Pause: 40 * time.Millisecond},
		}.Attach(c)

		var restarting sync.Mutex
		power := c.ChooseBool("power") // fails after the process has exited
		c.Move("restart", func(cluster.Call) error {
			if !restarting.TryLock() {
				return errors.New("a restart is under way")
			}
			defer restarting.Unlock()
			if c.Stop("a"); power && !kills {
				c.PowerCut("a")
			}
			c.Start("a")
			return nil
		}).Weight = 3
		c.Move("flow", func(call cluster.Call) error { return post(call.Text("op")+"?topic=t&channel=c", "") },
			cluster.OneOf("op", "channel/pause", "channel/unpause", "topic/pause", "topic/unpause"))
		if !kills {
			administer(c, "topic", "?topic=u")
			administer(c, "channel", "?topic=t&channel=d")
		}
	})
}

// administer adds a move for a further topic or channel, and checks that it exists in the end only if it should.
func administer(c *cluster.Cluster, kind, query string) {
	var mu sync.Mutex
	var exists, unknown bool
	c.Move(kind, func(call cluster.Call) error {
		mu.Lock()
		defer mu.Unlock()
		op := call.Text("op")
		err := post(kind+"/"+op+query, "")
		if op == "create" || op == "delete" {
			exists, unknown = op == "create", unknown || err != nil && err != errNotFound
		}
		return err
	}, cluster.OneOf("op", "create", "delete", "empty", "pause"))
	c.Finally("restarts keep each "+kind, func() error {
		if err := post(kind+"/unpause"+query, ""); !unknown && (exists && err != nil || !exists && err != errNotFound) {
			return fmt.Errorf("should exist: %v; the answer: %v", exists, err)
		}
		return nil
	})
}

var (
	client      = http.Client{Timeout: time.Second}
	errNotFound = errors.New("not found")
)

func post(path, body string) error {
	resp, err := client.Post("http://a:4151/"+path, "text/plain", strings.NewReader(body))
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	switch answer, err := io.ReadAll(resp.Body); resp.StatusCode {
	case http.StatusOK:
		return err
	case http.StatusNotFound:
		return errNotFound
	default:
		return errors.New(string(answer))
	}
}
