//go:build linux

package kernel

import (
	"syscall"
	"testing"
	"time"
)

// drain reads to the end of a stream, and returns how much there was and why it ended.
func drain(k *Kernel, fd int) (total int, err error) {
	for b, n := make([]byte, 1<<16), 1; n > 0 && err == nil; total += n {
		if err = k.Wait(fd, Read); err == nil {
			n, err = k.Read(fd, b)
		}
	}
	return total, err
}

func abort(t *testing.T, k *Kernel, fd int) {
	t.Helper()
	check(t, "SO_LINGER", k.SetOption(fd, syscall.SOL_SOCKET, syscall.SO_LINGER, 0), nil)
	check(t, "close", k.Close(fd), nil)
}

func TestResetDropsUnsent(t *testing.T) {
	const written, window = 1 << 20, 131072
	type end = func(t *testing.T, k *Kernel, fd int)
	for name, test := range map[string]struct {
		end  end
		want []any
	}{
		"close": {func(_ *testing.T, k *Kernel, fd int) { k.Close(fd) }, []any{written, nil}},
		"reset": {abort, []any{window, syscall.ECONNRESET}},
		"reset after a FIN": {func(t *testing.T, k *Kernel, fd int) {
			k.Shutdown(fd, syscall.SHUT_WR)
			abort(t, k, fd)
		}, []any{window, syscall.ECONNRESET}},
	} {
		idleReader := func(t *testing.T, a, b *Kernel, client, server int) {
			check(t, "written", must[int](t)(a.Write(client, make([]byte, written))), written)
			time.Sleep(time.Second)
			test.end(t, a, client)
			time.Sleep(time.Second)
			n, err := drain(b, server)
			check(t, "read", []any{n, err}, test.want)
		}
		run(t, name, func(t *testing.T, k *Kernel) {
			client, server := pair(t, k)
			idleReader(t, k, k, client, server)
		})
		wired(t, name, nil, func(t *testing.T, _ *cluster, a, b *Kernel) {
			client, server := connect(t, a, b)
			idleReader(t, a, b, client, server)
		})
	}
	wired(t, "not on the wire yet", nil, func(t *testing.T, _ *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		a.Write(client, make([]byte, written)) // takes 8 ms
		abort(t, a, client)
		if n, err := drain(b, server); n > window || err != syscall.ECONNRESET {
			t.Errorf("read %d bytes, then %v", n, err)
		}
	})
	wired(t, "lost", []Fault{seconds(Partition, 1, 2, 1, 3)}, func(t *testing.T, _ *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		time.Sleep(time.Second)
		a.Write(client, []byte("never sent again"))
		abort(t, a, client)
		check(t, "read", get(b, server), syscall.ECONNRESET)
	})
}
