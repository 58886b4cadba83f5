package main

import (
	"flag"
	"fmt"
	"strings"
	"testing"
)

func TestFlagsMayFollowOperands(t *testing.T) {
	for args, want := range map[string]string{
		"-v -o d a b":   `true "d" [a b]`,
		"a -v b --o d":  `true "d" [a b]`,
		"a -o=d - b":    `false "d" [a - b]`,
		"a -o -- -v":    `true "--" [a]`,
		"a -- -v -o":    `false "" [a -v -o]`,
		"a -v=false -o": "ijongo x: flag needs an argument: -o (ijongo x -h lists the flags)",
		"a -w":          "ijongo x: flag provided but not defined: -w (ijongo x -h lists the flags)",
	} {
		fs := flag.NewFlagSet("x", flag.ContinueOnError)
		v, o := fs.Bool("v", false, ""), fs.String("o", "", "")
		err := parseFlags(fs, strings.Fields(args))
		got := fmt.Sprintf("%v %q %v", *v, *o, fs.Args())
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", args, got, want)
		}
	}
}

func TestAliases(t *testing.T) {
	for _, c := range []struct{ command, args, name, want string }{
		{"fuzz", "-for 1m .", "time", "1m0s"},
		{"fuzz", ". -wall 3s", "timeout", "3s"},
		{"fuzz", "-for 60s -time 1m", "time", "1m0s"},
		{"fuzz", "-time 1s -for 2s", "", "ijongo fuzz: -time 1s and -for 2s differ, but are the same flag (write only -time)"},
		{"fuzz", "-wall 2s -timeout 0", "", "ijongo fuzz: -timeout 0s and -wall 2s differ, but are the same flag (write only -timeout)"},
		{"fuzz", "-for ever", "", `ijongo fuzz: invalid value "ever" for flag -for: parse error (ijongo fuzz -h lists the flags)`},
		{"test", "-for 5s", "time", "5s"},
		{"test", "-wall 5s", "wall", "5s"},
		{"replay", "-wall 5s", "timeout", "5s"},
		{"build", "-seeds in", "corpus", "in"},
		{"confirm", "-seeds 9", "n", "9"},
		{"explain", "-seeds 9", "", "ijongo explain: flag provided but not defined: -seeds (ijongo explain -h lists the flags)"},
	} {
		fs, got := flagsOf(t, c.command), ""
		if err := parseFlags(fs, strings.Fields(c.args)); err != nil {
			got = err.Error()
		} else if givenFlags(fs)[c.name] {
			got = fs.Lookup(c.name).Value.String()
		}
		if got != c.want {
			t.Errorf("ijongo %s %s: got %q, want %q", c.command, c.args, got, c.want)
		}
	}
}
