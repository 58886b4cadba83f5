package orders

import (
	"time"

	"github.com/gomodule/redigo/redis"
)

// appendOnce appends an order to a list, unless a marker says that an earlier attempt has done so.
const appendOnce = `
if redis.call("SET", KEYS[1], "", "NX", "PX", ARGV[1]) then
	redis.call("RPUSH", KEYS[2], ARGV[2])
end`

type redisStore struct {
	pool *redis.Pool
	ttl  time.Duration
}

// NewRedis returns a store that keeps orders in a list. The marker of an order expires after ttl.
func NewRedis(addr string, ttl time.Duration) Store {
	dial := func() (redis.Conn, error) {
		return redis.Dial("tcp", addr,
			redis.DialConnectTimeout(timeout), redis.DialReadTimeout(timeout), redis.DialWriteTimeout(timeout))
	}
	return redisStore{&redis.Pool{Dial: dial, MaxIdle: 4}, ttl}
}

func (s redisStore) Add(order string) error {
	return retry(func() error {
		_, err := s.do("EVAL", appendOnce, 2, "seen:"+order, "orders", s.ttl.Milliseconds(), order)
		return err
	})
}

func (s redisStore) List() ([]string, error) {
	return redis.Strings(s.do("LRANGE", "orders", 0, -1))
}

func (s redisStore) do(command string, args ...any) (any, error) {
	conn := s.pool.Get()
	defer conn.Close()
	return conn.Do(command, args...)
}
