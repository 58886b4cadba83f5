package fuzzing

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestCheck(t *testing.T) {
	for want, change := range map[string]func(*Search){
		"<nil>":                            func(s *Search) { s.Given["-why"] = true },
		"-workers 0":                       func(s *Search) { s.Config.Workers = 0 },
		"-x length=-1":                     func(s *Search) { s.Config.Length = -1 },
		"-time and -timeout":               func(s *Search) { s.Config.Timeout = -1 },
		`-x steer: no mode "x"`:            func(s *Search) { s.Config.Steer = "x" },
		"-name: name corpus":               func(s *Search) { s.Spec.Campaign = "corpus" },
		"-engine x":                        func(s *Search) { s.Engine = "x" },
		"-mutator is for -engine afl":      func(s *Search) { s.Mutator = "m.so" },
		"-x length is for -engine native:": func(s *Search) { s.Engine, s.Given["-x length"] = AFL, true },
	} {
		s := &Search{Engine: Native, Config: campaign.Config{Workers: 1, Steer: wire.SteerOn}, Given: map[string]bool{}}
		change(s)
		if got := fmt.Sprint(s.Check()); !strings.HasPrefix(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestChannels(t *testing.T) {
	for _, c := range []struct {
		engine, feedback string
		given            bool
		want             string
	}{
		{Native, "edges,max,pairs", true, "[edges max pairs] <nil>"},
		{Native, "none", true, "[] <nil>"},
		{Native, "edges,none", true, `no channel "none"`},
		{Native, "levels", true, `no channel "levels"`},
		{AFL, "edges,archive", false, "[] <nil>"},
		{AFL, "edges,max", true, "[edges levels slots] <nil>"},
		{AFL, "none", true, `no channel "none" with -engine afl`},
	} {
		s := &Search{Engine: c.engine, Feedback: c.feedback, Given: map[string]bool{"-x feedback": c.given}}
		if got := fmt.Sprint(s.channels()); !strings.Contains(got, c.want) {
			t.Errorf("%s with %s: got %s, want %s", c.engine, c.feedback, got, c.want)
		}
	}
}
