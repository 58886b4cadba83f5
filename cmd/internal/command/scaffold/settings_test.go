package scaffold

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestSettings(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"a.key": "\x00{name}", "b.key": "`\n", "huge": strings.Repeat("x", maxFile+1)} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c := Config{Machines: 2}
	for _, test := range []struct {
		set       func(string) error
		arg, want string // in the error
	}{
		{c.AddFile, "key={name}.key", ""},
		{c.AddFile, "./key=a.key", "key is given twice"},
		{c.AddFile, "=a.key", "write NAME=PATH"},
		{c.AddFile, "etc/=a.key", "etc/ is a directory"},
		{c.AddFile, "x=.", "c.CopyFS"},
		{c.AddFile, "x={name}.pem", "a.pem"},
		{c.AddFile, "x=huge", "huge"},
		{c.AddVariable, "ID={name}=1", ""},
		{c.AddVariable, "ID=", "ID is given twice"},
		{c.AddVariable, "=1", "write KEY=VALUE"},
		{c.AddVariable, "IJONGO_SEED=1", "the simulator's"},
		{c.AddVariable, "b:SEED=a:1", ""},
		{c.AddVariable, "SEED=", "SEED is given twice"},
		{c.AddFile, "c:x=a.key", "no machine c (choose from a, b,"},
		{c.AddArgs, `b, a: -join {name}:1 -m="it's so" ''`, ""},
		{c.AddArgs, "-bootstrap", "write MACHINES:ARGS"},
		{c.AddArgs, "a=-join b:1", "write MACHINES:ARGS"},
		{c.AddArgs, "a: ", "write MACHINES:ARGS"},
		{c.AddArgs, "a:-m 'x", "not closed"},
	} {
		if err := test.set(test.arg); (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v, want %q", test.arg, err, test.want)
		}
	}
	if got, want := fmt.Sprintf("%q", c.Extras), `[{["a" "b"] ["-join" "{name}:1" "-m=it's so" ""]}]`; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	var got string
	for _, s := range c.Settings {
		got += s.Call() + "; "
	}
	if want := `c.WriteFile("a", "key", "\x00a"); c.WriteFile("b", "key", "` + "`" + `\n"); c.Setenv(name, "ID", name+"=1"); c.Setenv("b", "SEED", "a:1"); `; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
