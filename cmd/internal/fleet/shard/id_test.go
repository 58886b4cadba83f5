package shard

import (
	"fmt"
	"strings"
	"testing"
)

func TestFromEnv(t *testing.T) {
	for env, want := range map[string]string{
		"":                                  "1/1",
		"ID=0 MIN=0 MAX=3 COUNT=4 STEP=1":   "1/4",
		"ID=4 MIN=1 MAX=4":                  "4/4",
		"ID=20 MIN=10 MAX=40 STEP=10":       "2/4",
		"ID=5 MIN=1 MAX=7 COUNT=3 STEP=1":   "has gaps",
		"ID=5":                              `SLURM_ARRAY_TASK_MIN="" is not a number`,
		"JOB_COMPLETION_INDEX=0 SHARDS=8":   "1/8",
		"JOB_COMPLETION_INDEX=0":            "set IJONGO_SHARDS",
		"JOB_COMPLETION_INDEX=8 SHARDS=8":   "shard 9 of 8",
		"JOB_COMPLETION_INDEX=one SHARDS=8": "is not a number",
	} {
		vars := make(map[string]string)
		for v := range strings.FieldsSeq(env) {
			name, value, _ := strings.Cut(v, "=")
			vars[name], vars["SLURM_ARRAY_TASK_"+name], vars["IJONGO_"+name] = value, value, value
		}
		id, err := FromEnv(func(name string) string { return vars[name] })
		if err == nil && id.String() != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, %v; want %s", env, id, err, want)
		}
	}
}

func TestParse(t *testing.T) {
	if id, err := Parse("3/16"); err != nil || id != (ID{3, 16}) {
		t.Errorf("3/16 is %v, %v", id, err)
	}
	for text, want := range map[string]string{
		"":                       "not two numbers",
		"3":                      "not two numbers",
		"3/":                     "not two numbers",
		"/3":                     "not two numbers",
		"1/2/3":                  "not two numbers",
		"1/2x":                   `"2x" is not a whole number`,
		"$I/4":                   `"$I" is not a whole number`,
		"1/99999999999999999999": "99999999999999999999 is out of range",
		"0/0":                    "there must be at least one shard",
		"-1/-1":                  "there must be at least one shard",
		"0/2":                    "shards count from 1 (write 1/2 for the first)",
		"5/4":                    "there is no shard 5 of 4 (write 4/4 for the last)",
	} {
		if _, err := Parse(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestSeedsAreDisjoint(t *testing.T) {
	seen := make(map[uint64]string)
	for i := 1; i <= 4; i++ {
		for before := range 3 {
			for _, seed := range []uint64{0, 1, seedGap - 1} {
				own, who := ID{i, 4}.Seed(seed, before), fmt.Sprint(i, before, seed)
				if other, ok := seen[own]; ok {
					t.Errorf("%s and %s have seed %d", who, other, own)
				}
				seen[own] = who
			}
		}
	}
}
