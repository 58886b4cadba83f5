package steer

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

const staged = `ijongo scenario 1
when elected: delay it by 3s
after 1ms: partition it from peers for 1s
when saved on it: kill it for 100ms
after 1s: wait
`

func parseStaged(t *testing.T) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Parse([]byte(staged))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestDropTrigger(t *testing.T) {
	s := parseStaged(t)
	dropTrigger(s.Steps, "b")
	want := "after 0s: pause b for 3s\nafter 1ms: partition b from peers for 1s\nwhen saved on b: kill it for 100ms\n"
	if got := string(s.Format()); !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// The bug of this model needs the last trigger, and the partition within 63 ms: half the range.
func TestStages(t *testing.T) {
	s, err := MeasureStages(parseStaged(t), []string{"a", "b"}, 400, func(c *scenario.Scenario) (bool, error) {
		c, err := scenario.Parse(c.Format())
		return err == nil && c.Steps[1].At < 63*time.Millisecond && c.Steps[2].When != nil, err
	})
	if err != nil || len(s.Steps) != 3 {
		t.Fatalf("got %+v, %v; want three stages", s, err)
	}
	first, partition, kill := s.Steps[0], s.Steps[1], s.Steps[2]
	if s.Written != 400 || first.Timed != 400 || partition.Timed < 160 || partition.Timed > 240 || kill.Timed != 0 || kill.AtState != 400 {
		t.Errorf("got\n%s", s.Report("the model"))
	}
	s.Steps[1].Timed, s.Steps[1].AtState = 200, 200
	want := "| runs to guess all at once | 1600 | 2 |\n| runs to guess one by one | 803 | 4 |\n"
	if got := s.Report("the model"); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nwant it to end with\n%s", got, want)
	}
}

func TestStagesStopAtAnError(t *testing.T) {
	broken, calls := errors.New("broken"), 0
	_, err := MeasureStages(parseStaged(t), []string{"a"}, 5, func(*scenario.Scenario) (bool, error) { calls++; return false, broken })
	if err != broken || calls != 1 {
		t.Errorf("got %v after %d runs, want %v after one", err, calls, broken)
	}
}
