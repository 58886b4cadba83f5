package runner

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/cmd/bench/rig"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Runner runs jobs, and keeps their records. A program that uses one calls [Serve] when it starts.
type Runner struct {
	Dir      string    // has the builds, the records and the finds
	Parallel int       // builds or campaigns at once
	Log      io.Writer // gets a line for each campaign

	Commit, Machine string // for the records
}

// Results returns the file of the records.
func (r *Runner) Results() string { return filepath.Join(r.Dir, "results.jsonl") }

// Run runs the jobs that have no record of the same setup yet, in order. It builds everything first,
// so that all campaigns are of one state of the checkout. It returns the records that the jobs have,
// also with an error.
func (r *Runner) Run(ctx context.Context, jobs []Job) (_ Records, err error) {
	old, err := Load(r.Results())
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	folders, err := r.buildAll(ctx, jobs)
	defer func() {
		for _, f := range folders {
			err = errors.Join(err, f.Close())
		}
	}()
	if err != nil {
		return nil, err
	}
	records := make([]*Record, len(jobs))
	group, running := errgroup.WithContext(ctx)
	group.SetLimit(r.Parallel)
	for i := range jobs {
		records[i] = old.answer(&jobs[i])
		if records[i] == nil {
			group.Go(func() (err error) {
				records[i], err = r.run(running, &jobs[i])
				return err
			})
		}
	}
	err = group.Wait()
	var all Records
	for i, record := range records {
		if record != nil {
			all = append(all, record.until(jobs[i].Limit.CPU))
		}
	}
	return all, err
}

// buildAll prepares the jobs. It returns the locked folders of their builds, also with an error.
func (r *Runner) buildAll(ctx context.Context, jobs []Job) (folders []*folder.Folder, err error) {
	var all []*Job
	controls := map[*Job]*Job{}
	for i := range jobs {
		j := &jobs[i]
		all = append(all, j)
		if s := j.Subject.control(); s != nil {
			controls[j] = &Job{Subject: *s}
			all = append(all, controls[j])
		}
	}
	began := time.Now()
	var mu sync.Mutex
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(r.Parallel)
	for _, sharing := range ordered.Groups(all, (*Job).buildName) {
		group.Go(func() error {
			folder, err := r.build(ctx, sharing)
			if err != nil {
				return fmt.Errorf("building %s: %w", sharing[0].buildName(), err)
			}
			mu.Lock()
			defer mu.Unlock()
			folders = append(folders, folder)
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return folders, err
	}
	for j, control := range controls {
		j.Control = control.Config.Target
	}
	r.logf("the targets were built in %v", time.Since(began).Round(time.Second))
	return folders, nil
}

// build prepares jobs that have one binary, and returns its locked folder.
func (r *Runner) build(ctx context.Context, jobs []*Job) (folder *folder.Folder, err error) {
	first := map[string]*Job{} // by subject and arm
	byEngine := map[Engine]*Job{}
	for _, j := range jobs {
		j.Finds = filepath.Join(r.Dir, "finds")
		key := fmt.Sprintf("%q %q %q", j.Subject.Name, j.Subject.Env, j.Arm.Name)
		if same := first[key]; same != nil {
			j.Config, j.Setup = same.Config, same.Setup
			continue
		}
		if folder != nil { // opening takes the lock
			if err := folder.Close(); err != nil {
				return nil, err
			}
		}
		if folder, err = j.prepare(ctx, filepath.Join(r.Dir, "builds")); err != nil {
			return nil, err
		}
		first[key] = j
		byEngine[j.Arm.Engine] = j
	}
	for _, j := range byEngine {
		if err := j.buildEngine(ctx); err != nil {
			return nil, errors.Join(err, folder.Close())
		}
	}
	return folder, nil
}

// run runs a campaign in namespaces of its own, and stores its record.
func (r *Runner) run(ctx context.Context, j *Job) (*Record, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	record, err := isolate.Call[*Record](ctx, command, j)
	if err != nil {
		return nil, fmt.Errorf("%s, %s, seed %d: %w", j.Subject.Name, j.Arm.Name, j.Seed, err)
	}
	record.Commit, record.Machine = r.Commit, r.Machine
	r.logf("%v", record)
	return record, appendRecord(r.Results(), record)
}

func (r *Runner) logf(format string, args ...any) {
	fmt.Fprintf(r.Log, "%s %s\n", time.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

// command is the argument with which a Runner starts the program again.
const command = "campaign"

// Serve runs a campaign if a [Runner] has started this process for one. It reports whether it has.
func Serve(ctx context.Context) (served bool, err error) {
	if !isolate.Inside() || len(os.Args) != 2 || os.Args[1] != command {
		return false, nil
	}
	return true, isolate.Serve(func(j Job) (*Record, error) {
		r, err := j.run(ctx)
		if err != nil {
			return nil, err
		}
		rig.Reap()
		r.Used = round(rig.ChildrenCPU().Seconds())
		return r, nil
	})
}
