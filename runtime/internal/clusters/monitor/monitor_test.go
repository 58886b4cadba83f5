//go:build go1.27

package monitor

import (
	"strconv"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// The numbers of the known states.
const elected, leads, anyStep = 0, 1, 2

// watching returns a monitor that knows some topics and states.
func watching(w Wants) *Monitor {
	w.Known = new(Known)
	w.Known.SetTopic("elected", Topic{})
	w.Known.SetTopic("role", Topic{Valued: true, Changes: true})
	w.Known.SetTopic("key", Topic{Full: true})
	w.Known.SetTopic("sequence", Topic{Spans: true})
	w.Known.SetTopic("step", Topic{Valued: true, Least: 3, Best: 5})
	w.Known.AddState(elected, "elected", "", false)
	w.Known.AddState(leads, "role", "Leader", false)
	w.Known.AddState(anyStep, "step", "", false)
	m := new(Monitor)
	m.Want(&w)
	return m
}

func see(m *Monitor, v probe.NamedVisit, at Moment) bool {
	return m.See(&abi.Visit{Name: Key(v.Name), Value: Key(v.Value), Changed: v.Holds}, &v, at)
}

func TestSee(t *testing.T) {
	leader, follower := probe.NamedVisit{Name: "role", Value: "Leader", Holds: true}, probe.NamedVisit{Name: "role", Value: "Follower", Holds: true}
	step := func(rank uint64) probe.NamedVisit {
		return probe.NamedVisit{Name: "step", Value: strconv.FormatUint(rank, 10), Rank: rank}
	}
	novel := Wants{Novel: true}
	for name, test := range map[string]struct {
		wants        Wants
		visit        probe.NamedVisit
		clients      bool
		wanted       bool
		visits, news int
	}{
		"a wanted state":          {wants: Wants{States: []int{leads}}, visit: leader, wanted: true, visits: 1},
		"a known state":           {wants: Wants{States: []int{elected}, Novel: true}, visit: leader, visits: 1},
		"the same on the clients": {wants: Wants{States: []int{leads}}, visit: leader, clients: true, news: 1},
		"a new state":             {visit: follower, news: 1},
		"a new state, wanted":     {wants: novel, visit: follower, wanted: true, news: 1},
		"no change":               {wants: novel, visit: probe.NamedVisit{Name: "role", Value: "Follower"}},
		"no value":                {wants: novel, visit: probe.NamedVisit{Name: "role", Holds: true}},
		"no topic":                {wants: novel, visit: probe.NamedVisit{Name: "other"}},
		"a full topic":            {wants: novel, visit: probe.NamedVisit{Name: "key", Value: "k"}},
		"a span":                  {wants: novel, visit: probe.NamedVisit{Name: "sequence"}, news: 1},
		"too long a value":        {wants: novel, visit: probe.NamedVisit{Name: "elected", Value: strings.Repeat("x", MaxText+1)}},
		"a low record":            {wants: novel, visit: step(2), visits: 1},
		"a low record, wanted":    {wants: Wants{States: []int{anyStep}}, visit: step(2), wanted: true, visits: 1},
		"a record that is kept":   {wants: novel, visit: step(5), visits: 1, news: 1},
		"the best record":         {wants: novel, visit: step(6), wanted: true, visits: 1, news: 1},
	} {
		m := watching(test.wants)
		wanted := see(m, test.visit, Moment{Clients: test.clients})
		see(m, test.visit, Moment{Clients: test.clients}) // a second visit adds nothing
		if wanted != test.wanted || len(m.Visits()) != test.visits || len(m.News()) != test.news {
			t.Errorf("%s: wanted is %v, with %d visits and %d news", name, wanted, len(m.Visits()), len(m.News()))
		}
	}
}

func TestNewsAreBoundedAndKeepTheBestRecord(t *testing.T) {
	m := watching(Wants{})
	for i := range 2 * maxNews {
		see(m, probe.NamedVisit{Name: "step", Value: strconv.Itoa(i), Rank: uint64(10 + i)}, Moment{})
		see(m, probe.NamedVisit{Name: "elected", Value: strconv.Itoa(i)}, Moment{})
	}
	if news := m.News(); len(news) != maxNews || news[0].Value.String() != strconv.Itoa(2*maxNews-1) {
		t.Errorf("there are %d news, and the record is %s", len(news), news[0].Value.String())
	}
	if m.Reset(); see(m, probe.NamedVisit{Name: "elected"}, Moment{}) || len(m.News())+len(m.Visits()) > 0 {
		t.Error("the monitor notes visits after a reset")
	}
}

func TestRetire(t *testing.T) {
	var k Known
	k.SetTopic("step", Topic{})
	if k.Retire("step", 8); k.Guides("step", 8) || !k.Guides("step", 9) {
		t.Errorf("the retired instance guides: %v, and the other: %v", k.Guides("step", 8), k.Guides("step", 9))
	}
	for by := uint64(100); by < 100+4*maxRetired; by++ {
		k.Retire("step", by)
	}
	if k.Guides("step", 9) {
		t.Error("the topic guides after more retired instances than there is room for")
	}
}

func TestTheMonitorDoesNotAllocate(t *testing.T) {
	m, trigger := watching(Wants{Sites: []int32{probe.MaxSites - 1}}), new(abi.Trigger)
	known, novel := &abi.Visit{Name: Key("elected")}, &abi.Visit{Name: Key("elected"), Value: Key("a")}
	seen, ranked, record := &probe.NamedVisit{Name: "elected"}, &abi.Visit{Name: Key("step"), Value: Key("1")}, &probe.NamedVisit{Name: "step", Value: "1"}
	l := &probe.Listener{Texts: true}
	probe.Run{}.Listen(l)
	defer probe.Run{}.Unlisten(l)
	allocations := testing.AllocsPerRun(10, func() {
		record.Rank++
		record.By++
		m.See(ranked, record, Moment{})
		m.See(known, seen, Moment{})
		m.See(novel, seen, Moment{})
		m.Claim(trigger, novel, seen, Moment{})
		m.SeeSite(trigger, 1, Moment{}, nil)
		m.SeeSite(trigger, probe.MaxSites-1, Moment{}, nil)
		CallersName("write")
	})
	if allocations != 0 || len(m.News()) != 2 || trigger.Name != SiteKey(probe.MaxSites-1) {
		t.Errorf("%v allocations, %d news, and the trigger is %+v", allocations, len(m.News()), trigger)
	}
}

// The trigger of a replay comes at the first visit on the clients' machine, whichever goroutine makes it.
func TestOwnCodeOfTheHarnessClaimsNoStep(t *testing.T) {
	own, library, wants := func() bool { return false }, func() bool { return true }, Wants{Sites: []int32{7}}
	m, trigger := watching(wants), abi.Trigger{Machines: 6}
	m.SeeSite(&trigger, 7, Moment{Clients: true}, own)
	if m.SeeSite(&trigger, 7, Moment{Clients: true}, library); trigger.Name != 0 {
		t.Error("a visit by or after the harness's own code has claimed the step")
	}
	if m.SeeSite(&trigger, 7, Moment{}, own); trigger != (abi.Trigger{Machines: 6, Name: SiteKey(7)}) {
		t.Errorf("after a visit on a server the trigger is %+v", trigger)
	}
	if site, ok := SiteOf(m.Claimed.Name.String()); site != 7 || !ok {
		t.Errorf("%q has claimed the step", m.Claimed.Name.String())
	}
	if watching(wants).SeeSite(&trigger, 7, Moment{Clients: true}, library); trigger != (abi.Trigger{Machines: 1, Name: SiteKey(7)}) {
		t.Errorf("after a visit by a library the trigger is %+v", trigger)
	}
}

func TestEachDiskCallHasItsTopic(t *testing.T) {
	for _, call := range abi.DiskCalls {
		if name := CallersName(call); !strings.Contains(name, call) || CallOf(name) != call {
			t.Errorf("the topic of %s is %q", call, name)
		}
	}
}

func BenchmarkSee(b *testing.B) {
	m, v, seen := watching(Wants{}), new(abi.Visit), &probe.NamedVisit{Name: "elected"}
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		v.Name = Key(seen.Name)
		m.See(v, seen, Moment{})
	}
}

func BenchmarkSeeSite(b *testing.B) {
	m, trigger := watching(Wants{Sites: []int32{1}}), new(abi.Trigger)
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		m.SeeSite(trigger, 4711, Moment{}, nil)
	}
}
