package rig

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
)

// EnvTools names the directory with the commands of the version that has IJON.
const EnvTools = "AFL_TOOLS_502"

// A Tool is an AFL++ on this machine.
type Tool struct {
	Version string
	dir     string // of its commands
}

// Tools returns the installed versions, the oldest first. The error says which are
// missing, and why.
func Tools() (tools []Tool, missing error) {
	var dirs []string
	if path, err := exec.LookPath("afl-fuzz"); err == nil {
		dirs = append(dirs, filepath.Dir(path))
	} else {
		missing = errors.New("afl-fuzz is not in PATH (it is in Debian's package afl++)")
	}
	if dir := os.Getenv(EnvTools); dir == "" {
		missing = errors.Join(missing, fmt.Errorf("%s is not set (testdata/afl/get-5.02c.sh DIR prints its value)", EnvTools))
	} else if len(dirs) == 0 || dir != dirs[0] {
		dirs = append(dirs, dir)
	}
	for _, dir := range dirs {
		t := Tool{dir: dir}
		var err error
		if t.Version, err = version(t.Path("afl-fuzz")); err != nil {
			missing = errors.Join(missing, err)
			continue
		}
		tools = append(tools, t)
	}
	return tools, missing
}

func version(fuzz string) (string, error) {
	out, err := exec.Command(fuzz, "--version").CombinedOutput()
	if v := afl.VersionIn(string(out)); v != "" {
		return v, nil // the exit code is 1
	}
	return "", fmt.Errorf("%s --version: %v\n%s", fuzz, err, out)
}

// Path is the path of a command.
func (t Tool) Path(command string) string { return filepath.Join(t.dir, command) }

// IJON reports whether the version has the max slots of IJON and the futex
// protocol.
func (t Tool) IJON() bool { return strings.HasPrefix(t.Version, "5.") }

// Syncs are the protocols by which the tool and a target take turns.
func (t Tool) Syncs() []string {
	if t.IJON() {
		return []string{"futex", "pipe"}
	}
	return []string{"pipe"}
}
