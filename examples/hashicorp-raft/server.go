// Package kv is a key-value store that several servers keep. It is built on
// hashicorp/raft with its TCP transport, its logs in bbolt or raft-wal, and its
// snapshots in files: an ordinary service that knows nothing of ijongo.
//
//	PUT /k             sets the value of k
//	GET /k             reads it
//	GET /              lists all that this server has, which may be old
//	POST /leader/b     makes server b the leader
//	POST /voters/b     lets server b vote
//	DELETE /voters/b   and not any more; it is still sent all that is written
//	POST /snapshot     makes this server take a snapshot
//	GET /raft/status   returns its Status
//
// Any server answers the third and the last two. To the others all but the leader say 421,
// Misdirected Request.
package kv

import (
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
)

// A Server is one of the servers.
type Server struct {
	Config  *raft.Config  // LocalID says which of the servers this is
	Address string        // for the other servers
	Servers []raft.Server // all of them, this one too
	Folder  string        // for what this one keeps

	Restored func(sum uint64) // hears that this server has what a snapshot says, with a checksum; may be nil

	Segment    int  // keep the log in raft-wal, in files of this size, and not in bbolt
	NoSync     bool // do not wait for the disk: a power cut may lose writes
	LocalReads bool // read without asking the others: the value may be old
}

// timeout is how long a request may wait for the leader to take it.
const timeout = time.Second

// Serve takes part in the cluster, and answers requests at an address.
func (s *Server) Serve(address string) error {
	data := &data{values: map[string]string{}, restored: s.Restored}
	r, log, err := s.start(data)
	if err != nil {
		return err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /{key}", func(w http.ResponseWriter, q *http.Request) {
		value, err := io.ReadAll(q.Body)
		if err == nil {
			err = r.Apply([]byte(q.PathValue("key")+" "+string(value)), timeout).Error()
		}
		answer(w, "", err)
	})
	mux.HandleFunc("GET /{key}", func(w http.ResponseWriter, q *http.Request) {
		var err error
		if !s.LocalReads {
			err = r.Barrier(timeout).Error()
		}
		answer(w, data.get(q.PathValue("key")), err)
	})
	// change is a request that is about one of the servers.
	change := func(pattern string, do func(raft.ServerID, raft.ServerAddress) raft.Future) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, q *http.Request) {
			at := slices.IndexFunc(s.Servers, func(other raft.Server) bool { return string(other.ID) == q.PathValue("id") })
			if at < 0 {
				http.NotFound(w, q)
				return
			}
			answer(w, "", do(s.Servers[at].ID, s.Servers[at].Address).Error())
		})
	}
	change("POST /leader/{id}", r.LeadershipTransferToServer)
	change("POST /voters/{id}", func(id raft.ServerID, address raft.ServerAddress) raft.Future {
		return r.AddVoter(id, address, 0, timeout)
	})
	change("DELETE /voters/{id}", func(id raft.ServerID, _ raft.ServerAddress) raft.Future {
		return r.DemoteVoter(id, 0, timeout)
	})
	mux.HandleFunc("POST /snapshot", func(w http.ResponseWriter, q *http.Request) { answer(w, "", r.Snapshot().Error()) })
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, q *http.Request) { answer(w, data.String(), nil) })
	mux.Handle("GET /raft/status", &reporter{raft: r, log: log})
	return http.ListenAndServe(address, mux)
}

func answer(w http.ResponseWriter, body string, err error) {
	switch {
	case err == nil:
		io.WriteString(w, body)
	case errors.Is(err, raft.ErrNotLeader):
		http.Error(w, err.Error(), http.StatusMisdirectedRequest)
	default:
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

// start starts raft with what is on the disk.
func (s *Server) start(data raft.FSM) (*raft.Raft, log, error) {
	logger := hclog.New(&hclog.LoggerOptions{Level: hclog.Info, DisableTime: true})
	s.Config.Logger = logger
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(s.Folder, 2, logger)
	if err != nil {
		return nil, nil, err
	}
	address, err := net.ResolveTCPAddr("tcp", s.Address)
	if err != nil {
		return nil, nil, err
	}
	transport, err := raft.NewTCPTransportWithLogger(s.Address, address, 3, timeout, logger)
	if err != nil {
		return nil, nil, err
	}
	log, err := s.openLog(snapshots, transport)
	if err != nil {
		return nil, nil, err
	}
	r, err := raft.NewRaft(s.Config, data, log, log, snapshots, transport)
	return r, log, err
}

// A log is where raft keeps its entries, and what it has voted.
type log interface {
	raft.LogStore
	raft.StableStore
	io.Closer
}

// openLog opens the log. A new one gets its first entry, the list of servers, before it has
// its name, so that it is there as a whole or not at all.
func (s *Server) openLog(snapshots raft.SnapshotStore, transport raft.Transport) (log, error) {
	name := filepath.Join(s.Folder, "log")
	_, err := os.Stat(name)
	if errors.Is(err, os.ErrNotExist) {
		err = s.makeLog(name, snapshots, transport)
	}
	if err != nil {
		return nil, err
	}
	return s.open(name, s.NoSync)
}

func (s *Server) open(name string, noSync bool) (log, error) {
	if s.Segment == 0 {
		return raftboltdb.New(raftboltdb.Options{Path: name, NoSync: noSync})
	}
	if err := os.MkdirAll(name, 0o700); err != nil {
		return nil, err
	}
	list := new(metadb.BoltMetaDB)
	l, err := wal.Open(name, wal.WithMetaStore(list), wal.WithSegmentSize(s.Segment))
	return &segments{l, list}, err
}

// segments is a log of raft-wal, with its list of files: it leaves that open when it is closed.
type segments struct {
	*wal.WAL
	list io.Closer
}

func (s *segments) Close() error { return errors.Join(s.WAL.Close(), s.list.Close()) }

func (s *Server) makeLog(name string, snapshots raft.SnapshotStore, transport raft.Transport) error {
	if err := os.RemoveAll(name + ".new"); err != nil {
		return err
	}
	log, err := s.open(name+".new", false)
	if err != nil {
		return err
	}
	err = raft.BootstrapCluster(s.Config, log, log, snapshots, transport, raft.Configuration{Servers: s.Servers})
	if err = errors.Join(err, log.Close()); err != nil {
		return err
	}
	if err := os.Rename(name+".new", name); err != nil {
		return err
	}
	dir, err := os.Open(s.Folder)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}
