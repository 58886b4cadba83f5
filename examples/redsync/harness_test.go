// Package redsync tests the locks of redsync, with go-redis and three miniredis servers.
package redsync

import (
	"errors"
	"log"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/go-redsync/redsync/v4"
	pool "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/workload"
	"github.com/redis/go-redis/v9"
)

const (
	expiry = 3 * time.Second
	drift  = expiry / 100 // redsync's default
)

// server keeps nothing on disk, so it stays away until its locks have expired, as Redlock demands.
// A key expires at most the drift too early.
func server() {
	time.Sleep(expiry)
	m := miniredis.NewMiniRedis()
	if err := m.StartAddr(":6379"); err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	for {
		time.Sleep(drift)
		m.FastForward(drift)
	}
}

func FuzzRedsync(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		for _, name := range []string{"a", "b", "c"} {
			c.Machine(name, server)
		}
		c.Ready("listening")
		c.LongestOutage = -1
		c.Startup, c.Faults = expiry+100*time.Millisecond, cluster.Kill|cluster.Pause|cluster.Cut|cluster.Slow

		options := []redsync.Option{redsync.WithExpiry(expiry), redsync.WithTries(8),
			redsync.WithFailFast(c.ChooseBool("failfast")), redsync.WithShufflePools(c.ChooseBool("shuffle"))}
		if c.ChooseBool("setnx") {
			options = append(options, redsync.WithSetNXOnExtend())
		}
		lock := (*redsync.Mutex).Lock
		if c.ChooseBool("trylock") {
			lock = (*redsync.Mutex).TryLock
		}
		deadlines, pause := c.ChooseBool("deadlines"), time.Duration(c.ChooseInt("pause", 500, 100))*time.Millisecond
		var pools []pool.Pool
		c.Setup(func() error {
			for _, name := range c.Machines() {
				client := redis.NewClient(&redis.Options{Addr: name + ":6379", ContextTimeoutEnabled: deadlines})
				pools = append(pools, goredis.NewPool(client))
			}
			return nil
		})

		held := map[string]*redsync.Mutex{} // by owner
		lapsed := map[string]bool{}
		workload.Lock{
			Acquire: func(_, owner string) (int64, error) {
				held[owner] = redsync.New(pools...).NewMutex("lock", options...)
				return 0, workload.Rejected(lock(held[owner]))
			},
			Validity: func(owner string) time.Duration { return time.Until(held[owner].Until()) },
			Renew: func(_, owner string) error {
				until := held[owner].Until() // after that, WithSetNXOnExtend may take the lock again
				ok, err := held[owner].Extend()
				if lapsed[owner] = lapsed[owner] || time.Now().After(until); !ok || lapsed[owner] {
					return errors.Join(redsync.ErrExtendFailed, err)
				}
				return nil
			},
			Release: func(_, owner string) error {
				if _, err := held[owner].Unlock(); time.Now().Before(held[owner].Until()) {
					return err
				}
				return nil // it has expired
			},
			Lease: expiry - drift, NoTokens: true,
			Options: workload.Options{Machines: []string{"redis"}, Writers: 3, Pause: pause, Timeout: time.Minute},
		}.Attach(c)
	})
}
