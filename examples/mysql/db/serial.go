//go:build gms_pure_go

package main

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/dolthub/vitess/go/mysql"
	"github.com/dolthub/vitess/go/sqltypes"
	querypb "github.com/dolthub/vitess/go/vt/proto/query"
)

// A serial is a handler that admits one transaction at a time. The in-memory engine commits by replacing
// whole tables, so it would lose the writes of one of two concurrent transactions.
type serial struct {
	mysql.Handler
	mu    sync.Mutex                 // held for a statement, or from the start of a transaction to its end
	owner atomic.Pointer[mysql.Conn] // the connection that holds mu, or nil
}

// enter waits until no other connection is in a statement or a transaction.
func (s *serial) enter(c *mysql.Conn) {
	if s.owner.Load() != c {
		s.mu.Lock()
		s.owner.Store(c)
	}
}

// leave admits the next connection, unless c is still in a transaction.
func (s *serial) leave(c *mysql.Conn) {
	if !inTransaction(c) {
		s.release(c)
	}
}

func inTransaction(c *mysql.Conn) bool { return c.StatusFlags&mysql.ServerInTransaction != 0 }

// release unlocks mu if c holds it.
func (s *serial) release(c *mysql.Conn) {
	if s.owner.CompareAndSwap(c, nil) {
		s.mu.Unlock()
	}
}

func (s *serial) ComQuery(ctx context.Context, c *mysql.Conn, query string, reply mysql.ResultSpoolFn) error {
	s.enter(c)
	defer s.leave(c)
	return s.Handler.ComQuery(ctx, c, query, reply)
}

func (s *serial) ComMultiQuery(ctx context.Context, c *mysql.Conn, query string, reply mysql.ResultSpoolFn) (string, error) {
	s.enter(c)
	defer s.leave(c)
	return s.Handler.ComMultiQuery(ctx, c, query, reply)
}

// ComPrepare ends the transaction that the engine begins in order to prepare a statement. The statement
// would otherwise be executed on the tables as they are now, and undo all writes in between.
func (s *serial) ComPrepare(ctx context.Context, c *mysql.Conn, query string, p *mysql.PrepareData) ([]*querypb.Field, error) {
	s.enter(c)
	defer s.leave(c)
	fields, err := s.Handler.ComPrepare(ctx, c, query, p)
	if !inTransaction(c) {
		discard := func(*sqltypes.Result, bool) error { return nil }
		if err := s.Handler.ComQuery(ctx, c, "ROLLBACK", discard); err != nil {
			return nil, err
		}
	}
	return fields, err
}

func (s *serial) ComStmtExecute(ctx context.Context, c *mysql.Conn, p *mysql.PrepareData, reply func(*sqltypes.Result) error) error {
	s.enter(c)
	defer s.leave(c)
	return s.Handler.ComStmtExecute(ctx, c, p, reply)
}

func (s *serial) ConnectionClosed(c *mysql.Conn) {
	defer s.release(c)
	s.Handler.ConnectionClosed(c)
}
