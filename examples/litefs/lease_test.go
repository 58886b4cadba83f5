package litefs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/superfly/litefs"
)

// This file stands in for Consul: one lease, which the clients' machine keeps.

const ttl = 4 * time.Second

// serveLease answers each request with the holder. If that is "from", the lease first goes to "to".
func serveLease() error {
	ln, err := net.Listen("tcp", ":8500")
	if err != nil {
		return err
	}
	holder, renewed := "", time.Now()
	go http.Serve(ln, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if time.Since(renewed) > ttl {
			holder = ""
		}
		if r.FormValue("from") == holder {
			holder, renewed = r.FormValue("to"), time.Now()
		}
		fmt.Fprint(w, holder)
	}))
	return nil
}

func pass(from, to string) (holder string, err error) {
	return get("http://harness:8500/?from=" + from + "&to=" + to)
}

func get(url string) (string, error) {
	resp, err := (&http.Client{Timeout: time.Second}).Get(url)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		return "", errors.New(string(b))
	}
	return string(b), err
}

type leaser struct{ *litefs.StaticLeaser }

func (l leaser) PrimaryInfo(context.Context) (litefs.PrimaryInfo, error) {
	holder, err := pass("", "")
	if err == nil && holder == "" {
		err = litefs.ErrNoPrimary
	}
	return litefs.PrimaryInfo{Hostname: holder, AdvertiseURL: url(holder)}, err
}

func (l leaser) Acquire(ctx context.Context) (litefs.Lease, error) { return l.AcquireExisting(ctx, "") }

func (l leaser) AcquireExisting(_ context.Context, from string) (litefs.Lease, error) {
	s := &lease{id: l.Hostname(), handoff: make(chan uint64, 1)}
	if err := s.take(from, litefs.ErrPrimaryExists); err != nil {
		return nil, err
	}
	return s, nil
}

// A lease has the name of its holder as its ID.
type lease struct {
	id      string
	renewed time.Time
	handoff chan uint64
}

func (s *lease) take(from string, refused error) error {
	start := time.Now()
	if holder, err := pass(from, s.id); err != nil {
		return err
	} else if holder != s.id {
		return refused
	}
	s.renewed = start
	return nil
}

func (s *lease) ID() string                  { return s.id }
func (s *lease) RenewedAt() time.Time        { return s.renewed }
func (s *lease) TTL() time.Duration          { return ttl }
func (s *lease) Renew(context.Context) error { return s.take(s.id, litefs.ErrLeaseExpired) }
func (s *lease) HandoffCh() <-chan uint64    { return s.handoff }
func (s *lease) Close() error                { _, err := pass(s.id, ""); return err }

func (s *lease) Handoff(ctx context.Context, node uint64) error {
	select {
	case s.handoff <- node:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
