package seaweedfs

import (
	"context"
	"log"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/gorilla/mux"
	"github.com/seaweedfs/seaweedfs/weed/pb"
	"github.com/seaweedfs/seaweedfs/weed/pb/filer_pb"
	"github.com/seaweedfs/seaweedfs/weed/pb/master_pb"
	"github.com/seaweedfs/seaweedfs/weed/pb/volume_server_pb"
	"github.com/seaweedfs/seaweedfs/weed/security"
	server "github.com/seaweedfs/seaweedfs/weed/server"
	"github.com/seaweedfs/seaweedfs/weed/stats"
	"github.com/seaweedfs/seaweedfs/weed/storage"
	"github.com/seaweedfs/seaweedfs/weed/storage/types"
	"github.com/seaweedfs/seaweedfs/weed/util"
	"github.com/seaweedfs/seaweedfs/weed/util/fla9"
	"github.com/seaweedfs/seaweedfs/weed/util/grace"
	weedhttp "github.com/seaweedfs/seaweedfs/weed/util/http"
	"google.golang.org/grpc"
)

// runMaster runs a sole master, and the volume server that holds the filers' logs.
func runMaster(host string) {
	prepare()
	self, router := pb.NewServerAddress(host, 9333, 19333), mux.NewRouter()
	peers := map[string]pb.ServerAddress{string(self): self}
	master := server.NewMasterServer(router, &server.MasterOption{
		Master: self, MetaFolder: ".", SingleMaster: true, VolumeSizeLimitMB: 64, VacuumIntervalSeconds: 840, GarbageThreshold: 0.3,
	}, peers)
	raft := must(server.NewRaftServer(&server.RaftServerOption{
		GrpcDialOption: security.LoadClientTLS(util.GetViper(), "grpc.master"), Peers: peers, ServerAddr: self, DataDir: "raft",
		Topo: master.Topo, SingleMaster: true, HeartbeatInterval: 300 * time.Millisecond, ElectionTimeout: 10 * time.Second,
	}))
	must(0, raft.Bootstrap())
	master.SetRaftServer(raft)
	serve(host+":19333", &master_pb.Seaweed_ServiceDesc, master)
	go master.MasterClient.KeepConnectedToMaster(context.Background())

	handler := http.NewServeMux()
	volume := server.NewVolumeServer(handler, handler, host, 8080, 18080, host+":8080", host+":8080",
		[]string{"."}, []int32{8}, []util.MinFreeSpace{{}}, []types.DiskType{types.HardDriveType}, [][]string{nil}, "",
		storage.NeedleMapInMemory, []pb.ServerAddress{self}, 5*time.Second, "", "", nil, false, "proxy", 0, 0, 0, 256, 0, 0,
		time.Minute, time.Minute, true, 4, 0, false, stats.DiskIOProbeConfig{}, storage.SyncBatchOption{})
	serve(host+":18080", &volume_server_pb.VolumeServer_ServiceDesc, volume)
	log.Fatal(http.ListenAndServe(host+":8080", handler))
}

// runFiler runs a filer with a LevelDB store of its own. It starts and stops in the order of the command weed filer.
func runFiler(host, master string) {
	prepare()
	announce, handler := make(chan struct{}), http.NewServeMux()
	filer := must(server.NewFilerServer(handler, handler, &server.FilerOption{
		Masters: pb.ServerAddresses(master + ":9333").ToServiceDiscovery(), Host: pb.NewServerAddress(host, 8888, 18888),
		AnnounceCh: announce, DefaultLevelDbDir: "filerldb2", MaxMB: 4, DirListingLimit: 100000,
	}))
	rpc := serve(host+":18888", &filer_pb.SeaweedFiler_ServiceDesc, filer)
	grace.OnInterrupt(func() {
		filer.LeaveLockRing()
		filer.StopSubscriptions()
		time.AfterFunc(15*time.Second, rpc.Stop)
		rpc.GracefulStop()
		filer.Shutdown()
	})
	filer.AnnounceOnceCaughtUp(announce, time.Now())
	log.Print("the filer is announced")
	select {}
}

func prepare() {
	must(0, fla9.Set("logtostderr", "true"))
	server.StaticFS = os.DirFS("static")
	weedhttp.InitGlobalHttpClient()
}

func serve(address string, service *grpc.ServiceDesc, implementation any) *grpc.Server {
	s := pb.NewGrpcServer()
	s.RegisterService(service, implementation)
	go s.Serve(must(net.Listen("tcp", address)))
	return s
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
