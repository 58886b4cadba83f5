//go:build go1.27

package probe

import (
	"reflect"
	"testing"
)

// withSites simulates a program whose second site is heard.
func withSites(t testing.TB, hear func(site int)) *SiteCounters {
	l := new(SiteCounters)
	l.Heard[1] = true
	Run{}.Simulate(&World{Sites: l})
	Run{}.ObserveSites(SiteObserver{Site: hear})
	t.Cleanup(func() { Run{}.Simulate(nil); Run{}.ObserveSites(SiteObserver{}) })
	return l
}

func TestReach(t *testing.T) {
	Reach(0) // outside of a simulator
	var heard []int
	l := withSites(t, func(site int) { heard = append(heard, site) })
	for range 300 {
		Reach(0)
	}
	Reach(1)
	if !reflect.DeepEqual(heard, []int{1}) || l.Counts[0] != 255 || l.Counts[1] != 1 {
		t.Errorf("heard %v, counts %v", heard, l.Counts[:2])
	}
}

func TestReachCredits(t *testing.T) {
	l := withSites(t, nil)
	for i, request := range []uint16{3, 7, 0} {
		request, mark := request, uint8(1)<<uint(i)
		Run{}.ObserveSites(SiteObserver{Credit: func(int) (uint16, uint8) { return request, mark }})
		Reach(2)
	}
	if l.Requests[2] != 7 || l.Marks[2] != 0b111 {
		t.Errorf("the site has request %d and marks %b, want 7 and 111", l.Requests[2], l.Marks[2])
	}
}

func TestEncodeSites(t *testing.T) {
	sites := []Site{
		{SiteStatement, "m.f", "", "a:b/f.go:3"},
		{SiteGap, "m.f", "mu.Unlock() // 2nd", "a:b/f.go:7"},
		{SiteLog, "m.g", "log.Print(\"a\tb\")", "a:b/f.go:12"},
		{SiteError, "m.g", "if err != nil {", "g.go:1"},
	}
	text := EncodeSites(sites)
	if got := DecodeSites(text); !reflect.DeepEqual(got, sites) {
		t.Errorf("got %v", got)
	}
	if got := DecodeSites(text[:len(text)-1]); !reflect.DeepEqual(got, sites[:3]) {
		t.Errorf("of a truncated text: got %v", got)
	}
}

func BenchmarkReach(b *testing.B) {
	withSites(b, func(int) {})
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		Reach(0)
	}
}

func BenchmarkReachCredited(b *testing.B) {
	withSites(b, nil)
	Run{}.ObserveSites(SiteObserver{Site: func(int) {}, Credit: func(int) (uint16, uint8) { return 1, 1 }})
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		Reach(0)
	}
}
