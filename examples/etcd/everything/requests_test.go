package everything

import (
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
)

// requests is what clients have sent, and so what may happen at any later time.
type requests struct {
	puts    map[[2]string]int // by key and value, less those that have happened or never will
	deletes map[span]bool
	loose   []string // prefixes of the keys whose changes cannot be told from the requests

	compaction     int64 // the highest
	autoCompaction bool
	revoked        map[int64]bool
	granted        map[int64]int // by the IDs that clients have chosen
}

func newRequests() *requests {
	return &requests{puts: map[[2]string]int{}, deletes: map[span]bool{}, revoked: map[int64]bool{}, granted: map[int64]int{}}
}

// note records a request before it is sent.
func (a *requests) note(request any) {
	if txn := asTxn(request); txn != nil {
		a.count(slices.Concat(txn.Success, txn.Failure), 1)
	}
	switch r := request.(type) {
	case *pb.CompactionRequest:
		a.compaction = max(a.compaction, r.Revision)
	case *pb.LeaseRevokeRequest:
		a.revoked[r.ID] = true
	case *pb.LeaseGrantRequest:
		a.granted[r.ID]++
	case *v3lockpb.LockRequest:
		a.loose = append(a.loose, string(r.Name)+"/")
	case *v3lockpb.UnlockRequest:
		a.deletes[spanOf(r.Key, nil)] = true
	case *v3electionpb.CampaignRequest:
		a.loose = append(a.loose, string(r.Name)+"/")
	case interface {
		GetLeader() *v3electionpb.LeaderKey
	}:
		if key := r.GetLeader().GetKey(); len(key) > 0 {
			a.loose = append(a.loose, string(key))
		}
	}
}

// count adds n to the puts among some operations, and reports whether none has happened too often.
func (a *requests) count(ops []*pb.RequestOp, n int) bool {
	ok := true
	for _, op := range ops {
		switch put, del, txn := op.GetRequestPut(), op.GetRequestDeleteRange(), op.GetRequestTxn(); {
		case put != nil && put.IgnoreValue:
			a.loose = append(a.loose, string(put.Key))
		case put != nil:
			ok = a.addPut(string(put.Key), string(put.Value), n) && ok
		case del != nil:
			a.deletes[spanOf(del.Key, del.RangeEnd)] = true
		case txn != nil:
			ok = a.count(slices.Concat(txn.Success, txn.Failure), n) && ok
		}
	}
	return ok
}

func (a *requests) addPut(key, value string, n int) bool {
	a.puts[[2]string{key, value}] += n
	return a.puts[[2]string{key, value}] >= 0 || a.isLoose(key)
}

// takePut notes that a put has happened, and reports whether it was asked for.
func (a *requests) takePut(key, value string) bool { return a.addPut(key, value, -1) }

func (a *requests) isLoose(key string) bool {
	return slices.ContainsFunc(a.loose, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
}

func (a *requests) mayDelete(key string) bool {
	for keys := range a.deletes {
		if keys.has(key) {
			return true
		}
	}
	return a.isLoose(key)
}

// mayBeCompacted reports whether the keys at a revision may be gone.
func (a *requests) mayBeCompacted(revision int64) bool {
	return a.autoCompaction || revision < a.compaction
}
