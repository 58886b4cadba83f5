package redsync

import (
	"context"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/go-redsync/redsync/v4"
	pool "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

// slowConn holds back one script call while armed is set, as a network does that loses a segment.
type slowConn struct {
	net.Conn
	armed *atomic.Bool
	late  chan<- func() error // delivers the call
	held  bool
}

func (c *slowConn) Write(b []byte) (int, error) {
	request := string(b)
	if !strings.Contains(request, "evalsha") || !c.armed.Swap(false) {
		return c.Conn.Write(b)
	}
	c.held = true
	c.late <- func() error {
		defer c.Conn.Close()
		if err := c.Conn.SetDeadline(time.Time{}); err != nil {
			return err
		}
		if _, err := c.Conn.Write([]byte(request)); err != nil {
			return err
		}
		_, err := c.Conn.Read(make([]byte, 16))
		return err
	}
	return len(b), nil
}

// Close does not discard what was written, as in TCP.
func (c *slowConn) Close() error {
	if c.held {
		return nil
	}
	return c.Conn.Close()
}

// TestLateReleaseDeletesTheLock shows without ijongo, and with the defaults of go-redis, that the release
// after a failed attempt can delete the keys of the next attempt. The control makes the two attempts
// with TryLock, which gives each its own value. If this fails, redsync was fixed.
func TestLateReleaseDeletesTheLock(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, control := range []bool{false, true} {
		var pools []pool.Pool
		var armed [3]atomic.Bool
		late := make(chan func() error, len(armed))
		for i := range armed {
			client := redis.NewClient(&redis.Options{Addr: miniredis.RunT(t).Addr(),
				Dialer: func(_ context.Context, network, address string) (net.Conn, error) {
					conn, err := net.Dial(network, address)
					return &slowConn{Conn: conn, armed: &armed[i], late: late}, err
				}})
			defer client.Close()
			pools = append(pools, goredis.NewPool(client))
		}
		rs, long := redsync.New(pools...), redsync.WithExpiry(time.Minute)
		first := rs.NewMutex("lock", long)
		check(first.Lock())
		unlockFirst := func(int) time.Duration {
			_, err := first.Unlock()
			check(err)
			return 0
		}
		for i := range armed {
			armed[i].Store(true)
		}
		second := rs.NewMutex("lock", long, redsync.WithRetryDelayFunc(unlockFirst))
		if control {
			if second.TryLock() == nil {
				t.Fatal("the lock is not taken")
			}
			unlockFirst(0)
			check(second.TryLock())
		} else {
			check(second.Lock())
		}
		for range armed {
			check((<-late)())
		}
		err := rs.NewMutex("lock", long).TryLock()
		if shared := err == nil && time.Now().Before(second.Until()); shared == control {
			t.Errorf("control %v: a third client's TryLock returns %v", control, err)
		}
	}
}
