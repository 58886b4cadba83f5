package causes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

const soon = 3 * time.Millisecond

func crashAt(key, state string) bug {
	return anyDeed(key, "", func(d deed) bool { return d.is(cause.Crashes...) && d.within(state, soon) })
}

func by(key, log string, verbs ...scenario.Verb) bug {
	return anyDeed(key, log, func(d deed) bool { return d.is(verbs...) })
}

// fullThenCrash fails if a machine crashes after its disk was full.
func fullThenCrash(_ *scenario.Scenario, deeds []deed) (key, log string) {
	full := slices.IndexFunc(deeds, func(d deed) bool { return d.is(scenario.FillDisk) })
	if full >= 0 && slices.ContainsFunc(deeds[full:], func(d deed) bool { return d.is(cause.Crashes...) }) {
		return "lost", ""
	}
	return "", ""
}

func TestMeasure(t *testing.T) {
	h, _ := harness(func(s *scenario.Scenario, deeds []deed) (string, string) {
		if codec, _ := s.Set.Lookup("codec"); codec != "s2" {
			return "", ""
		}
		return crashAt("lost", "acked")(s, deeds)
	})
	// The kill has no state of its own, and keeps its time without the pause.
	s, key := failing(t, h, "set codec = s2\nset size = 5\nwhen rotates: skew it by 1s\nwhen acked: pause it for 1s\nafter 1ms: kill it\nafter 1s: wait")
	study, err := cause.Measure(lab.New(t.Context(), h, withKey(key)), s, 10, edit.Acting(s))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, n := range study.Needs {
		got = append(got, fmt.Sprint(n.Step, n.Setting.Name, " ", n.Without.Hits, " ", n.Needed))
	}
	want := []string{"0 10 false", "1 10 false", "2 0 true", "-1codec 0 true", "-1size 10 false"}
	if !slices.Equal(got, want) || study.Rate.Hits != 10 || study.Faultless != (lab.Rate{Runs: 10}) || !study.NeedsFaults(s) {
		t.Errorf("needs %q of %+v, without faults %+v; want %q", got, study.Rate, study.Faultless, want)
	}
	if string(study.Failing[0].Format()) != string(s.Format()) || len(study.Passing) != 30 {
		t.Errorf("%d passing runs; the first failing one is\n%s", len(study.Passing), study.Failing[0].Format())
	}
}

func TestVariationsDoNotWaitLong(t *testing.T) {
	h, _ := harness(crashAt("lost", "acked"))
	s, key := failing(t, h, "when acked: kill it")
	study, err := cause.Measure(lab.New(t.Context(), h, withKey(key)), s, 8, edit.Acting(s))
	if err != nil {
		t.Fatal(err)
	}
	for _, got := range study.Passing {
		if got.Timeout != cause.LeastTimeout {
			t.Fatalf("a variation is\n%s", got.Format())
		}
	}
	if len(study.Passing) == 0 || s.Timeout != 0 {
		t.Errorf("%d variations pass, and the scenario's own timeout is %v", len(study.Passing), s.Timeout)
	}
}

func TestOf(t *testing.T) {
	always := func(*scenario.Scenario, []deed) (string, string) { return "lost", "" }
	torn := anyDeed("lost", "", func(d deed) bool { return d.is(scenario.PowerCut) && d.within("acked", soon) && d.luck < 0.15 })
	// The rewritten file is synced by the next write, unless the clients are kept away. It is seldom torn.
	unsynced := func(_ *scenario.Scenario, deeds []deed) (string, string) {
		window := soon
		for _, d := range deeds {
			switch {
			case d.is(scenario.Block):
				window = time.Minute
			case !d.is(scenario.PowerCut) || !d.within("compacts", window):
			case d.luck < 0.1:
				return "torn", ""
			default:
				return "lost", ""
			}
		}
		return "", ""
	}
	call := anyDeed("lost", "", func(d deed) bool { return d.Name == "purge" })
	for _, c := range []struct {
		bug         bug
		steps, want string
	}{
		{crashAt("lost", "acked"), "at 1ms: pause a for 1ms\nwhen acked on a: powercut it for 1s", "kill when acked"},
		{by("lost", "", scenario.PowerCut), "when acked: powercut it", "powercut"},
		{crashAt("lost", "acked"), "at 501ms: kill a", "kill at certain times"},
		{unsynced, "at 1ms: block a to harness\nwhen compacts: powercut it", "powercut when compacts"},
		{torn, "when acked: powercut it", "powercut when acked"},
		{fullThenCrash, "at 1s: filldisk a for 1s\nafter 2s: stop a", "filldisk, then kill"},
		{always, "at 1s: kill a", "no fault"},
		{call, "at 1s: do purge keep=1 on a\nat 2s: kill a", "do purge, and no fault"},
		{crashAt("lost", "acked"), "when acked: kill it\nwhen acked: kill it", "kill when acked"},
		{fullThenCrash, "at 1s: filldisk a for 1s\nafter 2s: stop a\nafter 2s: stop a\nafter 2s: stop a", "filldisk, then kill"},
		{by("lost", "", scenario.Kill, scenario.Pause), "at 1s: kill a\nat 2s: pause a", "not known"},
		{by("lost", "", scenario.Kill), "at 1s: kill a" + strings.Repeat("\nafter 1s: reset a to harness", cause.MostSteps), "not known"},
	} {
		h, _ := harness(c.bug)
		if got := causeOf(t, h, c.steps).String(); got != c.want {
			t.Errorf("%s\nneeds %s, want %s", c.steps, got, c.want)
		}
	}
}

