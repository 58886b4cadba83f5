package everything

import (
	"context"
	"errors"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
)

// A tap checks the traffic of one user with one machine. It sees each attempt of a client that retries.
type tap struct {
	*system
	machine, user string
}

// A moment is what clients knew when a request was sent. Its response must not be older.
type moment struct {
	*model
	time              time.Time
	newest, compacted int64
}

func (s *system) now() moment { return moment{s.model, time.Now(), s.model.newest, s.model.compacted} }

func is(err error, any ...error) bool {
	return slices.ContainsFunc(any, func(target error) bool { return errors.Is(err, target) || errors.Is(rpctypes.Error(err), target) })
}

func isCompacted(err error) bool { return is(err, rpctypes.ErrCompacted) }

func (t tap) unary(ctx context.Context, method string, request, response any, conn *grpc.ClientConn, invoke grpc.UnaryInvoker, opts ...grpc.CallOption) error {
	sent := t.now()
	t.asked.note(request)
	if err := invoke(ctx, method, request, response, conn, opts...); err != nil {
		t.refused(sent, request, err)
		return err
	}
	t.called(method)
	if txn := asTxn(request); txn != nil {
		t.checkTxn(sent, txn, asTxnResponse(response))
	}
	switch r := response.(type) {
	case *pb.CompactionResponse:
		sent.model.compacted = max(sent.model.compacted, request.(*pb.CompactionRequest).Revision)
	case *pb.HashKVResponse:
		t.checkHash(sent, r)
	case *pb.AlarmResponse:
		for _, alarm := range r.Alarms {
			if alarm.Alarm == pb.AlarmType_CORRUPT {
				t.Violated("no member is reported as corrupt", "%s has an alarm for the member %x", t.machine, alarm.MemberID)
			}
		}
	case *pb.LeaseGrantResponse:
		sent.leaseLives(r.ID, r.TTL)
	case *pb.LeaseRevokeResponse:
		sent.leaseIsRevoked(request.(*pb.LeaseRevokeRequest).ID)
	case *pb.LeaseTimeToLiveResponse:
		for _, key := range r.Keys {
			t.touched("its lease", key)
		}
		sent.leaseIsSeen(r.ID, r.GrantedTTL > 0, "TimeToLive at "+t.machine)
	}
	return nil
}

// checkHash compares the hashes of the same revisions.
func (t tap) checkHash(sent moment, r *pb.HashKVResponse) {
	revisions := [2]int64{r.CompactRevision, r.HashRevision}
	if hash, ok := sent.hashes[revisions]; ok && hash != r.Hash {
		sent.fail("the same revisions have the same hash", "%s has %08x for the revisions %v, and it was %08x", t.machine, r.Hash, revisions, hash)
	}
	sent.hashes[revisions] = r.Hash
}

func (t tap) stream(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
	m := t.model
	stream, err := open(ctx, desc, conn, method, opts...)
	if err != nil {
		return nil, err
	}
	return &tappedStream{ClientStream: stream, tap: t, method: method, watchStream: newWatchStream(t, m)}, nil
}

type tappedStream struct {
	grpc.ClientStream
	tap         tap
	method      string
	watchStream *watchStream
	renewals    []moment // that have no response yet
}

func (s *tappedStream) SendMsg(request any) error {
	switch r := request.(type) {
	case *pb.WatchRequest:
		s.watchStream.send(r)
	case *pb.LeaseKeepAliveRequest:
		s.renewals = append(s.renewals, s.tap.now())
	}
	return s.ClientStream.SendMsg(request)
}

func (s *tappedStream) RecvMsg(response any) error {
	if err := s.ClientStream.RecvMsg(response); err != nil {
		return err
	}
	s.tap.called(s.method)
	switch r := response.(type) {
	case *pb.WatchResponse:
		s.watchStream.receive(r)
	case *pb.LeaseKeepAliveResponse:
		sent := s.renewals[0]
		s.renewals = s.renewals[1:]
		if sent.leaseIsSeen(r.ID, r.TTL > 0, "KeepAlive at "+s.tap.machine); r.TTL > 0 {
			sent.leaseLives(r.ID, r.TTL)
		}
	}
	return nil
}
