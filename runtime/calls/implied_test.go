//go:build go1.27

package calls

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A router has parameters that only constructors make.
type router struct{ *journal }

type (
	route  struct{ text string }
	budget struct{ Retries bool }
	policy struct{ budget budget }
)

func (r router) Route(_ context.Context, to route) error { r.note("route %s", to.text); return nil }
func (r router) Limit(_ context.Context, p policy) error { r.note("limit %v", p); return nil }

// The complete and the brief form of a call make the same call as its step does.
func TestImpliedArguments(t *testing.T) {
	store := newFixture(t, Client{}, storeSource)
	var routes *fixture
	routes = newFixture(t, Client{
		Connect: func(string) (router, error) { return router{routes.journal}, nil },
		Funcs: map[string]any{
			"Direct host": func(host string) route { return route{host} },
			"Via host":    func(host string) route { return route{"via " + host} },
			"Policy":      func(b budget) policy { return policy{b} },
		},
	})
	for _, tt := range []struct {
		f                     *fixture
		step, complete, brief string
	}{
		{store, "Put value=v1", "key=n0 value=v1", "value=v1"},
		{store, "Put key=n0 WithLease=1", "key=n0 value=v0 WithLease=1", "WithLease=1"},
		{store, "Configure cfg.Labels.key=n1", "cfg.Name=n0 cfg.Replicas=2 cfg.Labels.key=n1 cfg.Labels.value=1", "cfg.Labels.key=n1"},
		{store, "Configure cfg.Labels.value=1", "cfg.Name=n0 cfg.Replicas=2 cfg.Labels.key=n0 cfg.Labels.value=1", "cfg.Labels.key=n0"},
		{store, "Configure cfg.Mirror.Sync=true", "cfg.Name=n0 cfg.Replicas=2 cfg.Mirror.Name=n0 cfg.Mirror.Sync=true", "cfg.Mirror.Sync=true"},
		{store, "Txn.Commit Then.OpPut.value=v1", "Then.OpPut.key=n0 Then.OpPut.value=v1", "Then.OpPut.value=v1"},
		{routes, "Route", "route.Direct=a", ""},
		{routes, "Route route.Via=a", "route.Via=a", "route.Via=a"},
		{routes, "Limit", "", ""},
	} {
		words := strings.Fields(tt.step)
		m := tt.f.op(words[0])
		o := operation.Operation{Details: m.details}
		for _, a := range m.args {
			o.Args = append(o.Args, operation.Arg{Name: a.Name, Values: a.Values, Optional: a.Optional, Check: a.Check})
		}
		var given scenario.Choices
		for _, word := range words[1:] {
			pair := strings.SplitN(word, "=", 2)
			given = append(given, scenario.Choice{Name: pair[0], Value: pair[1]})
		}
		complete, brief := o.Complete(given), o.Brief(given)
		if complete.String() != tt.complete || brief.String() != tt.brief || o.Brief(complete).String() != tt.brief {
			t.Errorf("%s: complete %q and brief %q, want %q and %q", tt.step, complete, brief, tt.complete, tt.brief)
		}
		var made []string
		for _, args := range []scenario.Choices{given, given, complete, brief} { // the first one connects
			if err := tt.f.do(m, "a", args.Lookup); err != nil {
				t.Fatalf("%s %v: %v", m.name, args, err)
			}
			made = append(made, tt.f.journal.flush())
		}
		if made[1] != made[2] || made[1] != made[3] {
			t.Errorf("%s: the three forms make the calls %q", tt.step, made[1:])
		}
	}
}

func TestMethodsThatAreNotCalled(t *testing.T) {
	f := newFixture(t, Client{}, storeSource)
	f.refusals = 1
	for _, tt := range []struct {
		op      string
		timeout time.Duration
		called  bool
	}{
		{"Put", time.Hour, false},                // no connection
		{"queue.Purge", time.Millisecond, false}, // no handle
		{"Admin.Panic", time.Hour, true},
	} {
		f.timeout = tt.timeout
		err := f.do(f.op(tt.op), "a", scenario.Choices{}.Lookup)
		if err == nil || isNotCalled(err) == tt.called {
			t.Errorf("%s returns %#v; want an error that says called = %v", tt.op, err, tt.called)
		}
	}
}
