package everything

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// This file checks the KV API. It takes every request as a transaction.

const (
	realTime      = "revisions follow real time"
	historyIsKept = "history is kept until it is compacted"
)

// asTxn returns a request of the KV API as a transaction, or nil for any other.
func asTxn(request any) *pb.TxnRequest {
	op := &pb.RequestOp{}
	switch r := request.(type) {
	case *pb.TxnRequest:
		return r
	case *pb.RangeRequest:
		op.Request = &pb.RequestOp_RequestRange{RequestRange: r}
	case *pb.PutRequest:
		op.Request = &pb.RequestOp_RequestPut{RequestPut: r}
	case *pb.DeleteRangeRequest:
		op.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: r}
	default:
		return nil
	}
	return &pb.TxnRequest{Success: []*pb.RequestOp{op}}
}

func asTxnResponse(response any) *pb.TxnResponse {
	op := &pb.ResponseOp{}
	txn := &pb.TxnResponse{Succeeded: true, Responses: []*pb.ResponseOp{op}}
	switch r := response.(type) {
	case *pb.TxnResponse:
		return r
	case *pb.RangeResponse:
		txn.Header, op.Response = r.Header, &pb.ResponseOp_ResponseRange{ResponseRange: r}
	case *pb.PutResponse:
		txn.Header, op.Response = r.Header, &pb.ResponseOp_ResponsePut{ResponsePut: r}
	case *pb.DeleteRangeResponse:
		txn.Header, op.Response = r.Header, &pb.ResponseOp_ResponseDeleteRange{ResponseDeleteRange: r}
	}
	return txn
}

// mayBeStale reports whether a transaction has only serializable reads.
func mayBeStale(txn *pb.TxnRequest) bool {
	return !slices.ContainsFunc(slices.Concat(txn.Success, txn.Failure), func(op *pb.RequestOp) bool { return !op.GetRequestRange().GetSerializable() })
}

// walk calls visit for each operation that a transaction has executed, and for each one in those.
func walk(txn *pb.TxnRequest, r *pb.TxnResponse, visit func(*pb.RequestOp, *pb.ResponseOp)) {
	for i, op := range branch(txn, r.GetSucceeded()) {
		var response *pb.ResponseOp
		if i < len(r.GetResponses()) {
			response = r.Responses[i]
		}
		if visit(op, response); op.GetRequestTxn() != nil {
			walk(op.GetRequestTxn(), response.GetResponseTxn(), visit)
		}
	}
}

func branch(txn *pb.TxnRequest, succeeded bool) []*pb.RequestOp {
	if succeeded {
		return txn.Success
	}
	return txn.Failure
}

// refused checks an error of a request.
func (t tap) refused(sent moment, request any, err error) {
	txn := asTxn(request)
	if txn == nil {
		return
	}
	if is(err, rpctypes.ErrCompacted, rpctypes.ErrFutureRev, rpctypes.ErrKeyNotFound, rpctypes.ErrLeaseNotFound, rpctypes.ErrDuplicateKey) &&
		!t.asked.count(slices.Concat(txn.Success, txn.Failure), -1) {
		sent.fail("a request that is refused has no effect", "%s answers %q to {%.500v}", t.machine, err, request)
	}
	switch r := request.(type) {
	case *pb.RangeRequest:
		if isCompacted(err) && !t.asked.mayBeCompacted(r.Revision) || is(err, rpctypes.ErrFutureRev) && !r.Serializable && r.Revision <= sent.newest {
			sent.fail(historyIsKept, "%s answers %q to {%v}", t.machine, err, r)
		}
	case *pb.PutRequest:
		if is(err, rpctypes.ErrLeaseNotFound) {
			sent.leaseIsSeen(r.Lease, false, "Put at "+t.machine)
		}
	}
}

