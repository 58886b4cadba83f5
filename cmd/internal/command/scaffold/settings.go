package scaffold

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Setting is a call of Cluster.Setenv or Cluster.WriteFile. Key and Value may have the [Placeholder].
type Setting struct {
	Method     string
	Machine    string // "" for each
	Key, Value string
}

// maxFile bounds a file, which becomes a literal.
const maxFile = 1 << 20

// machineList matches the names of machines before the value of a flag, as in "b,c:".
var machineList = regexp.MustCompile(`^([a-z](?:, ?[a-z])*):`)

// cutMachines splits an argument into the machines that it begins with, and the rest. If it names none,
// the only machine is "", which stands for each.
func (c *Config) cutMachines(arg string) (machines []string, rest string, err error) {
	m := machineList.FindStringSubmatch(arg)
	if m == nil {
		return []string{""}, arg, nil
	}
	machines = strings.Split(strings.ReplaceAll(m[1], " ", ""), ",")
	for _, name := range machines {
		if all := names(c.Machines); !slices.Contains(all, name) {
			return nil, "", fmt.Errorf("there is no machine %s (choose from %s, or raise -machines)", name, strings.Join(all, ", "))
		}
	}
	return ordered.Distinct(machines), strings.TrimLeft(arg[len(m[0]):], " "), nil
}

// An Extra is a list of arguments that only some machines get, after those that all get.
type Extra struct{ Machines, Args []string }

var (
	quoted = regexp.MustCompile(`'([^']*)'|"([^"]*)"`)
	word   = regexp.MustCompile(`(?:[^\s'"]|` + quoted.String() + `)+`)
)

// AddArgs gives some machines more arguments, written MACHINES:ARGS. Spaces outside quotes separate them.
func (c *Config) AddArgs(arg string) error {
	machines, text, err := c.cutMachines(arg)
	args := word.FindAllString(text, -1)
	switch {
	case err != nil:
		return err
	case machines[0] == "" || len(args) == 0:
		return errors.New("not machines and their arguments (write MACHINES:ARGS, such as a:-bootstrap or 'b,c:-join a:7000')")
	case strings.ContainsAny(word.ReplaceAllString(text, ""), `'"`):
		return errors.New("a quote is not closed (close it, or put it in quotes of the other kind)")
	}
	for i := range args {
		args[i] = quoted.ReplaceAllString(args[i], "$1$2")
	}
	c.Extras = append(c.Extras, Extra{machines, args})
	return nil
}

// AddVariable gives machines a variable, written [MACHINES:]KEY=VALUE.
func (c *Config) AddVariable(arg string) error {
	machines, arg, err := c.cutMachines(arg)
	if err != nil {
		return err
	}
	key, value, ok := strings.Cut(arg, "=")
	switch {
	case !ok || key == "":
		return errors.New("not a variable (write KEY=VALUE)")
	case strings.HasPrefix(key, abi.EnvPrefix):
		return fmt.Errorf("the variables %s… are the simulator's", abi.EnvPrefix)
	}
	for _, machine := range machines {
		if err := c.add(Setting{"Setenv", machine, key, value}); err != nil {
			return err
		}
	}
	return nil
}

// AddFile gives machines a file, written [MACHINES:]NAME=PATH: its name there, and where it is read
// from now. With the [Placeholder] in PATH each machine has a file of its own.
func (c *Config) AddFile(arg string) error {
	machines, arg, err := c.cutMachines(arg)
	if err != nil {
		return err
	}
	name, from, _ := strings.Cut(arg, "=")
	switch base := path.Base(name); {
	case name == "" || from == "":
		return errors.New("not two files (write NAME=PATH: the name on a machine, and the file to read)")
	case base == "." || base == ".." || strings.HasSuffix(name, "/"):
		return fmt.Errorf("%s is a directory (name a file in it)", name)
	}
	if machines[0] == "" && strings.Contains(from, Placeholder) {
		machines = names(c.Machines)
	}
	for _, machine := range machines {
		from := strings.ReplaceAll(from, Placeholder, machine)
		if fspath.IsDir(from) {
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
		return fmt.Errorf("%s is given twice (give each machine one value)", s.Key)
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
