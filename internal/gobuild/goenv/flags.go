package goenv

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// flagWord matches one flag of GOFLAGS. A flag with spaces stands between quotes as a whole.
var flagWord = regexp.MustCompile(`'[^']*'|"[^"]*"|\S+`)

// flags returns the words of GOFLAGS. If the variable is empty, the value from go env -w applies.
func (e Env) flags() []string {
	text := e.Get("GOFLAGS")
	if text == "" {
		text = e.written("GOFLAGS")
	}
	return flagWord.FindAllString(text, -1)
}

// written returns the value that go env -w has given a variable, or "".
func (e Env) written(name string) string {
	file := e.Get("GOENV")
	if dir, err := os.UserConfigDir(); file == "" && err == nil {
		file = filepath.Join(dir, "go", "env")
	}
	if file == "off" {
		return ""
	}
	text, _ := os.ReadFile(file) // the go command also ignores a file that it cannot read
	value, _ := Env(strings.Split(string(text), "\n")).own(name)
	return value
}

func parseFlag(word string) (name, value string, hasValue bool) {
	if mark := word[:1]; mark == `'` || mark == `"` {
		word = strings.Trim(word, mark)
	}
	return strings.Cut(strings.TrimLeft(word, "-"), "=")
}

// Flag returns the last value that GOFLAGS gives a flag of the go command, or "".
func (e Env) Flag(name string) (last string) {
	for _, word := range e.flags() {
		if flag, value, hasValue := parseFlag(word); flag == name && hasValue {
			last = value
		}
	}
	return last
}

// WithFlags returns e with the flags appended to GOFLAGS, where they override earlier flags.
func (e Env) WithFlags(flags ...string) Env {
	words := e.flags()
	for _, flag := range flags {
		switch {
		case !strings.ContainsAny(flag, " \t"):
		case strings.Contains(flag, `"`):
			flag = `'` + flag + `'`
		default:
			flag = `"` + flag + `"`
		}
		words = append(words, flag)
	}
	return e.With("GOFLAGS=" + strings.Join(words, " "))
}

// withoutJSON returns e without the flag -json, which changes all that a go command prints.
func (e Env) withoutJSON() Env {
	all := e.flags()
	rest := slices.DeleteFunc(all, func(word string) bool {
		name, _, _ := parseFlag(word)
		return name == "json"
	})
	if len(rest) == len(all) {
		return e
	}
	// The space keeps the variable from being empty, in which case the value from go env -w would apply.
	return e.With("GOFLAGS= " + strings.Join(rest, " "))
}

// WithTags returns e with the given build tags, separated by commas, in place of the tags in GOFLAGS.
// Without tags it returns e.
func (e Env) WithTags(tags string) Env {
	if tags == "" {
		return e
	}
	return e.WithFlags("-tags=" + tags)
}

// WithRace returns e with the race detector.
func (e Env) WithRace() Env {
	if e.Race() {
		return e
	}
	return e.WithFlags("-race")
}

// Race reports whether GOFLAGS turns the race detector on.
func (e Env) Race() (on bool) {
	for _, word := range e.flags() {
		if name, value, hasValue := parseFlag(word); name == "race" {
			on, _ = strconv.ParseBool(value) // the go command reports an invalid value
			on = on || !hasValue
		}
	}
	return on
}

// RefuseOtherFiles returns an error if GOFLAGS replaces source files or go.mod. An overlay would not reach the
// instrumented copy, and another go.mod would also apply to the other modules in which ijongo runs the go command.
func (e Env) RefuseOtherFiles() error {
	if name := e.Flag("overlay"); name != "" {
		return fmt.Errorf("GOFLAGS has -overlay=%s, which ijongo does not support, because it builds a copy of the files (remove the flag, and change the files themselves)", name)
	}
	if name := e.Flag("modfile"); name != "" && filepath.Clean(name) != "go.mod" {
		return fmt.Errorf("GOFLAGS has -modfile=%s, which ijongo does not support (remove the flag; a go.work or -with can choose other versions)", name)
	}
	return nil
}
