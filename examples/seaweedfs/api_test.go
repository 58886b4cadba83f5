// Package seaweedfs searches two filers of SeaweedFS, which replicate their metadata to each other.
//
// The harness has these limits:
//
//   - Filers are not killed, since they would lose their log, https://github.com/seaweedfs/seaweedfs/issues/3224.
//     The master and the volume server have no faults.
//   - Writes go to one filer, since they may otherwise overtake each other,
//     https://github.com/seaweedfs/seaweedfs/issues/7138. -set writers=both changes that. A filer still forwards a
//     conditional write to the owner of its path.
//   - It avoids two findings unless you add -set calls=early or -set entry=optional.
//   - Files have no chunks and no hard links.
package seaweedfs

import (
	"context"
	"regexp"
	"testing"
	"time"

	"github.com/seaweedfs/seaweedfs/weed/pb/filer_pb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/ijongo/ijongo/runtime/calls"
	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzSame calls the methods of the filers' client. The answers have to be the same through both, and after a restart.
func FuzzSame(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		// A filer keeps up to a minute of its log in memory, so only a clean shutdown lets its peer catch up.
		c.Faults = cluster.Stop | cluster.Pause | cluster.Cut | cluster.Slow
		c.Grace = time.Minute
		c.Startup = 25 * time.Second
		if c.Option("calls", "synced", "early") == "early" { // while the filers copy each other's trees for the first time
			c.Startup = 12 * time.Second
		}
		c.Recovery = 90 * time.Second
		c.Machine("a", func() { runFiler("a", "m") })
		c.Machine("b", func() { runFiler("b", "m") })
		c.Machine("m", func() { runMaster("m") })
		c.FaultsOn("m", 0)
		c.Ready("is announced", "a", "b")

		// Writes to one path through different filers may overtake each other.
		oneWriter := c.Option("writers", "a", "both") == "a"
		required := []string{"Directory OldDirectory NewDirectory OldName NewName EntryName LockKey Transactions Mutations ObjectMutation.Entry"}
		if c.Option("entry", "required", "optional") == "required" { // a request without one ends the filer
			required = append(required, "CreateEntryRequest.Entry UpdateEntryRequest.Entry")
		}
		calls.Client{
			Connect: func(machine string) (filer_pb.SeaweedFilerClient, error) {
				if machine == "m" { // it has no filer
					machine = "a"
				}
				if oneWriter {
					return filer_pb.NewSeaweedFilerClient(router{dial(machine), dial("a")}), nil
				}
				return filer_pb.NewSeaweedFilerClient(dial(machine)), nil
			},
			Skip: []string{
				// These methods are not about the replicated tree.
				"Distributed* FindLockOwner TransferLocks ReplicateLock PosixLock Mount* Kv* *Volume *Collection* Cache*",
				"Subscribe* ListMetadataSubscribers Statistics Ping GetFilerConfiguration TouchAccessTime StreamMutateEntry",
				// These fields name data on other servers, or are for the servers' own use.
				"Chunks RemoteEntry Signatures IsFromOtherCluster IsMoved SkipCheckParentDirectory Entry.CommitTsNs",
				// A client has to keep the counts of hard links right, and an entry in a condition has too many fields.
				"HardLinkId HardLinkCounter ExpectedEntry",
			},
			Values: map[string][]string{
				"Directory OldDirectory NewDirectory ScanDir": {"/t", "/t/n0", "/t/n1"},
				"Name OldName NewName EntryName":              {"n0", "n1"},
			},
			Require: required,
			Probe:   "LookupDirectoryEntry",
			Reads:   []string{"Lookup* TraverseBfsMetadata"},
		}.Attach(c)
	})
}

func dial(host string) *grpc.ClientConn {
	return must(grpc.NewClient(host+":18888", grpc.WithTransportCredentials(insecure.NewCredentials())))
}

// A router sends reads to one filer, and writes to another.
type router struct{ reads, writes *grpc.ClientConn }

var reading = regexp.MustCompile(`/(Lookup|List|Traverse)`)

func (r router) to(method string) *grpc.ClientConn {
	if reading.MatchString(method) {
		return r.reads
	}
	return r.writes
}

func (r router) Invoke(ctx context.Context, method string, request, reply any, options ...grpc.CallOption) error {
	return r.to(method).Invoke(ctx, method, request, reply, options...)
}

func (r router) NewStream(ctx context.Context, d *grpc.StreamDesc, method string, options ...grpc.CallOption) (grpc.ClientStream, error) {
	return r.to(method).NewStream(ctx, d, method, options...)
}
