package explain

import (
	"context"
	"errors"
	"reflect"
	"testing"
)

func TestCompleteNamesWhatIsLeft(t *testing.T) {
	budget, interrupt := context.WithCancel(t.Context())
	var r Report
	err := r.complete(budget, []task{
		{"first", func() error { return nil }},
		{"second", func() error {
			interrupt()
			return partlyDone{"the rest of the second"}
		}},
		{"third", func() error {
			t.Error("a task has begun after the interrupt")
			return nil
		}},
	})
	want := &Unfinished{Interrupted: true, Reproduced: true, Untried: []string{"the rest of the second", "third"}}
	if err != nil || !reflect.DeepEqual(r.Unfinished, want) {
		t.Errorf("got %+v and %v, want %+v", r.Unfinished, err, want)
	}
}

func TestCompleteReturnsOtherErrors(t *testing.T) {
	want := errors.New("the harness does not start")
	err := new(Report).complete(t.Context(), []task{{"first", func() error { return want }}})
	if err != want {
		t.Errorf("got %v, want %v", err, want)
	}
}
