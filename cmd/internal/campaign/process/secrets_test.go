package process

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/secret"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func targetWithSecrets() *Target {
	h := secret.NewHider(secret.Public(""))
	h.Add("DB", "postgres://app:swordfish@db.invalid/app")
	h.Add("ENGINE", "pebble")
	return &Target{secrets: h}
}

func TestSecretsLeaveMessages(t *testing.T) {
	const text, steps = "wrong: swordfish", "set engine = pebble"
	m := wire.Message{Failure: &wire.Outcome{Key: text, Timeline: []string{text}, Input: []byte(steps), Played: &wire.Played{
		Scenario: steps, Moved: steps, Met: map[int]string{1: text}, Evaluated: map[string]bool{text: true},
		Journal: &wire.Journal{Entries: []wire.Entry{{Data: []byte(text)}}},
	}}}
	targetWithSecrets().hideIn(&m)
	all, err := json.Marshal(m)
	if err != nil || strings.Count(string(all), "wrong: $DB") != 4 {
		t.Fatalf("got %s and %v, want four hidden texts", all, err)
	}
	p := m.Failure.Played
	if got := string(p.Journal.Entries[0].Data); got != "wrong: *********" {
		t.Errorf("the journal has %q", got)
	}
	if p.Scenario != steps || p.Moved != steps || string(m.Failure.Input) != steps {
		t.Errorf("the steps have changed: %s", all)
	}
}

func TestInputWithPasswordIsNotSaved(t *testing.T) {
	const steps = "after 1s: do login password=swordfish"
	for _, o := range []*wire.Outcome{{Input: []byte(steps)}, {Played: &wire.Played{Scenario: steps}}} {
		m := wire.Message{Failure: o}
		targetWithSecrets().hideIn(&m)
		if m.Failure != nil || !strings.Contains(m.Error, "its input has a secret from $DB (") {
			t.Errorf("got %+v", m)
		}
	}
}
