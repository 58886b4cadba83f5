package trial

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/goenv"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
)

// A Control is the harness on the unmodified module, built by the go command
// alone. An input that fails there too has not found the fault.
type Control struct{ dir, binary string }

// NewControl creates dir and builds in it. Root is the directory of ijongo.
func NewControl(ctx context.Context, root, dir string) (*Control, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	c := &Control{dir, filepath.Join(dir, "control.test")}
	_, err = goenv.From(ctx).Go(ctx, filepath.Join(root, Example), "test", "-c", "-vet=off", "-o", c.binary, ".")
	return c, err
}

// fails reports whether an input fails there as well, by the same oracle if one
// is named.
func (c *Control) fails(ctx context.Context, env []string, input []byte, oracle string) (bool, error) {
	dir, err := os.MkdirTemp(c.dir, "input-")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(dir)
	seeds := filepath.Join(dir, "testdata", "fuzz", target)
	if err := os.MkdirAll(seeds, 0o777); err != nil {
		return false, err
	}
	if err := os.WriteFile(filepath.Join(seeds, "found"), args.Signature{"[]byte"}.GoFile(input), 0o666); err != nil {
		return false, err
	}
	cmd := exec.CommandContext(ctx, c.binary, "-test.v", "-test.run=^"+target+"$/^found$")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	exit := (*exec.ExitError)(nil)
	switch text := string(out); {
	case ctx.Err() != nil:
		return false, ctx.Err()
	case err != nil && !errors.As(err, &exit):
		return false, err
	case !strings.Contains(text, "=== RUN   "+target+"/found"):
		return false, fmt.Errorf("the unmodified harness does not run the input:\n%s", text)
	default:
		return err != nil && (oracle == "" || violates(text, oracle)), nil
	}
}

// violates reports whether a test has printed that the oracle is violated, in
// any state.
func violates(text, oracle string) bool {
	return strings.Contains(text, ": "+oracle+": ") || strings.Contains(text, ": "+oracle+", ")
}

// review withdraws a find if the unmodified module fails on it too.
func (c *Control) review(ctx context.Context, s *Build, r *Campaign, f find) error {
	if c == nil || s.Mutant == nil || !r.Found {
		return nil
	}
	same, err := c.fails(ctx, s.Env, f.input, f.oracle)
	if same {
		r.Found = false
		r.Note = "not the fault, unmodified raft fails on it too: " + r.Key
	}
	return err
}

// A find is an input that fails, and the oracle that it violates.
type find struct {
	input  []byte
	oracle string // empty if it fails in another way, or nobody knows
}
