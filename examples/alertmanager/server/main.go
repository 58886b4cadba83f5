// Server wires the gossip, the silences and the notification log of Alertmanager as its package app
// does, with shorter intervals. Its arguments are its peers.
package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/prometheus/alertmanager/cluster"
	"github.com/prometheus/alertmanager/eventrecorder"
	"github.com/prometheus/alertmanager/labelset"
	"github.com/prometheus/alertmanager/nflog"
	"github.com/prometheus/alertmanager/nflog/nflogpb"
	"github.com/prometheus/alertmanager/silence"
	pb "github.com/prometheus/alertmanager/silence/silencepb"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/model"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"
)

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}

func main() {
	name, comment := flag.String("name", "", "of the peer"), flag.Int("comment", 0, "length of comments")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	logger, reg := slog.Default(), prometheus.NewRegistry()
	peer := must(cluster.Create(logger, reg, "0.0.0.0:9094", "", flag.Args(), true, 3*time.Second, cluster.DefaultGossipInterval,
		cluster.DefaultTCPTimeout, cluster.DefaultResolvePeersTimeout, cluster.DefaultProbeTimeout, cluster.DefaultProbeInterval, nil, false, "", *name))
	sent := must(nflog.New(nflog.Options{SnapshotFile: "nflog", Retention: 120 * time.Hour, Logger: logger, Metrics: reg}))
	sent.SetBroadcast(peer.AddState("nfl", sent, reg).Broadcast)
	silences := must(silence.New(silence.Options{SnapshotFile: "silences", Retention: 120 * time.Hour, Logger: logger, Metrics: reg}))
	silences.SetBroadcast(peer.AddState("sil", silences, reg).Broadcast)
	var wg sync.WaitGroup
	wg.Go(func() { sent.Maintenance(time.Second, "nflog", ctx.Done(), nil) })
	wg.Go(func() { silences.Maintenance(time.Second, "silences", ctx.Done(), nil) })
	if err := peer.Join(cluster.DefaultReconnectInterval, cluster.DefaultReconnectTimeout); err != nil {
		log.Print(err)
	}
	active := func(params ...silence.QueryParam) []*pb.Silence {
		found, _, err := silences.Query(ctx, append(params, silence.QState(silence.SilenceStateActive))...)
		return must(found, err)
	}
	silencer, firing := silence.NewSilencer(silences, logger, eventrecorder.NopRecorder()), labelset.FromModel(model.LabelSet{"alert": "firing"})
	go func() { // as the dispatcher does at each group interval
		for range time.Tick(500 * time.Millisecond) {
			before := active(silence.QMatches(firing.LabelSet))
			if silencer.Mutes(ctx, firing) || len(before) == 0 {
				continue
			}
			if after := active(silence.QIDs(before[0].Id)); len(after) > 0 && proto.Equal(before[0], after[0]) {
				log.Print("an active silence does not mute")
			}
		}
	}()

	// This creates or updates the silence of an alert, or expires it if the duration is 0.
	// It answers once the change is in the snapshot.
	http.HandleFunc("POST /silence/{alert}/{duration}", func(w http.ResponseWriter, r *http.Request) {
		alert, duration := r.PathValue("alert"), must(time.ParseDuration(r.PathValue("duration")))
		s := &pb.Silence{CreatedBy: alert, Comment: strings.Repeat("x", *comment),
			MatcherSets: []*pb.MatcherSet{{Matchers: []*pb.Matcher{{Name: "alert", Pattern: alert}}}}}
		if found := active(silence.QMatches(model.LabelSet{"alert": model.LabelValue(alert)})); len(found) > 0 {
			s = found[0]
		}
		var err error
		if s.EndsAt = timestamppb.New(time.Now().Add(duration)); duration > 0 {
			err = silences.Set(ctx, s)
		} else {
			err = silences.Expire(ctx, s.Id)
		}
		for ; err == nil; err = r.Context().Err() {
			time.Sleep(200 * time.Millisecond)
			stamp := must(proto.Marshal(must(silences.QueryOne(ctx, silence.QIDs(s.Id))).UpdatedAt))
			if snapshot, err := os.ReadFile("silences"); err == nil && bytes.Contains(snapshot, stamp) {
				return
			}
		}
		http.Error(w, err.Error(), http.StatusInternalServerError)
	})
	http.HandleFunc("POST /silenced", func(w http.ResponseWriter, _ *http.Request) {
		for _, s := range active() {
			fmt.Fprintln(w, s.CreatedBy)
		}
	})
	receiver := &nflogpb.Receiver{GroupName: "team"}
	http.HandleFunc("POST /notify", func(http.ResponseWriter, *http.Request) {
		must(0, sent.Log(receiver, "group", []uint64{1}, nil, nil, nil, 0))
	})
	http.HandleFunc("POST /state", func(w http.ResponseWriter, _ *http.Request) {
		for _, s := range active() {
			fmt.Fprintln(w, s.CreatedBy, s.Id, s.EndsAt.AsTime())
		}
		entries, err := sent.Query(nflog.QReceiver(receiver), nflog.QGroupKey("group"))
		fmt.Fprintln(w, entries, err)
	})
	log.Print("listening on 9093")
	go func() { log.Fatal(http.ListenAndServe(":9093", nil)) }()
	wg.Wait()
	must(0, peer.Leave(10*time.Second))
}
