package scaffold

import (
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
	} {
		if err := test.set(test.arg); (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v, want %q", test.arg, err, test.want)
		}
	}
	var got string
	for _, s := range c.Settings {
		got += s.Call() + "; "
	}
	if want := `c.WriteFile("a", "key", "\x00a"); c.WriteFile("b", "key", "` + "`" + `\n"); c.Setenv(name, "ID", name+"=1"); `; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
