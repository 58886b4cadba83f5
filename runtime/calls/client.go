//go:build go1.27

package calls

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/executor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// A Client is the workload of all methods of a client. Only Connect is required.
//
// A pattern is the end of a name, such as "Purge" or "Stream.Purge" for a method, "subject" or
// "Publish.subject" for a parameter, and "Replicas" or "StreamConfig.Replicas" for a field. In it,
// * stands for any letters. A string may have several patterns, with spaces between them. A pattern
// that matches nothing is an error.
type Client struct {
	// Connect is a func(machine string) (T, error), where T is the type of the client: an
	// interface, a type with methods, or a struct of several clients. It is called before the
	// first call at a machine, and again when that connection seems broken.
	Connect any

	// Skip has patterns for the methods, parameters, fields and options to leave out.
	Skip []string

	// Values replaces the values that the search picks for the parameters and fields that match a
	// pattern. Write them as in a scenario, or as JSON for a struct or a map. If several patterns
	// match, the longest applies.
	Values map[string][]string

	// Require has patterns for the fields that every call sets, beside names and values.
	Require []string

	// Funcs are functions that make arguments, beside the options and constructors that the build
	// finds. Each returns one value, or a value and an error. The key is the function's name,
	// optionally followed by the names of its parameters: "VersionIs key version".
	Funcs map[string]any

	// Timeout is the deadline of a call's context. The default is 1 second. A call that has not
	// returned after twice as long is abandoned. Streams and watches last ten times as long.
	Timeout time.Duration

	// Probe is a pattern for the method that each server has to answer in the end. The default is the
	// simplest method that waits for the server and whose name says that it only reads, such as Ping or
	// Status.
	Probe string

	// Membership has patterns for the methods that add or remove a server of the cluster. After such a call
	// a server may exit, or wait for one that does not exist. So the checks that need an answer are left out for
	// the rest of the run, and the account counts those runs.
	Membership []string

	// The other fields are about views; the documentation of the package says what those are.

	// Reads has patterns for further methods that only read.
	Reads []string

	// Neutral has patterns for further methods that should change no answer, such as Compact. They are
	// called between two views, together with the methods that change the leader.
	Neutral []string

	// Volatile has patterns for the methods and the fields of results that need not survive a crash or
	// a restart. Use "*" for a system that keeps nothing on disk. With a value, as in "Storage=Memory",
	// a pattern stands for the objects whose field has that value.
	Volatile []string

	// Local is like Volatile, for what may differ between machines. Use "*" for servers that do not
	// replicate.
	Local []string

	// NoViews turns the views off.
	NoViews bool
}

// Attach adds an operation for each method, and the final checks. Add the machines first.
func (w Client) Attach(c *cluster.Cluster) {
	if machine, _ := player.Machine(); machine > 0 {
		return // a server makes no calls
	}
	inside, refuse := spec.Access(c)
	cat, err := newCatalog(w, c.Machines())
	// Plain go test skips the harness. Its build has no names of parameters for patterns to match.
	if err != nil && (cat == nil || len(sources) > 0 || executor.Simulates()) {
		_, file, line, _ := runtime.Caller(1)
		refuse(fmt.Errorf("%s:%d: calls.Client: %v", filepath.Base(file), line, err))
		return
	}
	s := newSession(cat, inside, c.MayLeave)
	for _, m := range cat.ops {
		declared := c.Move(m.name, func(request cluster.Call) error { return s.do(m, request.Machine, request.Lookup) }, m.args...)
		declared.Needs, declared.Makes, declared.Weight = m.needs, m.makes, m.weight
		details := m.details
		details.OfClient = true
		spec.Detail(declared, details)
		spec.SetRare(declared, func(arg int) []string { return cat.rareValues(m, arg) })
		inside.Hints = union(inside.Hints, m.needs)
	}
	for _, text := range recoveredPanics {
		inside.Patterns = append(inside.Patterns, spec.Pattern{Text: text, Forbidden: true, Recovered: true})
	}
	c.Finally(spec.DeadlockCheck, func() error { inside.Run.CheckLocks(); return nil })
	silent := false
	c.Finally(spec.AnswersCheck, func() error {
		err := s.everyServerAnswers()
		if err != nil && !silent { // the probe may be the first to wait for a lock that was never released
			silent = true
			inside.Run.CheckLocks()
		}
		return err
	})
	inside.AtEnd = append(inside.AtEnd, s.noteUnreturned)
	if !w.NoViews {
		inside.AddViews(s)
	}
}

