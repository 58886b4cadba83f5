package isolate

import (
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
)

// A view is what a process sees of its namespaces.
type view struct {
	PID        int
	Interfaces []string // that are up
}

func look(complaint string) (v view, err error) {
	if complaint != "" {
		return v, errors.New(complaint)
	}
	all, err := net.Interfaces()
	for _, i := range all {
		if i.Flags&net.FlagUp != 0 {
			v.Interfaces = append(v.Interfaces, i.Name)
		}
	}
	v.PID = os.Getpid()
	return v, err
}

func TestMain(m *testing.M) {
	if !Inside() {
		m.Run()
	} else if err := Serve(look); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

func TestCall(t *testing.T) {
	v, err := Call[view](t.Context(), "look", "")
	if errors.Is(err, ErrUnavailable) {
		testhost.Lacks(t, err)
	}
	if err != nil || v.PID != 1 || !slices.Equal(v.Interfaces, []string{"lo"}) {
		t.Errorf("got %+v, %v; want the first process, with only the loopback interface", v, err)
	}
	if _, err := Call[view](t.Context(), "look", "it went wrong"); err == nil || err.Error() != "it went wrong" {
		t.Errorf("got %v, want the error of the task", err)
	}
}
