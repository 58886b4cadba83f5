package shard

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Limits of a store.
const (
	MaxCount = 4096 // shards
	MaxJob   = 200  // bytes in the name of a job
)

// An ID says which of a campaign's shards this is. Index counts from 1.
type ID struct{ Index, Count int }

func (id ID) String() string { return fmt.Sprintf("%d/%d", id.Index, id.Count) }

func (id ID) valid() bool { return 1 <= id.Index && id.Index <= id.Count }

// Parse parses I/N. Its error says what is wrong, without repeating the text.
func Parse(text string) (ID, error) {
	const example = "write 3/16 for the third of 16 machines"
	index, count, _ := strings.Cut(text, "/")
	if index == "" || count == "" || strings.Contains(count, "/") {
		return ID{}, fmt.Errorf("not two numbers with a slash between them (%s)", example)
	}
	var numbers [2]int
	for i, part := range []string{index, count} {
		var err error
		if numbers[i], err = strconv.Atoi(part); errors.Is(err, strconv.ErrRange) {
			return ID{}, fmt.Errorf("%.40s is out of range (%s)", part, example)
		} else if err != nil {
			return ID{}, fmt.Errorf("%.40q is not a whole number (%s)", part, example)
		}
	}
	id := ID{numbers[0], numbers[1]}
	switch {
	case id.Count < 1:
		return ID{}, fmt.Errorf("there must be at least one shard (%s)", example)
	case id.Index < 1:
		return ID{}, fmt.Errorf("shards count from 1 (write %v for the first)", ID{1, id.Count})
	case id.Index > id.Count:
		return ID{}, fmt.Errorf("there is no shard %d of %d (write %v for the last)", id.Index, id.Count, ID{id.Count, id.Count})
	}
	return id, nil
}

// Environment variables for what a scheduler does not tell.
const (
	EnvCount = "IJONGO_SHARDS"
	EnvJob   = "IJONGO_JOB"
)

// FromEnv returns the place of this process in a Slurm job array or an Indexed Job
// of Kubernetes, and 1/1 outside of them.
func FromEnv(getenv func(string) string) (ID, error) {
	var err error
	number := func(name string) int {
		n, bad := strconv.Atoi(getenv(name))
		if err == nil && (bad != nil || n < 0) {
			err = fmt.Errorf("%s=%q is not a number (set it, or write -shard I/N)", name, getenv(name))
		}
		return n
	}
	id := ID{1, 1}
	switch {
	case getenv("SLURM_ARRAY_TASK_ID") != "":
		first, step := number("SLURM_ARRAY_TASK_MIN"), 1
		if getenv("SLURM_ARRAY_TASK_STEP") != "" {
			step = max(1, number("SLURM_ARRAY_TASK_STEP"))
		}
		id = ID{(number("SLURM_ARRAY_TASK_ID")-first)/step + 1, (number("SLURM_ARRAY_TASK_MAX")-first)/step + 1}
		if getenv("SLURM_ARRAY_TASK_COUNT") != "" && number("SLURM_ARRAY_TASK_COUNT") != id.Count && err == nil {
			err = errors.New("the job array has gaps (submit a range such as --array=1-16, or write -shard I/N)")
		}
	case getenv("JOB_COMPLETION_INDEX") != "":
		if getenv(EnvCount) == "" {
			return ID{}, errors.New("JOB_COMPLETION_INDEX is set, but not the number of shards (set " + EnvCount + " to the Job's completions)")
		}
		id = ID{number("JOB_COMPLETION_INDEX") + 1, number(EnvCount)}
	}
	if err == nil && !id.valid() {
		err = fmt.Errorf("the scheduler's variables make this shard %d of %d (correct them, or write -shard I/N)", id.Index, id.Count)
	}
	return id, err
}

// LaterTasks returns the number of this task and of the last one, if this process is part of a
// Slurm job array that begins after task 1. Such an array may repeat tasks of a larger one.
func LaterTasks(getenv func(string) string) (task, last int, ok bool) {
	number := func(name string) int {
		n, _ := strconv.Atoi(getenv("SLURM_ARRAY_TASK_" + name)) // FromEnv reports mistakes
		return n
	}
	return number("ID"), number("MAX"), number("MIN") > 1
}

// JobFromEnv returns the scheduler's name for this job, or "".
func JobFromEnv(getenv func(string) string) string {
	return cmp.Or(getenv(EnvJob), getenv("SLURM_ARRAY_JOB_ID"), getenv("GITHUB_RUN_ID"))
}

// seedGap is the distance between the seeds of shards. Default seeds are below it.
const seedGap = 1_000_000_000

// Seed derives the seed of a shard that has started so many times before. No two shards
// or starts get the same, and the first of all gets the seed itself.
func (id ID) Seed(seed uint64, before int) uint64 {
	return seed + seedGap*uint64(before*id.Count+id.Index-1)
}