// checkTxn checks that a transaction has taken effect at its revision, and that this fits real time.
func (t tap) checkTxn(sent moment, txn *pb.TxnRequest, r *pb.TxnResponse) {
	m, revision, wrote := sent.model, r.Header.Revision, false
	walk(txn, r, func(op *pb.RequestOp, response *pb.ResponseOp) {
		switch get, put, del := op.GetRequestRange(), op.GetRequestPut(), op.GetRequestDeleteRange(); {
		case put != nil:
			wrote = true
			t.touched("a put", put.Key)
		case del != nil:
			wrote = wrote || response.GetResponseDeleteRange().GetDeleted() > 0
			t.touched("a deletion", del.Key)
		case get != nil:
			for _, x := range response.GetResponseRange().GetKvs() {
				t.touched("a read", x.Key)
			}
			if get.Revision > revision || get.Revision > 0 && get.Revision < sent.compacted && !mayBeStale(txn) {
				m.fail("a compacted or future revision cannot be read", "%s reads %d at revision %d, after a compaction at %d", t.machine, get.Revision, revision, sent.compacted)
			}
		}
	})
	before := revision
	if wrote {
		if before--; m.written[revision] {
			m.fail(realTime, "%s gives a second write the revision %d", t.machine, revision)
		}
		m.written[revision] = true
	}
	if before < sent.newest && !mayBeStale(txn) {
		m.fail(realTime, "%s executes {%.500v} on revision %d, after a client has seen %d", t.machine, txn, before, sent.newest)
	}
	m.newest = max(m.newest, revision)
	m.once(revision, func() {
		if m.states[before] == nil {
			return
		}
		e := execution{model: m, before: m.states[before], now: maps.Clone(m.states[before]), revision: revision}
		err := e.guard(txn, r)
		walk(txn, r, func(op *pb.RequestOp, response *pb.ResponseOp) { err = cmp.Or(err, e.do(op, response)) })
		if want, known := m.changes[revision]; err == nil && wrote && known {
			err = same("the changes are", e.made, want)
		}
		if err != nil {
			m.fail("every response agrees with the history", "%v, in {%.500v} at %s, at revision %d", err, txn, t.machine, revision)
		}
	})
}

// An execution repeats a transaction on the model, and compares the responses.
type execution struct {
	*model
	before, now state
	revision    int64
	made        []kv
}

func same(what string, got, want []kv) error {
	if !slices.Equal(got, want) {
		return fmt.Errorf("%s %v in place of %v", what, got, want)
	}
	return nil
}

// guard checks the choice of a branch. Nested guards also see the keys before the transaction.
func (e *execution) guard(txn *pb.TxnRequest, r *pb.TxnResponse) error {
	holds := !slices.ContainsFunc(txn.Compare, func(c *pb.Compare) bool { return !e.holds(c) })
	if holds != r.GetSucceeded() || len(r.GetResponses()) != len(branch(txn, holds)) {
		return fmt.Errorf("the guard is %t with %d responses, but it is %t", r.GetSucceeded(), len(r.GetResponses()), holds)
	}
	return nil
}

func (e *execution) holds(c *pb.Compare) bool {
	kvs := e.before.in(spanOf(c.Key, c.RangeEnd))
	if len(kvs) == 0 && c.Target == pb.Compare_VALUE {
		return false
	}
	if len(kvs) == 0 {
		kvs = []kv{{}}
	}
	return !slices.ContainsFunc(kvs, func(x kv) bool {
		order := map[pb.Compare_CompareTarget]int{
			pb.Compare_VERSION: cmp.Compare(x.version, c.GetVersion()),
			pb.Compare_CREATE:  cmp.Compare(x.create, c.GetCreateRevision()),
			pb.Compare_MOD:     cmp.Compare(x.mod, c.GetModRevision()),
			pb.Compare_VALUE:   cmp.Compare(x.value, string(c.GetValue())),
			pb.Compare_LEASE:   cmp.Compare(x.lease, c.GetLease()),
		}[c.Target]
		return !map[pb.Compare_CompareResult]bool{
			pb.Compare_EQUAL: order == 0, pb.Compare_NOT_EQUAL: order != 0, pb.Compare_LESS: order < 0, pb.Compare_GREATER: order > 0,
		}[c.Result]
	})
}

