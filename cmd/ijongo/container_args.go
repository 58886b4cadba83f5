package main

import (
	"slices"
	"strings"
)

// A use is what a command does with an argument that is a path. It decides what a container gets.
type use int

const (
	operand     use = iota // works on it: a package, a failure or a campaign
	inputPath              // only reads it
	namedPath              // the same, for the PATH in NAME=PATH
	outputFile             // writes it
	outputDir              // writes into it
	replacedDir            // makes a directory beside it, and renames that
)

// flagUses has the flags whose values are paths, alone or after the command to which the use is special.
var flagUses = map[string]use{
	"annotations": inputPath, "baseline": inputPath, "changed": inputPath, "corpus": inputPath, "dict": inputPath,
	"file": inputPath, "known": inputPath, "mutator": inputPath,

	"with": namedPath, "init file": namedPath,

	"o": outputFile, "html": outputFile, "junit": outputFile, "lcov": outputFile, "cobertura": outputFile,
	"coverprofile": outputFile, "cpuprofile": outputFile, "memprofile": outputFile, "explain markdown": outputFile,

	"dir": outputDir, "store": outputDir, "outputdir": outputDir,
	"build corpus": outputDir, "cmin o": outputDir, "init o": outputDir, "merge o": outputDir,

	"bundle o": replacedDir, "instrument o": replacedDir,
}

// useOf returns what the command in args does with the value of a flag, or without a flag with an operand.
func useOf(args []string, flag string) use {
	if flag == "baseline" && hasFlag(args, "update-baseline") {
		return outputFile
	}
	if u, ok := flagUses[args[0]+" "+flag]; ok {
		return u
	}
	return flagUses[flag]
}

// An argument is the value of a flag, or else has no flag.
type argument struct{ flag, value string }

// splitFlags returns the arguments after the command's name. The values of flags that take no paths count as operands.
func splitFlags(args []string) (all []argument) {
	for i := 1; i < len(args); i++ {
		flag, value, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		isFlag := strings.HasPrefix(args[i], "-")
		takesNext := useOf(args, flag) != operand || args[0] == "init" && !slices.Contains(initSwitches, flag)
		switch {
		case !isFlag && args[0] == "init": // the rest is for the server
			return append(all, argument{"", args[i]})
		case !isFlag:
			all = append(all, argument{"", args[i]})
		case hasValue:
			all = append(all, argument{flag, value})
		case takesNext && i+1 < len(args):
			i++
			all = append(all, argument{flag, args[i]})
		}
	}
	return all
}

// initSwitches are the flags of ijongo init that take no value.
var initSwitches = []string{"", "json", "measure", "runtime", "workflow"}

func hasFlag(args []string, flag string) bool {
	return slices.ContainsFunc(args, func(arg string) bool {
		name, _, _ := strings.Cut(arg, "=")
		return name == "-"+flag || name == "--"+flag
	})
}
