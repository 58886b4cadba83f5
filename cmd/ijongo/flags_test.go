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

func TestUnknownFlags(t *testing.T) {
	for _, line := range []string{"fuzz -for 1m .", "fuzz -events 9 .", "cover export -ucis x p", "explain -seeds 9"} {
		var out strings.Builder
		code := run(t.Context(), strings.Fields(line), &out, &out)
		if code != 2 || !strings.Contains(out.String(), "flag provided but not defined") {
			t.Errorf("ijongo %s: exit code %d, and %s", line, code, &out)
		}
	}
}
