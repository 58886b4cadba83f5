package campaign

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestChooseSteering(t *testing.T) {
	for _, c := range []struct {
		name    string
		config  Config
		cluster bool
		want    wire.SteerMode
		guided  bool // the channels of the engine guide
	}{
		{"a cluster", Config{}, true, wire.SteerOn, false},
		{"with a goal", Config{Goal: "election", AtOnce: true}, true, wire.SteerOn, false},
		{"at random", Config{Steer: wire.SteerOff}, true, wire.SteerOff, false},
		{"aimed", Config{Goal: ijon.ChangeGoal}, true, wire.SteerOn, false},
		{"guided", Config{AtOnce: true}, true, wire.SteerOn, false},
		{"a library", Config{}, false, wire.SteerOff, true},
	} {
		d := new(wire.Description)
		if c.cluster {
			d.Random = 1
		}
		c.config.Feedback = []string{"edges"}
		c.config.fill()
		if c.config.chooseSteering(d); c.config.Steer != c.want || (c.config.Feedback != nil) != c.guided {
			t.Errorf("%s: mode %q with feedback %v", c.name, c.config.Steer, c.config.Feedback)
		}
	}
}

func TestAddSteering(t *testing.T) {
	a := &wire.Steering{States: 3, Struck: 2, Strikes: 10, Adopted: 1, Topics: []wire.Topic{
		{Name: "term", States: 2, Struck: 2, Strikes: 10, Best: "9", Rank: 9, Steps: 7}, {Name: "elected", States: 1},
	}}
	b := &wire.Steering{States: 4, Struck: 1, Strikes: 5, Note: "cgo", Topics: []wire.Topic{
		{Name: "term", States: 4, Struck: 1, Strikes: 5, Best: "5", Rank: 5, Steps: 3},
	}}
	want := &wire.Steering{States: 4, Struck: 2, Strikes: 15, Adopted: 1, Note: "cgo", Topics: []wire.Topic{
		{Name: "term", States: 4, Struck: 2, Strikes: 15, Best: "9", Rank: 9, Steps: 7}, {Name: "elected", States: 1},
	}}
	tl := newTally(nil, 3)
	tl.now[0].Steering, tl.now[2].Steering = a, b
	if got := tl.progress().Steering; !reflect.DeepEqual(got, want) || b.Topics[0].Strikes != 5 {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// The records of steering survive their process, so the best values have to.
func TestARecordSurvivesItsProcess(t *testing.T) {
	tl := newTally([]ijon.Annotation{{Verb: "max", Name: "term"}, {Verb: "stackmin", Name: "room"}}, 1)
	for _, value := range []string{"7", "9", "8"} {
		tl.ended(0, 0)
		tl.receive(0, wire.Stats{Best: []wire.Best{{ID: 1, Value: value}, {ID: 0, Value: value}}})
	}
	if got, want := tl.progress().Best, []Best{{"max", "term", "9"}, {"stackmin", "room", "7"}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestProgressLineOfACluster(t *testing.T) {
	p := Progress{Runs: 30, Steering: &wire.Steering{States: 9, Struck: 7, Strikes: 27}, Best: []Best{{"max", "load", "0.3333333333333333"}, {"max", "index", "123456789"}}}
	if got, want := p.String(), ", injected: 7/9 states, max load: 0.333333, max index: 123456789, failures: 0"; !strings.HasSuffix(got, want) {
		t.Errorf("%q does not end in %q", got, want)
	}
}

func TestProgressLineCountsRunsThatWait(t *testing.T) {
	p := Progress{Runs: 2000, Failures: 2, Unexamined: 140}
	if got, want := p.String(), ", failing runs not examined: 140, failures: 2"; !strings.HasSuffix(got, want) {
		t.Errorf("%q does not end in %q", got, want)
	}
}

func TestSteeringOfNodes(t *testing.T) {
	edges := []string{"edges"}
	d := &wire.Description{Layout: wire.Layout{OfNodes: true}}
	for _, test := range []struct {
		config Config
		want   string // the mode and the channels, or a part of the error
	}{
		{Config{Feedback: edges}, "on []"},
		{Config{Feedback: edges, Steer: wire.SteerOff}, "off []"},
		{Config{Feedback: edges, Steer: wire.SteerOn, AsBytes: true}, "off [edges]"},
		{Config{AsBytes: true}, "off [none]"},
		{Config{AFL: new(AFL)}, "off []"},
		{Config{Steer: wire.SteerCheck, AsBytes: true}, "-x steer=check draws their steps"},
		{Config{Without: "luck", AsBytes: true}, "-x without names a part of their default search"},
		{Config{Without: "luck"}, `no mechanism "luck" (write some of rare, chains,`},
	} {
		c := test.config
		c.fill()
		err := c.checkSteering(d)
		got := fmt.Sprint(err)
		if err == nil {
			c.chooseSteering(d)
			got = fmt.Sprintf("%s %v", c.Steer, c.Feedback)
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}