func (e *execution) do(op *pb.RequestOp, r *pb.ResponseOp) error {
	switch {
	case op.GetRequestRange() != nil:
		return e.get(op.GetRequestRange(), r.GetResponseRange())
	case op.GetRequestPut() != nil:
		return e.put(op.GetRequestPut(), r.GetResponsePut())
	case op.GetRequestDeleteRange() != nil:
		return e.delete(op.GetRequestDeleteRange(), r.GetResponseDeleteRange())
	case op.GetRequestTxn() != nil:
		return e.guard(op.GetRequestTxn(), r.GetResponseTxn())
	}
	return nil
}

func (e *execution) change(x kv) {
	e.now.apply(x)
	e.made = append(e.made, x)
}

func (e *execution) put(put *pb.PutRequest, r *pb.PutResponse) error {
	old, value, lease := e.now[string(put.Key)], string(put.Value), put.Lease
	if put.IgnoreValue {
		value = old.value
	}
	if put.IgnoreLease {
		lease = old.lease
	}
	if (put.IgnoreValue || put.IgnoreLease) && !old.exists() {
		return fmt.Errorf("a put keeps a part of %s, which does not exist", put.Key)
	}
	if e.change(old.put(string(put.Key), value, lease, e.revision)); !put.PrevKv {
		return nil
	}
	return same("the previous key is", []kv{kvOf(r.GetPrevKv())}, []kv{old})
}

func (e *execution) delete(del *pb.DeleteRangeRequest, r *pb.DeleteRangeResponse) error {
	old := e.now.in(spanOf(del.Key, del.RangeEnd))
	for _, x := range old {
		e.change(kv{key: x.key, mod: e.revision})
	}
	if r.GetDeleted() != int64(len(old)) {
		return fmt.Errorf("%d keys are deleted in place of %v", r.GetDeleted(), old)
	}
	if !del.PrevKv {
		return nil
	}
	return same("the previous keys are", kvsOf(r.GetPrevKvs()), old)
}

func (e *execution) get(get *pb.RangeRequest, r *pb.RangeResponse) error {
	st := e.now
	if get.Revision > 0 {
		if st = e.states[get.Revision]; st == nil {
			return nil
		}
	}
	want, got := st.in(spanOf(get.Key, get.RangeEnd)), kvsOf(r.GetKvs())
	if r.GetCount() != int64(len(want)) {
		return fmt.Errorf("a read counts %d keys in place of %v", r.GetCount(), want)
	}
	if get.CountOnly {
		return same("a count has the keys", got, nil)
	}
	outside := func(n, least, most int64) bool { return least != 0 && n < least || most != 0 && n > most }
	want = slices.DeleteFunc(want, func(x kv) bool {
		return outside(x.mod, get.MinModRevision, get.MaxModRevision) || outside(x.create, get.MinCreateRevision, get.MaxCreateRevision)
	})
	more := get.Limit > 0 && int64(len(want)) > get.Limit
	if r.GetMore() != more {
		return fmt.Errorf("a read of %v has more: %t", want, r.GetMore())
	}
	if get.SortTarget != pb.RangeRequest_KEY { // the order of ties is open, so any of the keys will do
		rank := func(x kv) uint { return uint(slices.IndexFunc(got, func(y kv) bool { return y.key == x.key })) }
		slices.SortStableFunc(want, func(x, y kv) int { return cmp.Compare(rank(x), rank(y)) })
	} else if get.SortOrder == pb.RangeRequest_DESCEND {
		slices.Reverse(want)
	}
	if more {
		want = want[:get.Limit]
	}
	for i := 0; get.KeysOnly && i < min(len(got), len(want)); i++ {
		want[i].value, want[i].lease = "", got[i].lease
	}
	return same("a read returns", got, want)
}
