package scaffold

import (
	"context"
	"errors"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Candidates returns suggestions for the servers of a cluster and their dependencies: twice as
// many as n, since runs drop some.
func Candidates(ctx context.Context, t *target.Target, n int) ([]suggest.Suggestion, error) {
	ctx, compiler, err := t.Package.Compiler(t.Context(ctx), t.Logf)
	if err != nil {
		return nil, err
	}
	sidecars, err := otherSidecars(t.Package.Dir)
	if err != nil {
		return nil, err
	}
	o := suggest.Options{Compiler: compiler, Dependencies: true, Sidecars: sidecars}
	return o.Find(ctx, t.Package.Dir, t.Package.Servers(), 2*n)
}

// otherSidecars returns the sidecars of a package, except the one that new suggestions replace.
func otherSidecars(dir string) ([]string, error) {
	list, err := buildid.Sidecars(dir)
	return slices.DeleteFunc(list, func(name string) bool { return filepath.Base(name) == SidecarFile }), err
}

// A Census runs an input, and records the states that it visits.
type Census func(ctx context.Context, input []byte) (wire.Outcome, error)

// Drop runs a binary that has the candidates in its [SidecarFile]: without faults, with the [Faults]
// and with some schedules. It drops all but the best n of those that can steer a search.
func (t Times) Drop(ctx context.Context, census Census, b *build.Binary, schedules [][]byte, candidates []suggest.Suggestion, n int) error {
	trial := suggest.Trial{Manifest: b.Manifest, Sidecar: SidecarFile, Visited: map[string]bool{}}
	inputs := append([][]byte{[]byte(Calm)}, schedules...)
	for i := 0; i < len(inputs); i++ {
		o, err := census(ctx, inputs[i])
		if err != nil {
			return err
		}
		for _, r := range o.Records() {
			if r.Kind == wire.Visited || r.Kind == wire.Changed {
				trial.Visited[r.Name] = true
			}
			if i == 0 && r.At > t.Startup+quiet {
				trial.Steady = append(trial.Steady, r)
			}
		}
		if i == 0 && o.Played != nil {
			for _, action := range Faults(o.Played.Machines) {
				inputs = append(inputs, []byte(t.Scenario(action)))
			}
		}
	}
	return trial.Drop(candidates, n)
}

// Try builds a cluster with candidates and drops some, as [Times.Drop] does. It leaves the
// package and its campaign as they are.
func Try(ctx context.Context, t *target.Target, candidates []suggest.Suggestion, n int) (err error) {
	temp, err := lease.Temp("suggest")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, temp.Remove()) }()
	sidecar := filepath.Join(temp.Dir, SidecarFile)
	if err := create(sidecar, suggest.Sidecar(candidates)); err != nil {
		return err
	}
	others, err := otherSidecars(t.Package.Dir)
	if err != nil {
		return err
	}
	with := *t
	with.Info.Annotations = append(others, sidecar)
	return with.Borrow(ctx, func(b *build.Binary) error {
		d, err := with.Describe(ctx, b)
		if err != nil {
			return err
		}
		whole := with.Process(b)
		whole.Env = append(whole.Env, wire.EnvWholeTimeline+"=1")
		runner := process.NewRunner(whole, with.Info.Timeout)
		defer runner.Fresh()
		calm, err := runner.Run(ctx, []byte(Calm), true)
		if err != nil {
			return err
		}
		if calm.Ending != wire.OK {
			return errors.New("a run without faults fails (ijongo replay of the package shows it)")
		}
		if why := Examine(calm.Played).Unformed; why != "" {
			t.Logf("the cluster does not seem to have formed, so good suggestions may be dropped: %s", why)
		}
		startup, err := MeasureStartup(func(input []byte) (wire.Outcome, error) { return runner.Run(ctx, input, true) }, calm)
		if err != nil {
			return err
		}
		return Times{Startup: startup}.Drop(ctx, runner.Census, b, Schedules(d.Layout), candidates, n)
	})
}
