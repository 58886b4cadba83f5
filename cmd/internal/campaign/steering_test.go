package campaign

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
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
		{"aimed", Config{Goal: probe.ChangeGoal}, true, wire.SteerOn, false},
		{"guided", Config{AtOnce: true}, true, wire.SteerOn, false},
		{"bytes", Config{}, false, wire.SteerOff, true},
	} {
		d := new(wire.Description)
		if c.cluster {
			d.Scenarios = true
		}
		c.config.Feedback = []string{"edges"}
		c.config.fill()
		if err := c.config.planSearch(d); err != nil {
			t.Fatal(err)
		}
		if c.config.followPlan(); c.config.Steer != c.want || (c.config.Feedback != nil) != c.guided {
			t.Errorf("%s: mode %q with feedback %v", c.name, c.config.Steer, c.config.Feedback)
		}
	}
}

func TestSteeringOfNodes(t *testing.T) {
	edges := []string{"edges"}
	d := &wire.Description{OfNodes: true}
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
		err := c.planSearch(d)
		got := fmt.Sprint(err)
		if err == nil {
			c.followPlan()
			got = fmt.Sprintf("%s %v", c.Steer, c.Feedback)
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}
