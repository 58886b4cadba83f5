package main

import (
	"flag"
	"strings"
)

// flagsFirst moves flags that follow operands to the front, so that both
// orders work, as with go test. All that follows "--" is an operand.
func flagsFirst(fs *flag.FlagSet, args []string) []string {
	var flags, operands []string
	for len(args) > 0 {
		arg := args[0]
		args = args[1:]
		switch {
		case arg == "--":
			operands, args = append(operands, args...), nil
		case arg == "-" || !strings.HasPrefix(arg, "-"):
			operands = append(operands, arg)
		case !takesValue(fs.Lookup(strings.TrimPrefix(arg[1:], "-"))):
			flags = append(flags, arg)
		case len(args) == 0:
			return append(flags, arg) // Parse reports the missing value
		default:
			flags, args = append(flags, arg, args[0]), args[1:]
		}
	}
	return append(append(flags, "--"), operands...)
}

// takesValue reports whether f is a flag whose value is the next argument.
func takesValue(f *flag.Flag) bool {
	if f == nil {
		return false
	}
	b, ok := f.Value.(interface{ IsBoolFlag() bool })
	return !ok || !b.IsBoolFlag()
}
