package goenv

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestSettings(t *testing.T) {
	t.Setenv("GOENV", "off")
	t.Setenv("GOFLAGS", "-mod=mod")
	t.Setenv("CGO_ENABLED", "")
	for _, c := range []struct {
		env        Env
		name, want string
	}{
		{nil, "GOFLAGS", "-mod=mod"},
		{Env{"GOFLAGS="}, "GOFLAGS", ""},
		{Env{"GOFLAGS2=x"}, "GOFLAGS", "-mod=mod"},
		{Env{"A=1"}.With("A=b=2"), "A", "b=2"},
		{Env{}.WithTags(""), "GOFLAGS", "-mod=mod"},
		{Env{}.WithTags("a,b"), "GOFLAGS", "-mod=mod -tags=a,b"},
		{Env{"GOFLAGS="}.WithTags("a"), "GOFLAGS", "-tags=a"},
		{Env{"GOFLAGS="}.ChooseCgo(t.Context(), ".", ".", "net"), "CGO_ENABLED", "0"},
		{Env{"CGO_ENABLED=1"}.ChooseCgo(t.Context(), ".", "."), "CGO_ENABLED", "1"},
	} {
		if got := c.env.Get(c.name); got != c.want {
			t.Errorf("%q: %s=%s, want %s", c.env, c.name, got, c.want)
		}
	}
}

func TestFlag(t *testing.T) {
	for flags, want := range map[string]string{"": "", "-mod=mod": "mod", "--mod=vendor": "vendor", "-mod=mod -v -mod=readonly": "readonly", "-modfile=x": ""} {
		if got := (Env{"GOFLAGS=" + flags}).Flag("mod"); got != want {
			t.Errorf("GOFLAGS=%s: -mod is %q, want %q", flags, got, want)
		}
	}
}

func TestWithCopies(t *testing.T) {
	base := append(make(Env, 0, 8), "A=0")
	one, other := base.With("A=1"), base.With("A=2")
	if got := base.Get("A") + one.Get("A") + other.Get("A"); got != "012" {
		t.Errorf("values %s, want 012", got)
	}
}

func TestContext(t *testing.T) {
	outer := Env{"A=1"}.Context(t.Context())
	inner := From(outer).With("B=2").Context(outer)
	if From(t.Context()) != nil || !slices.Equal(From(outer), Env{"A=1"}) || !slices.Equal(From(inner), Env{"A=1", "B=2"}) {
		t.Errorf("got %q, %q and %q", From(t.Context()), From(outer), From(inner))
	}
}

func TestGo(t *testing.T) {
	t.Setenv("GOENV", "off")
	before := os.Environ()
	env := Env{"GOFLAGS=", "GOWORK=off"}.WithTags("a")
	if out, err := env.Go(t.Context(), t.TempDir(), "env", "GOFLAGS", "GOWORK"); err != nil || string(out) != "-tags=a\noff\n" {
		t.Errorf("go env: %q, %v", out, err)
	}
	if !slices.Equal(os.Environ(), before) {
		t.Error("the environment of the process has changed")
	}
	if _, err := env.Go(t.Context(), "", "nonsense"); err == nil || !strings.HasPrefix(err.Error(), "go nonsense: unknown command") {
		t.Errorf("the error is not what the command has printed: %v", err)
	}
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := env.Go(canceled, "", "version"); !errors.Is(err, context.Canceled) {
		t.Errorf("with a canceled context: %v", err)
	}
}

func TestCommandOfGOROOT(t *testing.T) {
	root := t.TempDir()
	want := filepath.Join(root, "bin", "go")
	if got := (Env{"GOROOT=" + root}).Command(t.Context(), "").Path; got != want {
		t.Errorf("the command is %s, want %s", got, want)
	}
	t.Setenv("GOROOT", root) // the user's own is left to PATH
	if got := (Env{}).Command(t.Context(), "").Path; got == want {
		t.Errorf("the command is %s", got)
	}
}

func TestDecode(t *testing.T) {
	type value struct{ A, B int }
	if got, err := Decode[value]([]byte("{\"A\": 1}\n{\"B\": 2}\n"), nil); err != nil || !slices.Equal(got, []value{{A: 1}, {B: 2}}) {
		t.Errorf("got %v, %v", got, err)
	}
	if _, err := Decode[value]([]byte(`{"A": 1} {"B`), nil); err == nil {
		t.Error("truncated output is accepted")
	}
	if _, err := Decode[value](nil, os.ErrClosed); err != os.ErrClosed {
		t.Errorf("the error of the command has become %v", err)
	}
}
