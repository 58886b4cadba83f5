package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
)

// envAFL502 names the directory with the commands of AFL++ 5.02c.
const envAFL502 = "AFL_TOOLS_502"

// A feature is something of the host that a script asks for with a condition, as in [!cgo] skip.
type feature struct {
	has  func() bool
	rare bool // many hosts lack it and cannot install it, so only the extended tests may need it
}

var features = map[string]feature{
	"afl":        {has: func() bool { _, err := exec.LookPath("afl-fuzz"); return err == nil }},
	"afl502":     {has: func() bool { return os.Getenv(envAFL502) != "" }, rare: true},
	"cgo":        {has: hasCgo},
	"fsgsbase":   {has: testhost.HasFSGSBASE, rare: true},
	"landlock":   {has: hasLandlock, rare: true},
	"namespaces": {has: func() bool { return exec.Command("unshare", "-Urpnf", "--mount-proc", "true").Run() == nil }},
}

// hasCgo reports whether scripts may use cgo, and with it the race detector.
func hasCgo() bool {
	out, err := exec.Command("go", "env", "CGO_ENABLED").Output()
	return err == nil && strings.TrimSpace(string(out)) == "1"
}

// hasLandlock reports whether the kernel has the Landlock of Linux 6.12.
func hasLandlock() bool {
	const createRuleset, askVersion, scopes = 444, 1, 6
	version, _, errno := syscall.Syscall(createRuleset, 0, 0, askVersion)
	return errno == 0 && version >= scopes
}

// condition reports whether the host has a feature. In CI, the lack of one fails the script.
func condition(name string) (bool, error) {
	f, ok := features[name]
	switch {
	case !ok:
		return false, fmt.Errorf("unknown condition %q", name)
	case f.has():
		return true, nil
	}
	return false, testhost.Require("the host lacks " + name)
}

// TestScriptsAreTheSameOnEveryHost keeps the conditions of scripts from leaving out a part of CI.
func TestScriptsAreTheSameOnEveryHost(t *testing.T) {
	extended, err := os.ReadFile("../../testdata/extended.txt")
	if err != nil {
		t.Fatal(err)
	}
	leading, one := regexp.MustCompile(`^(\[\S+\] )*`), regexp.MustCompile(`\[!?(\S+)\]`)
	programs := map[string]bool{}
	quick, slow := scripts(t)
	for _, file := range slices.Concat(quick, slow) {
		name := "TestScript_Slow/" + strings.TrimSuffix(filepath.Base(file), ".txtar")
		isExtended := slices.Contains(strings.Split(string(extended), "\n"), name)
		for i, line := range scriptLines(t, file) {
			for _, c := range one.FindAllStringSubmatch(leading.FindString(line), -1) {
				if program, ok := strings.CutPrefix(c[1], "exec:"); ok {
					programs[program] = true
				} else if features[c[1]].rare && !isExtended {
					t.Errorf("%s:%d: many hosts lack %s (move the line to a script of testdata/extended.txt)", file, i+1, c[1])
				}
			}
		}
	}
	for program := range programs { // testscript answers these conditions by itself
		if _, err := exec.LookPath(program); err != nil {
			testhost.Lacks(t, err)
		}
	}
}
