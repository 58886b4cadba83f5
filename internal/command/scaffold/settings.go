package scaffold

import (
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/simulator/abi"
)

// A Setting is a call of Cluster.Setenv or Cluster.WriteFile. Key and Value may have the [Placeholder].
type Setting struct {
	Method     string
	Machine    string // "" for each
	Key, Value string
}

// maxFile bounds a file, which becomes a literal.
const maxFile = 1 << 20

// AddVariable gives each machine a variable, written KEY=VALUE.
func (c *Config) AddVariable(arg string) error {
	key, value, ok := strings.Cut(arg, "=")
	switch {
	case !ok || key == "":
		return errors.New("not a variable (write KEY=VALUE)")
	case strings.HasPrefix(key, abi.EnvPrefix):
		return fmt.Errorf("the variables %s… are the simulator's", abi.EnvPrefix)
	}
	return c.add(Setting{Method: "Setenv", Key: key, Value: value})
}

// AddFile gives each machine a file, written NAME=PATH: its name there, and where it is read
// from now. With the [Placeholder] in PATH each machine has a file of its own.
func (c *Config) AddFile(arg string) error {
	name, from, _ := strings.Cut(arg, "=")
	switch base := path.Base(name); {
	case name == "" || from == "":
		return errors.New("not two files (write NAME=PATH: the name on a machine, and the file to read)")
	case base == "." || base == ".." || strings.HasSuffix(name, "/"):
		return fmt.Errorf("%s is a directory (name a file in it)", name)
	}
	machines := []string{""}
	if strings.Contains(from, Placeholder) {
		machines = names(c.Machines)
	}
	for _, machine := range machines {
		from := strings.ReplaceAll(from, Placeholder, machine)
		if info, err := os.Stat(from); err == nil && info.IsDir() {
			return fmt.Errorf("%s is a directory (name each file, or call c.CopyFS in the harness)", from)
		}
		text, err := textfile.Read(from, maxFile)
		if err != nil {
			return err
		}
		if err := c.add(Setting{"WriteFile", machine, path.Clean(name), string(text)}); err != nil {
			return err
		}
	}
	return nil
}

func (c *Config) add(s Setting) error {
	if slices.ContainsFunc(c.Settings, func(t Setting) bool {
		return s.Method == t.Method && s.Key == t.Key && (s.Machine == t.Machine || s.Machine == "" || t.Machine == "")
	}) {
		return fmt.Errorf("%s is given twice (leave out one)", s.Key)
	}
	c.Settings = append(c.Settings, s)
	return nil
}

// Call returns the statement, which without a Machine belongs in the loop over their names.
func (s Setting) Call() string {
	args := []string{Placeholder, s.Key, s.Value}
	for i, arg := range args {
		if s.Machine != "" {
			arg = strings.ReplaceAll(arg, Placeholder, s.Machine)
		}
		args[i] = expression(arg)
	}
	return fmt.Sprintf("c.%s(%s)", s.Method, strings.Join(args, ", "))
}
