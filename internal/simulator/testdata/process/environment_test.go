package process

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var early = os.Environ()

// A child is not simulated, whichever copy of the environment it gets and by whatever way.
func TestChildIsReal(t *testing.T) {
	self := must(os.Executable())
	copies := map[string][]string{
		"current": os.Environ(),
		"early":   early,
		"procfs":  strings.FieldsFunc(string(must(os.ReadFile("/proc/self/environ"))), func(r rune) bool { return r == 0 }),
	}
	for name, env := range copies {
		env = slices.DeleteFunc(slices.Clone(env), func(v string) bool { return !strings.HasPrefix(v, "IJONGO_") })
		env = append(env, "ROLE=pid")
		direct := exec.Command(self)
		direct.Env = env
		if out := string(must(direct.Output())); !strings.HasSuffix(out, " ") {
			t.Errorf("%s: the child has a seed: %q", name, out)
		}
		script := filepath.Join(t.TempDir(), "script")
		if err := os.WriteFile(script, []byte("export '"+strings.Join(env, "' '")+"'\nexec \"$1\"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, cmd := range []*exec.Cmd{exec.Command("env", slices.Concat([]string{"-i"}, env, []string{self})...), exec.Command("sh", script, self)} {
			if out := string(must(cmd.Output())); strings.HasPrefix(out, "1000 ") {
				t.Errorf("%s: %v is simulated: %q", name, cmd, out)
			}
		}
	}
}

// A seed that the program gives to a child is obeyed.
func TestChildWithItsOwnSeed(t *testing.T) {
	cmd := exec.Command(must(os.Executable()))
	cmd.Env = append(os.Environ(), "ROLE=pid", "IJONGO_SEED=99")
	if out := string(must(cmd.Output())); out != "1000 99" {
		t.Errorf("got %q", out)
	}
}
