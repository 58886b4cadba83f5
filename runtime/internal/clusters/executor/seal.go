//go:build go1.27

package executor

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/clusters/timeline"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file keeps the host out of a run. A text of another length moves all that is allocated after it, and
// with that the order of maps and the moments of garbage collections. Package kernel hides the rest.

// sealedVariables are those of every sealed cluster. With TZ, package time reads no file of the host.
var sealedVariables = []string{
	"HOME=" + abi.Home, "USER=" + abi.User, "LOGNAME=" + abi.User, "TZ=UTC",
	"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
}

// sealedProgram is the path under which the machines know the test binary.
const sealedProgram = abi.ProgramDir + "target.test"

// A host is what the runs of an executor see of the real one.
type host struct {
	wire.Host
	sealed  bool
	workDir string // as the machines know it
	realDir string
	looks   int // for variables that are hidden
}

func newHost() (h host, err error) {
	if h.realDir, err = syscall.Getwd(); err != nil { // os.Getwd may keep symbolic links
		return h, os.NewSyscallError("getwd", err)
	}
	h.workDir = h.realDir
	text, told := os.LookupEnv(wire.EnvHost)
	if !told {
		return h, nil
	}
	if err := json.Unmarshal([]byte(text), &h.Host); err != nil {
		return h, fmt.Errorf("%s: %w", wire.EnvHost, err)
	}
	h.sealed = true
	h.workDir = abi.SourceRoot + h.Package
	withholdDescriptors()
	return h, nil
}

// withholdDescriptors keeps what a shell has left open from the machines, whose files would get other numbers.
func withholdDescriptors() {
	open, _ := os.ReadDir("/proc/self/fd") // without /proc no machine starts
	for _, entry := range open {
		if fd, _ := strconv.Atoi(entry.Name()); fd > 2 {
			closeOnExec(fd)
		}
	}
}

// variables returns the environment that the harness begins with.
func (h *host) variables() []string {
	if !h.sealed {
		return inherited()
	}
	env := append([]string{"PWD=" + h.workDir, abi.EnvSource + "=" + h.workDir}, sealedVariables...)
	for _, name := range append([]string{abi.EnvC}, h.Variables...) {
		if value, set := os.LookupEnv(name); set && isInherited(name+"=") {
			env = append(env, name+"="+value) // of two equal names the later counts
		}
	}
	return env
}

// seal gives the command of a harness its fixed name, and the links by which the run in dir reaches the host.
func (h *host) seal(cmd *exec.Cmd, dir string) error {
	if !h.sealed {
		return nil
	}
	cmd.Args[0] = sealedProgram
	return also(os.Symlink(h.realDir, filepath.Join(dir, abi.PackageLink)),
		os.Symlink(filepath.Join(filepath.Dir(cmd.Path), abi.ProgramLink), filepath.Join(dir, abi.ProgramLink)))
}

// ofShells matches the variables that libraries look for, and that nobody sets for the sake of a server.
var ofShells = regexp.MustCompile(`(?i)^(IJONGO_.*|GO[A-Z]+|(XDG|LC|SSL|SSH)_.*|.*_PROXY|.*COLOR.*|TERM.*|LANG.*|TMPDIR|SHELL|HOSTNAME|COLUMNS|LINES|CI|_)$`)

// hiddenVariables returns a warning if the run that has just ended has looked for variables that the user has set.
// Servers read them when they start, so it looks only at the first runs.
func (e *Executor) hiddenVariables() (warning string, err error) {
	const runs = 3
	if e.host.looks++; !e.host.sealed || e.host.looks > runs {
		return "", nil
	}
	unset, err := timeline.Unset(e.dir)
	var hidden []string
	for name := range unset {
		if os.Getenv(name) != "" && !ofShells.MatchString(name) && !slices.Contains(e.host.Variables, name) {
			hidden = append(hidden, name)
		}
	}
	slices.Sort(hidden)
	if len(hidden) == 0 {
		return "", err
	}
	return fmt.Sprintf("a machine looks for $%s, which it does not get from the host (to pass it on, call os.Getenv(%q) in the harness)",
		strings.Join(hidden, " and $"), hidden[0]), err
}

// build returns [wire.Played.Build].
func (e *Executor) build() string {
	if e.host.Build == "" {
		return ""
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %d", e.host.Build, os.Getenv(wire.EnvKnown), e.masksText, e.config.Mutant))
	return fmt.Sprintf("%x", sum[:8])
}

// goVersion returns [wire.Played.Go]. It names any architecture but amd64, because large maps have
// another order there, and so a recorded run may not repeat.
func goVersion(arch string) string {
	if arch == "amd64" {
		return runtime.Version()
	}
	return runtime.Version() + "/" + arch
}

// outside returns [wire.Played.Outside], for the run that has just ended.
func (e *Executor) outside() ([]string, error) {
	list, err := timeline.Leaks(e.dir)
	if !e.host.sealed {
		list = append(list, "the machines see the variables, the user and the paths of the host")
	}
	if parent := e.dir.Parent(); len(parent) > longestParent {
		list = append(list, fmt.Sprintf("the machines keep their files in %s, a name of more than %d bytes", parent, longestParent))
	}
	return list, err
}
