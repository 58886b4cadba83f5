//go:build linux || darwin

package alertmanager

import (
	"errors"
	"io"
	"log/slog"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/alertmanager/eventrecorder"
	"github.com/prometheus/alertmanager/labelset"
	"github.com/prometheus/alertmanager/silence"
	pb "github.com/prometheus/alertmanager/silence/silencepb"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/model"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// These tests show in plain Go what FuzzSilences finds. If one fails, Alertmanager was fixed.

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func open(snapshot string) (*silence.Silences, error) {
	return silence.New(silence.Options{SnapshotFile: snapshot, Retention: 120 * time.Hour, Metrics: prometheus.NewRegistry()})
}

func forAnHour() *pb.Silence {
	return &pb.Silence{EndsAt: timestamppb.New(time.Now().Add(time.Hour)),
		MatcherSets: []*pb.MatcherSet{{Matchers: []*pb.Matcher{{Name: "alert", Pattern: "firing"}}}}}
}

func TestFailedSnapshot(t *testing.T) {
	// restart takes a good snapshot, and then one with room for so many bytes. It counts what the next start loads.
	restart := func(room uint64) (int, error) {
		file, stopped := filepath.Join(t.TempDir(), "silences"), make(chan struct{})
		close(stopped)
		s := must(open(file))
		must(0, s.Set(t.Context(), forAnHour()))
		s.Maintenance(time.Hour, file, stopped, nil)

		var limit syscall.Rlimit
		must(0, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
		must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: room, Max: limit.Max}))
		s.Maintenance(time.Hour, file, stopped, nil)
		must(0, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit))

		s, err := open(file)
		if err != nil {
			return 0, err
		}
		return s.CountState(t.Context(), silence.SilenceStateActive)
	}
	if n, err := restart(1 << 20); n != 1 || err != nil {
		t.Errorf("with room: %d silences, %v; want 1", n, err)
	}
	if n, err := restart(0); n != 0 || err != nil {
		t.Errorf("without room: %d silences, %v; want the silence lost", n, err)
	}
	if _, err := restart(20); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("with room for a part: %v, want the start to fail", err)
	}
}

func TestLateExtension(t *testing.T) {
	for delay, want := range map[time.Duration]bool{time.Second: true, 2 * time.Minute: false} {
		synctest.Test(t, func(t *testing.T) {
			ctx, a, b := t.Context(), must(open("")), must(open(""))
			silencer := silence.NewSilencer(b, slog.Default(), eventrecorder.NopRecorder())
			alert := labelset.FromModel(model.LabelSet{"alert": "firing"})
			must(0, a.Set(ctx, forAnHour()))
			must(0, b.Merge(must(a.MarshalBinary())))

			time.Sleep(59 * time.Minute)
			s := must(a.QueryOne(ctx))
			s.EndsAt = timestamppb.New(time.Now().Add(24 * time.Hour))
			must(0, a.Set(ctx, s))
			time.Sleep(delay)
			silencer.Mutes(ctx, alert)
			must(0, b.Merge(must(a.MarshalBinary())))

			time.Sleep(time.Hour)
			active := must(b.CountState(ctx, silence.SilenceStateActive))
			if got := silencer.Mutes(ctx, alert); active != 1 || got != want {
				t.Errorf("gossip after %v: %d active, muted %v; want 1, %v", delay, active, got, want)
			}
		})
	}
}