// Each case has the ways to each of its bugs. Any two ways are one cause if they are of one bug, and fail one check.
func TestSame(t *testing.T) {
	twoChecks := func(s *scenario.Scenario, deeds []deed) (string, string) {
		key, _ := by("lost", "", scenario.PowerCut)(s, deeds)
		if key != "" && deeds[0].luck < 0.5 {
			key = "stale"
		}
		return key, ""
	}
	for name, c := range map[string]struct {
		bugs []bug
		ways [][]string
	}{
		"one bug by any crash": {
			[]bug{crashAt("lost", "acked")},
			[][]string{{"when acked: kill it", "when acked: powercut it", "when acked: after 1ms, stop it", "when queued: kill it",
				"when acked: delay it by 3s\nafter 100ms: kill a", "when queued: delay it by 3s\nafter 200ms: powercut a"}},
		},
		"a retry that duplicates": {
			[]bug{by("twice", "retrying", scenario.Pause, scenario.Reset, scenario.Slow, scenario.Partition)},
			[][]string{{"at 1s: pause a for 1s", "when acked: reset it to harness", "at 2s: slow a to harness by 1s", "at 1s: partition a from harness"}},
		},
		"a leader that acknowledges early": {
			[]bug{anyDeed("lost", "", func(d deed) bool {
				return d.is(scenario.Kill, scenario.Partition, scenario.Block) && d.within("acked", soon)
			})},
			[][]string{{"when acked: kill it", "when acked: partition it from harness", "when queued: block it to harness"}},
		},
		"kills at different states": {
			[]bug{crashAt("lost", "acked"), crashAt("lost", "compacts"), crashAt("lost", "rotates")},
			[][]string{{"when acked: kill it", "at 501ms: kill a"}, {"when compacts: kill it", "when compacts: powercut it"}, {"when rotates: kill it"}},
		},
		"kills at different states that recover alike": {
			[]bug{anyDeed("lost", "replaying", func(d deed) bool { return d.within("acked", soon) || d.within("rotates", soon) })},
			[][]string{{"when acked: kill it"}, {"when rotates: kill it"}},
		},
		"different moves": {
			[]bug{by("lost", "", scenario.PowerCut), fullThenCrash, by("lost", "", scenario.Partition, scenario.Drop)},
			[][]string{{"at 1s: powercut a"}, {"at 1s: filldisk a\nafter 1s: kill a"}, {"at 1s: partition a from harness", "at 1s: drop a to harness by 50%"}},
		},
		"a further move, and another message": {
			[]bug{fullThenCrash, by("lost: refused", "", scenario.Kill)},
			[][]string{{"at 1s: kill a"}, {"at 1s: filldisk a\nafter 1s: kill a"}},
		},
		"a further move, and the same message": {
			[]bug{fullThenCrash, anyDeed("lost", "", func(d deed) bool { return d.For == time.Minute })},
			[][]string{{"at 1s: kill a for 1m"}, {"at 1s: filldisk a\nafter 1s: kill a"}},
		},
		"one move, and other traits": {
			[]bug{
				anyDeed("lost", "left", func(d deed) bool { return d.For == time.Second }),
				anyDeed("lost", "right", func(d deed) bool { return d.For == time.Minute }),
			},
			[][]string{{"at 1s: kill a for 1s"}, {"at 1s: kill a for 1m"}},
		},
		"two checks at one state": {
			[]bug{anyDeed("stale", "", func(d deed) bool { return d.within("acked", soon) && d.For == time.Second }), crashAt("lost", "acked"), crashAt("late", "rotates")},
			[][]string{{"when acked: kill it for 1s", "when acked: kill it"}, {"when rotates: kill it"}},
		},
		"two checks by the seed": {
			[]bug{twoChecks},
			[][]string{{"at 1s: powercut a", "seed 1\nat 1s: powercut a", "seed 2\nat 1s: powercut a", "seed 3\nat 1s: powercut a", "seed 4\nat 1s: powercut a"}},
		},
		"two checks that need only a kill": {
			[]bug{anyDeed("stale", "", func(d deed) bool { return d.For == time.Second }), by("lost", "", scenario.Kill)},
			[][]string{{"at 1s: kill a for 1s"}, {"at 1s: kill a"}},
		},
	} {
		h, _ := harness(c.bugs...)
		var causes []*cause.Cause
		var bugs []int
		for bug, ways := range c.ways {
			for _, steps := range ways {
				causes, bugs = append(causes, causeOf(t, h, steps)), append(bugs, bug)
			}
		}
		for i, a := range causes {
			for j, b := range causes {
				if got := a.IsSame(b); i != j && got != (bugs[i] == bugs[j] && a.Key == b.Key) {
					t.Errorf("%s: Same is %v for %v (%s: %v) and %v (%s: %v)", name, got, a.Scenario.Steps, a.Key, a, b.Scenario.Steps, b.Key, b)
				}
			}
		}
	}
}

