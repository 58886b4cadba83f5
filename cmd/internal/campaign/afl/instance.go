package afl

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	ijonafl "github.com/ijongo/ijongo/runtime/tool/afl"
)

// An Instance is one of several afl-fuzz that share a directory.
type Instance struct {
	Version string // of afl-fuzz
	Name    string // of its directory in Sync
	Number  int    // 0 for the main instance
	Sync    string // directory with the directories of all instances
	Seeds   string // directory of inputs to start from; empty to go on with the queue of the instance
	Target  []string
	Seed    uint64        // of this instance
	Execs   uint64        // runs after which it ends, earlier sessions included; 0 is no limit
	Timeout time.Duration // of a run; 0 is none

	Dictionary string // file, in AFL's format
	Mutator    string // shared object
	Records    bool   // inputs are made of records; trimming would cut them apart

	Feedback []string // that the target reports; nil for its default
	Goal     string   // only annotations with it guide; "" for all
	MemLimit int64    // of the target, in bytes; 0 is none
	Tally    string   // file in which the target counts its runs
}

// longest stands for no timeout: afl-fuzz always has one.
const longest = 24 * time.Hour

// timeout returns the timeout in milliseconds. afl-fuzz accepts no less than 5.
func (i *Instance) timeout() string {
	return strconv.FormatInt(max(5, cmp.Or(i.Timeout, longest).Milliseconds()), 10)
}

// schedules are the power schedules that the guide of AFL++ recommends for secondary
// instances, one for each.
var schedules = []string{"explore", "fast", "coe", "lin", "quad", "exploit", "rare"}

// Args returns the arguments of afl-fuzz.
func (i *Instance) Args() []string {
	role := "-M"
	if i.Number > 0 {
		role = "-S"
	}
	args := []string{role, i.Name, "-i", cmp.Or(i.Seeds, "-"), "-o", i.Sync, "-t", i.timeout(), "-m", "none", "-s", strconv.FormatUint(i.Seed, 10)}
	if i.Number > 0 {
		args = append(args, "-p", schedules[(i.Number-1)%len(schedules)])
	}
	if i.Number%10 == 9 { // one of ten
		args = append(args, "-Z")
	}
	if i.Execs > 0 {
		args = append(args, "-E", strconv.FormatUint(i.Execs, 10))
	}
	if i.Dictionary != "" {
		args = append(args, "-x", i.Dictionary)
	}
	return append(append(args, "--"), i.Target...)
}

// Env returns env with the settings for the instance and its target. It keeps the
// settings of the user for afl-fuzz.
func (i *Instance) Env(env []string) []string {
	set := make(map[string]bool)
	for _, v := range env {
		name, _, _ := strings.Cut(v, "=")
		set[name] = true
	}
	out := slices.Clone(env)
	for _, v := range i.defaults(set["AFL_TRY_AFFINITY"]) {
		if name, _, _ := strings.Cut(v, "="); !set[name] {
			out = append(out, v)
		}
	}
	if i.Mutator != "" {
		out = append(out, "AFL_CUSTOM_MUTATOR_LIBRARY="+i.Mutator)
	}
	if i.Feedback != nil {
		out = append(out, ijonafl.EnvFeedback+"="+strings.Join(i.Feedback, ","))
	}
	if i.Goal != "" {
		out = append(out, ijonafl.EnvGoal+"="+i.Goal)
	}
	out = append(out, fmt.Sprintf("%s=%d", ijonafl.EnvMemLimit, i.MemLimit))
	if i.Tally != "" {
		out = append(out, ijonafl.EnvTally+"="+i.Tally)
	}
	return out
}

// defaults returns settings for afl-fuzz that suit a Go target and a shared directory. bind
// says that the user wants the instance to be bound to a core.
func (i *Instance) defaults(bind bool) []string {
	list := []string{
		"AFL_NO_UI=1",
		"AFL_SKIP_CPUFREQ=1",
		"AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1", // the target turns every end of a run into a status
		"AFL_HANG_TMOUT=" + i.timeout(),
		"AFL_FORKSRV_INIT_TMOUT=60000",
		"AFL_IMPORT_FIRST=1",
		"AFL_SYNC_TIME=1", // minutes
		"AFL_FAST_CAL=1",  // three runs of a new input instead of seven or eight; at first these are most runs
		"AFL_NO_CRASH_README=1",
	}
	if atLeast(i.Version, 4, 20) { // an older one waits for two seconds if it does not know a name
		list = append(list,
			"AFL_IGNORE_SEED_PROBLEMS=1",
			"AFL_FUZZER_STATS_UPDATE_INTERVAL=1", // seconds
			"AFL_NO_FASTRESUME=1",                // that file depends on the feedback, which may change
		)
	}
	if !bind {
		list = append(list, "AFL_NO_AFFINITY=1") // there may be fewer cores than instances
	}
	if i.Mutator != "" {
		list = append(list, "AFL_CUSTOM_MUTATOR_ONLY=1")
	}
	if i.Records || i.Number%5 > 2 || i.Number%5 == 1 { // three of five, as the guide says
		list = append(list, "AFL_DISABLE_TRIM=1")
	}
	return list
}

// atLeast reports whether version, such as 4.04c, is major.minor or later. It reports
// false for a version of another form.
func atLeast(version string, major, minor int) bool {
	var x, y int
	_, err := fmt.Sscanf(version, "%d.%d", &x, &y)
	return err == nil && (x > major || x == major && y >= minor)
}

var instanceName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,32}$`)

// CheckName returns an error if an instance cannot have that name.
func CheckName(name string) error {
	if !instanceName.MatchString(name) {
		return fmt.Errorf("afl-fuzz does not accept the instance name %s (at most 32 letters, digits, and _-)", name)
	}
	return nil
}
