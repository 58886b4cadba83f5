package defaults

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func require(t *testing.T, version string) {
	before := Required
	Required = version
	t.Cleanup(func() { Required = before })
}

func TestOrder(t *testing.T) {
	ascending := []string{
		releaseB4a9dbf, "v0.0.0-20261226160128-e4f03505021a", release1b1ab79, "v0.0.0-20261229163240-39ab377dae75", release3756d54,
		"v0.0.0-20261231110952-168117f006a9", releaseBc3f1db, "v0.0.0-20270102023345-717b8f69fd39", releaseC14fc5b,
		"v0.0.0-20270103043254-946e989e0d1a", releaseBcbc45f,
		"v0.0.1", "v0.1.0-rc.1", "v0.1.0", "v0.1.1-0.20270101000000-0123456789ab", "v0.1.1", "v0.9.0", "v0.10.0", "v1.0.0",
	}
	for i, a := range ascending {
		for j, b := range ascending {
			if got := isAfter(a, b); got != (i > j) {
				t.Errorf("isAfter(%s, %s) = %v", a, b, got)
			}
		}
	}
}

func TestOn(t *testing.T) {
	oneOfEachRelease := []Default{StopAndJoin, Outages, DeviceSync, SealedHost, Determinism}
	for version, has := range map[string]int{
		"v0.0.0-20261226010804-b4a9dbfd38e3": 0,
		"v0.0.0-20261226160128-e4f03505021a": 1, // what 1b1ab79 pins
		"v0.0.0-20261226182442-1b1ab7983c0a": 1,
		"v0.0.0-20261229163240-39ab377dae75": 2, // what 3756d54 pins
		"v0.0.0-20261229212339-3756d54b606f": 2,
		"v0.0.0-20261230010000-0123456789ab": 3,
		"v0.0.0-20261231110952-168117f006a9": 3, // what bc3f1db8 pins
		"v0.0.0-20261231133548-bc3f1db84fc1": 3,
		"v0.0.0-20261231170000-0123456789ab": 4,
		"v0.0.0-20270102023345-717b8f69fd39": 4, // what c14fc5ba pins
		"v0.0.0-20270102023346-c14fc5ba0c5f": 4,
		"v0.0.0-20270102080000-0123456789ab": 5,
		"v0.0.0-20270103043254-946e989e0d1a": 5, // what bcbc45f7 pins
		"v0.0.0-20270103043254-bcbc45f77e27": 5,
		"v0.1.0":                             5,
		"v0.0.0-00010101000000-000000000000": 5,
		"v0.0.0":                             5,
		"":                                   5,
	} {
		require(t, version)
		for i, d := range oneOfEachRelease {
			if d.On() != (i < has) {
				t.Errorf("with %q, %q is on: %v", version, d, d.On())
			}
		}
	}
}

func TestOnDoesNotAllocate(t *testing.T) {
	require(t, release1b1ab79)
	if n := testing.AllocsPerRun(10, func() { DeviceSync.On() }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestAdvise(t *testing.T) {
	require(t, "v0.0.0")
	if got := Advise("", true, nil); got != "" || len(Names()) != len(table) {
		t.Errorf("the newest version has %q, and the advice %q", Names(), got)
	}
	require(t, release1b1ab79)
	if got := Advise("", true, nil); !strings.Contains(got, "adds long outages, ") || strings.Contains(got, "Stop") {
		t.Errorf("for a cluster: %s", got)
	}
	if got := Advise("", true, map[Default]bool{Outages: true}); strings.Contains(got, "long outages") {
		t.Errorf("for a cluster with its own outages: %s", got)
	}
	if got := Advise("", false, nil); !strings.Contains(got, "adds an error if every run is skipped, the verdict as the exit code of status, random numbers, ") {
		t.Errorf("for another target: %s", got)
	}
	require(t, "")
	if got := Advise("", false, nil); got != "" || StatusVerdict.On() {
		t.Errorf("without a requirement, status has the verdict: %v, and the advice is %q", StatusVerdict.On(), got)
	}
}

func TestTheManualHasEveryRow(t *testing.T) {
	manual, err := os.ReadFile("../../../../docs/reference/compatibility.md")
	if os.IsNotExist(err) {
		t.Skip("this module is not in its repository")
	} else if err != nil {
		t.Fatal(err)
	}
	text := regexp.MustCompile("[`[]|\\]\\(.*?\\)").ReplaceAllString(string(manual), "") // without markup
	releases := regexp.MustCompile(`The releases so far are .*`).FindString(text)
	for _, r := range table {
		commit := r.after[strings.LastIndexByte(r.after, '-')+1:]
		if len(commit) == 12 {
			commit = commit[:7]
		}
		if !strings.Contains(releases, " "+commit) {
			t.Errorf("%q is added after %s, which docs/reference/compatibility.md does not list as a release", r.Default, commit)
		}
		if want := `\| ` + commit + `\w? \| ` + regexp.QuoteMeta(r.words); !regexp.MustCompile(want).MatchString(text) {
			t.Errorf("docs/reference/compatibility.md has no row that begins with %q", want)
		}
	}
}