// A failure whose needs are not known has a cause only if its runs make the moves of that.
func TestSameUnknown(t *testing.T) {
	h, _ := harness(crashAt("lost", "acked"), crashAt("lost", "rotates"))
	long := causeOf(t, h, "at 501ms: kill a"+strings.Repeat("\nafter 1s: reset a to harness", cause.MostSteps))
	same, other := causeOf(t, h, "when acked: kill it"), causeOf(t, h, "when rotates: kill it")
	if got := []bool{long.IsSame(same), long.IsSame(other), other.IsSame(long)}; !slices.Equal(got, []bool{true, false, false}) {
		t.Errorf("Same is %v", got)
	}
	padded := causeOf(t, h, "at 1ms: wait\nwhen acked: kill it")
	if !same.Better(long) || long.Better(same) || same.Better(same) || !same.Better(padded) || causeOf(t, h, "at 501ms: kill a").Better(padded) {
		t.Error("only a shorter scenario that names its state is better")
	}
}

// Several moves at an instant that has no state are no evidence of the same cause as those moves at another state.
func TestSameInstants(t *testing.T) {
	h, _ := harness(func(s *scenario.Scenario, deeds []deed) (string, string) {
		if len(deeds) > 0 && (deeds[0].within("acked", soon) || deeds[0].within("rotates", soon)) {
			return fullThenCrash(s, deeds)
		}
		return "", ""
	})
	named, timed := causeOf(t, h, "when acked: filldisk it\nafter 1s: kill a"), causeOf(t, h, "at 5.001s: filldisk a\nafter 1s: kill a")
	if named.IsSame(timed) || timed.IsSame(named) {
		t.Errorf("%v and %v are one cause", named, timed)
	}
}

func TestAscribe(t *testing.T) {
	h, m := harness(crashAt("lost", "acked"), crashAt("lost", "compacts"), by("lost", "", scenario.Reset))
	known := causeOf(t, h, "when acked: kill it")
	for steps, want := range map[string]string{ // what is left of a run that has another cause
		"at 100ms: pause a for 1ms\nat 501ms: powercut a\nat 2s: kill a": "",
		"when queued: stop it":                            "",
		"when acked: delay it by 1s\nafter 100ms: kill a": "",
		"when compacts: kill it":                          "[when compacts: kill it]",
		"when acked: kill it for 0s\nat 561ms: kill a":    "[when acked: wait at 561ms: kill a]",
		"when acked: pause it\nat 1s: reset a to harness": "[when acked: pause it at 1s: reset a to harness]",
	} {
		s, key := failing(t, h, steps)
		m.runs = 0
		a, err := ascribe(t, h, []*cause.Cause{known}, s, key)
		switch got, rest := a.Cause, a.Rest; {
		case err != nil:
			t.Fatal(err)
		case want == "" && (got != known || m.runs != 2), want != "" && (got != nil || fmt.Sprint(rest.Steps) != want):
			t.Errorf("%s\nhas the cause %v after %d runs, or is %v", steps, got, m.runs, rest)
		}
	}
}

