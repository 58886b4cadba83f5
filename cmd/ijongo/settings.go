package main

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"
)

// setFlag is a flag that collects settings of a harness.
func setFlag(fs *flag.FlagSet, to *[]string) {
	fs.Func("set", "use `NAME=VALUE` in all runs for a setting that the search would vary; may be repeated", func(text string) error {
		name, _, ok := strings.Cut(text, "=")
		switch {
		case !ok || name == "" || strings.ContainsAny(text, "\n\x00"):
			return errors.New("not a setting with its value (write, for example: -set compression=s2)")
		case slices.ContainsFunc(*to, func(earlier string) bool { return strings.HasPrefix(earlier, name+"=") }):
			return fmt.Errorf("a second value for %s (keep one)", name)
		}
		*to = append(*to, text)
		return nil
	})
}
