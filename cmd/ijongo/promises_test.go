package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/cover/table"
	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/command/explain"
	"github.com/ijongo/ijongo/internal/command/fuzzing"
	"github.com/ijongo/ijongo/internal/command/mutants"
	"github.com/ijongo/ijongo/internal/fleet"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/report"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/internal/target/bundle"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

var record = flag.Bool("record", false, "add the current commands, flags and JSON fields to the lists in testdata/api/")

// promised returns the lines of a list in testdata/api/. With -record it adds the current ones
// first. It never drops a line.
func promised(t *testing.T, name string, current []string) []string {
	name = "../../testdata/api/" + name
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
	if *record {
		lines = slices.Compact(slices.Sorted(slices.Values(append(lines, current...))))
		if err := os.WriteFile(name, []byte(strings.Join(lines, "\n")+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	if len(lines) == 0 {
		t.Fatalf("%s is empty", name)
	}
	return lines
}

// TestPromisedFlags tries each line of testdata/api/commands.txt: a command, or a command with one
// flag. Flags that the usage does not show are in the list too.
func TestPromisedFlags(t *testing.T) {
	lines := promised(t, "commands.txt", advertised(t))
	t.Chdir(t.TempDir()) // a flag that has changed may let its command run
	for _, line := range lines {
		if err := accepts(t, line); err != nil {
			t.Errorf("ijongo %s: %v", line, err)
		}
	}
	for _, line := range []string{"gone", "cover gone", "fuzz -gone", "fuzz -gone VALUE", "test -gone", "test -gone VALUE", "status -json VALUE", "fuzz -x gone=VALUE"} {
		if accepts(t, line) == nil {
			t.Errorf("ijongo %s passes for a promise that is kept", line)
		}
	}
}

// accepts returns an error unless the command line is understood. VALUE stands for the
// value of a flag.
func accepts(t *testing.T, line string) error {
	command, name, _ := strings.Cut(line, " -")
	name, value, _ := strings.Cut(name, " ")
	args, want := strings.Fields(command), ""
	switch {
	case name == "":
		args, want = append(args, "-h"), "usage: ijongo "+command
	case command == "test": // which passes flags that it does not know to go test
		if f := new(testFlags).set().Lookup(name); f == nil || takesValue(f) != (value != "") {
			return fmt.Errorf("the flag is %v", f)
		}
		return nil
	case value == "":
		args, want = append(args, "-"+name+"=?"), `invalid boolean value "?" for -`+name+":"
	case value == "VALUE":
		args, want = append(args, "-"+name), "flag needs an argument: -"+name+" "
	default: // NAME=VALUE, where 1 is a number, a truth value and a string
		args, want = append(args, "-"+name, strings.Replace(value, "VALUE", "1", 1), "-h"), "usage: ijongo "+command+" "
	}
	if out := output(t, args...); !strings.Contains(out, want) {
		first, _, _ := strings.Cut(out, "\n")
		return fmt.Errorf("ijongo %s prints %q", strings.Join(args, " "), first)
	}
	return nil
}

func output(t *testing.T, args ...string) string {
	var out bytes.Buffer
	run(t.Context(), args, &out, &out)
	return out.String()
}

var flagUsage = regexp.MustCompile(`(?m)^  (-[\w-]+)( \S)?`)

// advertised returns the lines for testdata/api/commands.txt that the usage messages have.
func advertised(t *testing.T) (lines []string) {
	for _, name := range commandNames() {
		lines = append(lines, name)
		for _, f := range flagUsage.FindAllStringSubmatch(output(t, append(strings.Fields(name), "-h", "-all")...), -1) {
			line := name + " " + f[1]
			if f[2] != "" {
				line += " VALUE"
			}
			lines = append(lines, line)
		}
	}
	return append(lines, experiments{new(fuzzing.Search).Experiments()}.list(func(name, _, _ string) string { return "fuzz -x " + name + "=VALUE" })...)
}

// TestPromisedJSON looks for each line of testdata/api/json.txt, which has an output, the path of
// a field in it, and its type.
func TestPromisedJSON(t *testing.T) {
	fields := map[string]bool{}
	for name, v := range jsonOutputs(t) {
		text, err := json.Marshal(v)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var decoded any
		if err := json.Unmarshal(text, &decoded); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		addFields(fields, name+" ", decoded)
	}
	for _, line := range promised(t, "json.txt", slices.Collect(maps.Keys(fields))) {
		if !fields[line] {
			t.Errorf("no longer written: %s", line)
		}
	}
}

// promisedFields checks the real output of a script's last command: promised COMMAND:TYPE [FIELD...]. Its line of
// that type must have each top-level field of testdata/api/json.txt, except the named ones, which do not apply to the run.
// TestPromisedJSON sees only types, and so misses a field that no code fills any more.
func promisedFields(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) == 0 {
		ts.Fatalf("usage: promised COMMAND:TYPE [FIELD...]")
	}
	_, kind, _ := strings.Cut(args[0], ":")
	var line struct{ Data map[string]any }
	ts.Check(json.Unmarshal([]byte(regexp.MustCompile(`(?m)^\{"Type":"`+kind+`".*`).FindString(ts.ReadFile("stdout"))), &line))
	list := ts.ReadFile(ts.Getenv("ROOT") + "/testdata/api/json.txt")
	fields := regexp.MustCompile(`(?m)^`+args[0]+` \.(\w+)`).FindAllStringSubmatch(list, -1)
	var missing []string
	for _, field := range fields {
		if name := field[1]; line.Data[name] == nil && !slices.Contains(args[1:], name) {
			missing = append(missing, name)
		}
	}
	if len(fields) == 0 || len(missing) > 0 {
		ts.Fatalf("of %d promises for %s, no longer written: %v", len(fields), args[0], slices.Compact(missing))
	}
}

// jsonOutputs returns a value for each kind of JSON that other programs read, in which no
// field is empty.
func jsonOutputs(t *testing.T) map[string]any {
	profile, err := filled[*cover.Profile]().Encode()
	if err != nil {
		t.Fatal(err)
	}
	outputs := map[string]any{
		"status":         filled[*campaign.Status](),
		"status-store":   &report.Store{Job: filled[*fleet.Job](), Bins: filled[report.Coverage](), Edges: filled[report.Coverage]()},
		"shard:event":    filled[shard.Event](),
		"mutants":        filled[*mutants.Report](),
		"list":           filled[*listing](),
		"cover":          filled[*table.Report](),
		"cover-gaps":     filled[[]table.Gap](),
		"cover-diff":     filled[*table.Changes](),
		"cover-rank":     filled[[]table.Place](),
		"test:flake":     filled[*flake.Flake](),
		"test:slack":     filled[*flake.Slack](),
		"test:test":      filled[tested](),
		"test:end":       filled[report.Totals](),
		"test:replay":    filled[format.Replay](),
		"fuzz:summary":   filled[summaryRecord](),
		"explain":        filled[explain.Record](),
		"replay:verdict": filled[verdictRecord](), // also of confirm and init
		"replay:rate":    filled[rateRecord](),
		"replay:diff":    filled[diffRecord](),
		"minimize":       filled[minimizedRecord](),
		"init:harness":   filled[harnessRecord](),
		"init:times":     filled[timesRecord](),
		"init:trial":     filled[trialRecord](),
		"campaign.json":  filled[*campaign.Info](),
		"failure.json":   filled[*campaign.Failure](),
		"manifest.json":  filled[*rewrite.Manifest](),
		"coverage.json":  json.RawMessage(profile),
		"timeline.json":  filled[wire.Record](),
		bundle.Index:     filled[*bundle.Bundle](),
	}

	var out bytes.Buffer
	o := &reporter{json: true, stdout: &out, stderr: new(bytes.Buffer), Search: report.Search{Target: &target.Target{Function: target.Function{Package: filled[*build.Package](), Name: "x"}, Dir: "x", Logf: t.Logf}}}
	o.start(filled[*campaign.Config](), filled[*rewrite.Manifest]())
	o.progress(filled[campaign.Progress]())
	o.failed(filled[*campaign.Failure]())
	o.minimized(filled[*campaign.Failure]())
	result := filled[*campaign.Result]()
	result.Verdict = "failed"
	if err := o.end(result); err != errFound {
		t.Fatal(err)
	}
	for text := range bytes.Lines(out.Bytes()) {
		var line struct {
			Type string
			Data json.RawMessage
		}
		if err := json.Unmarshal(text, &line); err != nil {
			t.Fatal(err)
		}
		outputs["fuzz:"+line.Type] = line.Data
	}
	return outputs
}

// addFields adds a line for each leaf of a decoded JSON value.
func addFields(fields map[string]bool, path string, v any) {
	switch v := v.(type) {
	case map[string]any:
		for name, field := range v {
			addFields(fields, path+"."+name, field)
		}
	case []any:
		for _, element := range v {
			addFields(fields, path+"[]", element)
		}
	case string:
		fields[path+" string"] = true
	case float64:
		fields[path+" number"] = true
	case bool:
		fields[path+" boolean"] = true
	}
}

// filled returns a value whose exported fields are not zero, at any depth, except where a
// type contains itself.
func filled[T any]() (v T) {
	fill(reflect.ValueOf(&v).Elem(), nil)
	return v
}

func fill(v reflect.Value, outer []reflect.Type) {
	t := v.Type()
	if slices.Contains(outer, t) {
		return
	}
	outer = append(outer, t)
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(1, 0)))
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			fill(field, outer) // the fields of an unexported embedded struct can be set
		}
	case !v.CanSet():
	case kind == reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
		fill(v.Elem(), outer)
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(t, 1, 1))
		fallthrough
	case kind == reflect.Array && t.Len() > 0:
		fill(v.Index(0), outer)
	case kind == reflect.Map:
		key, element := reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()
		fill(key, outer)
		fill(element, outer)
		v.Set(reflect.MakeMap(t))
		v.SetMapIndex(key, element)
	case kind == reflect.String:
		v.SetString("x")
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt() || v.CanUint() || v.CanFloat():
		v.Set(reflect.ValueOf(1).Convert(t))
	}
}
