package antithesis

import (
	"embed"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Module is the path of the SDK.
const Module = "github.com/antithesishq/antithesis-sdk-go"

// Packages are those of the SDK that programs call, below Module.
var Packages = []string{"assert", "lifecycle", "random"}

// A Function is what a function of the SDK becomes.
type Function struct {
	Verb     probe.Verb // empty if it is no annotation
	Name     string     // of the annotation; empty if its first string argument has it
	Optional bool       // it need not be reached

	Wrapper string // follows ijongo_sdk; it takes the ID, if there is one, then Extra, then the arguments
	Extra   string
	Result  bool   // the wrapper takes the result instead
	File    string // for Declarations
}

// The arguments of a comparison: the orders in which it is true (1 less, 2 equal, 4 greater),
// and for runtime.MarginInt whether equal operands miss what a search wants.
const (
	alwaysGreater, alwaysAtLeast = "4, 0", "6, 1"
	alwaysLess, alwaysAtMost     = "1, 0", "3, 1"

	sometimesGreater, sometimesAtLeast = "4, 1", "6, 0"
	sometimesLess, sometimesAtMost     = "1, 1", "3, 0"
)

// Functions has them by package and name.
var Functions = map[string]Function{
	"assert.Always":              {Verb: probe.VerbAlways, Wrapper: "Always", File: "plain"},
	"assert.AlwaysOrUnreachable": {Verb: probe.VerbAlways, Wrapper: "Always", File: "plain", Optional: true},
	"assert.Sometimes":           {Verb: probe.VerbSometimes, Wrapper: "Sometimes", File: "plain"},
	"assert.Reachable":           {Verb: probe.VerbReachable, Wrapper: "Reachable", File: "plain"},
	"assert.Unreachable":         {Verb: probe.VerbUnreachable, Wrapper: "Unreachable", File: "plain"},

	"assert.AlwaysGreaterThan":             always(alwaysGreater),
	"assert.AlwaysGreaterThanOrEqualTo":    always(alwaysAtLeast),
	"assert.AlwaysLessThan":                always(alwaysLess),
	"assert.AlwaysLessThanOrEqualTo":       always(alwaysAtMost),
	"assert.SometimesGreaterThan":          sometimes(sometimesGreater),
	"assert.SometimesGreaterThanOrEqualTo": sometimes(sometimesAtLeast),
	"assert.SometimesLessThan":             sometimes(sometimesLess),
	"assert.SometimesLessThanOrEqualTo":    sometimes(sometimesAtMost),
	"assert.AlwaysSome":                    {Verb: probe.VerbAlways, Wrapper: "AlwaysSome", File: "rich"},
	"assert.SometimesAll":                  {Verb: probe.VerbSometimes, Wrapper: "SometimesAll", File: "rich"},

	"lifecycle.SetupComplete": {Verb: probe.VerbPlace, Name: "setupComplete", Wrapper: "SetupComplete", File: "plain"},
	"lifecycle.SendEvent":     {Verb: probe.VerbPlace, Wrapper: "SendEvent", File: "plain"},

	"random.GetRandom":    {Wrapper: "Random", Result: true, File: "random"},
	"random.Source":       {Wrapper: "Source", Result: true, File: "random"},
	"random.RandomChoice": {Wrapper: "Choice", File: "random"},
}

func always(comparison string) Function {
	return Function{Verb: probe.VerbAlways, Wrapper: "AlwaysCompare", Extra: comparison, File: "rich"}
}

func sometimes(comparison string) Function {
	return Function{Verb: probe.VerbSometimes, Wrapper: "SometimesCompare", Extra: comparison, File: "rich"}
}

// Neutral reports whether a function of the SDK says nothing about the program.
func Neutral(name string) bool { return name == "assert.NewNamedBool" }

//go:embed *.txt
var files embed.FS

// Declarations returns the imports and declarations of the file that has the wrapper of f. There
// are several, as early versions of the SDK lack the types of the rich assertions.
func (f Function) Declarations() string {
	text, err := files.ReadFile(f.File + ".txt")
	if err != nil {
		panic(err) // it is embedded
	}
	return string(text)
}