// recoveredPanics are what a server logs that has recovered from a bug, as net/http does for its handlers.
var recoveredPanics = []string{
	": panic serving ", "assignment to entry in nil map", "interface conversion: ", "runtime error: invalid memory address",
	"runtime error: index out of range", "runtime error: slice bounds", "runtime error: integer divide", "runtime error: makeslice",
}

// config is a Client that has been checked.
type config struct {
	connect                         reflect.Value
	timeout                         time.Duration
	machines                        []string
	skip, values, require, probe    patterns
	membership                      patterns
	reads, neutral, volatile, local patterns
	symbols
}

func newConfig(w Client, machines []string) (*config, error) {
	c := &config{connect: reflect.ValueOf(w.Connect), timeout: cmp.Or(w.Timeout, time.Second), machines: machines}
	c.methods, c.consts = map[string][]string{}, map[reflect.Type][]Symbol{}
	if !isMaker(w.Connect) || c.connect.Type().NumIn() != 1 || c.connect.Type().In(0) != stringType {
		return nil, fmt.Errorf("the type of Connect is %T (write a func(machine string) (T, error), where T is the client's type)", w.Connect)
	}
	if len(machines) == 0 {
		return nil, errors.New("no machine (add the machines before Attach)")
	}
	if c.timeout < 0 {
		return nil, errors.New("the Timeout is negative (write 0 for the default)")
	}
	for _, name := range slices.Sorted(maps.Keys(w.Funcs)) {
		if f := w.Funcs[name]; !isMaker(f) || strings.TrimSpace(name) == "" {
			return nil, fmt.Errorf("the type of Funcs[%q] is %T (write a name, and a function that returns a value and perhaps an error)", name, f)
		}
		c.addFunc(Symbol{name, w.Funcs[name]}, true)
	}
	for _, source := range sources {
		c.add(source())
	}
	return c, c.addPatterns(w)
}

func (c *config) addPatterns(w Client) (err error) {
	c.skip.field, c.values.field, c.require.field, c.probe.field = "Skip", "Values", "Require", "Probe"
	add := func(to *patterns, values []string, lines ...string) {
		for i := 0; i < len(lines) && err == nil; i++ {
			err = to.add(lines[i], values)
		}
	}
	for _, line := range slices.Sorted(maps.Keys(w.Values)) {
		if len(w.Values[line]) == 0 {
			return fmt.Errorf("the Values of %q are none (give one at least, or add it to Skip)", line)
		}
		add(&c.values, w.Values[line], line)
	}
	add(&c.skip, nil, w.Skip...)
	add(&c.require, nil, w.Require...)
	c.membership.field = "Membership"
	add(&c.membership, nil, w.Membership...)
	c.reads.field, c.neutral.field, c.volatile.field, c.local.field = "Reads", "Neutral", "Volatile", "Local"
	add(&c.reads, nil, w.Reads...)
	add(&c.neutral, nil, w.Neutral...)
	addWithValues := func(to *patterns, lines []string) { // such as "Storage=Memory"
		for text := range strings.FieldsSeq(strings.Join(lines, " ")) {
			if pattern, value, ok := strings.Cut(text, "="); ok {
				add(to, []string{value}, pattern)
			} else {
				add(to, nil, text)
			}
		}
	}
	addWithValues(&c.volatile, w.Volatile)
	addWithValues(&c.local, w.Local)
	if w.Probe != "" {
		add(&c.probe, nil, w.Probe)
	}
	return err
}

// isMaker reports whether f is a function that returns a value, and perhaps an error.
func isMaker(f any) bool {
	v := reflect.ValueOf(f)
	if v.Kind() != reflect.Func || v.IsNil() {
		return false
	}
	t := v.Type()
	return (t.NumOut() == 1 || t.NumOut() == 2 && t.Out(1) == errorType) && t.Out(0) != errorType
}