// A cause that any kill leads to explains only the runs that have its traits.
func TestAscribeByTraits(t *testing.T) {
	h, _ := harness(anyDeed("lost", "replaying", func(d deed) bool { return d.For == time.Second }), crashAt("lost", "acked"))
	known := []*cause.Cause{causeOf(t, h, "at 1s: kill a for 1s")}
	for steps, want := range map[string]bool{"at 3s: stop a for 1s": true, "when acked: kill it": false} {
		s, key := failing(t, h, steps)
		if got, err := ascribe(t, h, known, s, key); err != nil || (got.Cause != nil) != want {
			t.Errorf("%s: cause %v, %v", steps, got, err)
		}
	}
}

// A known bug that any kill leads to does not explain a run that also does something new, unless a
// run that passes does that too.
func TestAcceptedCauseDoesNotExplainForeignCode(t *testing.T) {
	late := func(d deed) bool { return d.is(scenario.Kill) && d.at > 3*time.Second }
	h, _ := harness(anyDeed("lost", "compacting", late), by("lost", "", scenario.Kill))
	known := causeOf(t, h, "at 1s: kill a")
	s, key := failing(t, h, "at 8s: kill a")
	if a, err := ascribe(t, h, []*cause.Cause{known}, s, key); err != nil || a.Cause != known {
		t.Fatalf("before it is accepted: %+v, %v", a, err)
	}
	known.Accept()
	a, err := ascribe(t, h, []*cause.Cause{known}, s, key)
	if err != nil || a.Cause != nil || len(a.Foreign) != 1 || a.Foreign[0].Name != "compacting" {
		t.Errorf("a late kill: %+v, %v", a, err)
	}
	other := causeOf(t, h, "at 8s: kill a")
	if known.IsSame(other) {
		t.Errorf("%v and %v are one cause", known, other)
	}
	early, _ := failing(t, h, "at 300ms: pause a for 1ms\nat 700ms: kill a")
	if a, err := ascribe(t, h, []*cause.Cause{known}, early, key); err != nil || a.Cause != known {
		t.Errorf("another early kill: %+v, %v", a, err)
	}
	other.Accept()
	if a, err := ascribe(t, h, []*cause.Cause{known, other}, s, key); err != nil || a.Cause == nil {
		t.Errorf("a late kill, when both are accepted: %+v, %v", a, err)
	}
}

func TestNeedsLessThan(t *testing.T) {
	h, _ := harness(crashAt("lost", "acked"))
	c := causeOf(t, h, "when acked: powercut it")
	for stated, want := range map[string]bool{
		"":                                     false,
		"no fault":                             false,
		"kill":                                 false,
		"kill when renamed":                    false,
		"kill at certain times":                false,
		"powercut when acked":                  true,
		"partition, then kill when acked":      true,
		"kill when acked; with compression=s2": true,
		Finder{}.Stated(c.Scenario):            true,
	} {
		if got := c.NeedsLessThan(stated); got != want {
			t.Errorf("%q needs less than %q: %v", c, stated, got)
		}
	}
}

func TestAStudySharesTheRunsOfTheRate(t *testing.T) {
	h, _ := harness(anyDeed("lost", "", func(d deed) bool { return d.is(scenario.Kill) }))
	s, key := failing(t, h, "at 1s: kill a")
	alone, shared := lab.New(t.Context(), h, withKey(key)), lab.New(t.Context(), h, withKey(key))
	shared.SeedRate(s, shrink.RateSeeds) // as the shrinker does at its end
	for _, l := range []*lab.Lab{alone, shared} {
		if _, err := (Finder{}).Of(l, s, key, cause.Thoroughly); err != nil {
			t.Fatal(err)
		}
	}
	if shared.Runs != alone.Runs {
		t.Errorf("the rate and the study take %d runs, and the study alone %d", shared.Runs, alone.Runs)
	}
}

func TestHangsAreToldApartByTheirWaits(t *testing.T) {
	hang := func(operation, state, positions string) bug {
		return anyDeed("deadlock", waitsAt+positions, func(d deed) bool { return d.is(scenario.Do) && d.Name == operation && d.within(state, soon) })
	}
	h, _ := harness(hang("put", "acked", "db.go:10"), hang("delete", "acked", "db.go:10 db.go:30"), hang("put", "compacts", "db.go:20"))
	put, del := causeOf(t, h, "at 501ms: do put on a"), causeOf(t, h, "at 501ms: do delete on a")
	late := causeOf(t, h, "at 561ms: do put on a")
	if !put.IsSame(del) || !del.IsSame(put) {
		t.Error("two operations that hang at one place are two bugs")
	}
	if put.IsSame(late) || late.IsSame(put) {
		t.Error("one operation that hangs at two places is one bug")
	}
}
