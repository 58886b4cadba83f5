//go:build go1.27

package generate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A method is what the generator has learnt of the operations with one name. Settings may change their arguments.
type method struct {
	name     string
	declared *op  // its operation in the first variant that has it
	writes   bool // it has been seen to change state, so the sweep has cases for it
	requests int
	effects

	// The requests that have followed a success on its object, and those of them that have found the object.
	followed, survived int

	usualTime time.Duration   // within which most requests succeed
	cost      mean            // of a request that succeeds, in scheduling steps
	errors    map[string]bool // without their digits

	aimed [2]feature.Bin // the sweep's requests and successes, by whether the request was an update

	recipe   recipe
	examples []example // the latest requests that have succeeded with a new value of an argument
	topics   []topicVisits

	arguments, situations, pairs *feature.Row
}

// effects counts the requests that have succeeded, and what servers have done for them.
type effects struct {
	succeeded int
	wrote     int // a server has written to its disk
	sent      int // a server has sent to another one
}

func (e *effects) add(success Result) {
	e.succeeded++
	if success.Wrote {
		e.wrote++
	}
	if success.Sent {
		e.sent++
	}
}

// An op is an operation of one variant of the cluster.
type op struct {
	*operation.Operation
	*method
	index        int            // among the operations of its variant
	objectArg    *operation.Arg // the argument that names its object, or nil
	firstNames   map[string]bool
	resource     string                            // that it needs, or that its name has, or ""
	namedRemover bool                              // it has an object, and its name says that it removes that
	namedUpdater bool                              // likewise, that it changes the settings of that
	values       map[*operation.Arg][]*feature.Bin // in its row of the cross of arguments, by argument and value; the rare values follow the others
	changes      []*change
	alike        map[*operation.Operation]bool // the results of resembles
}

// maxObjects bounds those that a run works on.
const maxObjects = 4

// addOperations gives a variant its operations.
func (g *Generator) addOperations(v *variant) {
	v.named, v.objects = map[string]*op{}, 1
	names := firstNamesOf(v.Operations)
	for _, declared := range v.Operations {
		o := &op{Operation: declared, index: len(v.ops), method: g.method(declared.Name), firstNames: names, alike: map[*operation.Operation]bool{}}
		o.values = map[*operation.Arg][]*feature.Bin{}
		for i := range o.Args {
			a := &o.Args[i]
			for _, value := range slices.Concat(a.Values, a.Rare) {
				o.values[a] = append(o.values[a], o.arguments.Bin(argumentColumn(a.Name, value)))
			}
			if o.objectArg == nil && !a.Optional && o.namesObject(a) {
				o.objectArg = a
			}
		}
		o.resource = resourceOf(declared, v.Operations)
		if o.objectArg != nil {
			o.namedRemover, o.namedUpdater = removing.MatchString(o.Name), updating.MatchString(o.Name)
		}
		if a := o.objectArg; a != nil && v.objects == 1 {
			v.objects = len(a.Values)
		}
		o.declared = cmp.Or(o.declared, o)
		g.addChanges(o, v)
		v.ops, v.named[o.Name] = append(v.ops, o), o
	}
	v.objects = min(v.objects, maxObjects)
}

func (g *Generator) method(name string) *method {
	if g.named[name] == nil {
		m := &method{name: name, errors: map[string]bool{}}
		m.arguments, m.situations, m.pairs = g.arguments.Row(name), g.situations.Row(name), g.pairs.Row(name)
		g.methods, g.named[name] = append(g.methods, m), m
	}
	return g.named[name]
}

// resourceOf returns the resource that an operation needs, or else the longest one in its name, or "".
func resourceOf(o *operation.Operation, all []*operation.Operation) (resource string) {
	if o.Needs != "" || len(o.Makes) > 0 {
		return o.Needs
	}
	for _, maker := range all {
		for _, made := range maker.Makes {
			if len(made) > len(resource) && strings.Contains(strings.ToLower(o.Name), strings.ToLower(made)) {
				resource = made
			}
		}
	}
	return resource
}

// firstNamesOf returns the first values of the arguments that name objects. Such an argument is the first
// required one of an operation that makes a resource, and another operation has an argument with the same
// values. If no operation makes a resource, it may be of any.
func firstNamesOf(all []*operation.Operation) map[string]bool {
	users := map[string]int{}
	for _, o := range all {
		for i := range o.Args {
			users[o.Args[i].Values[0]]++
		}
	}
	names := map[string]bool{}
	for _, anyOperation := range []bool{false, true} {
		for _, o := range all {
			if a := firstName(o); a != nil && users[a.Values[0]] > 1 && (anyOperation || len(o.Makes) > 0) {
				names[a.Values[0]] = true
			}
		}
		if len(names) > 0 {
			break
		}
	}
	return names
}

// firstName returns the first required argument whose values may be names, unlike numbers and durations.
func firstName(o *operation.Operation) *operation.Arg {
	for i := range o.Args {
		if a := &o.Args[i]; !a.Optional && operation.IsName(a.Values[0]) {
			return a
		}
	}
	return nil
}

func (o *op) namesObject(a *operation.Arg) bool { return o.firstNames[a.Values[0]] }

// objectOf returns the object of a request, which is the index of its name among the argument's values, or else
// maxObjects. A request that names none is taken to work on the object of its scene.
func (o *op) objectOf(args scenario.Choices, focus int) int {
	if o.objectArg == nil {
		return focus
	}
	i := slices.Index(o.objectArg.Values, o.objectName(args))
	if i < 0 {
		return maxObjects
	}
	return min(i, maxObjects)
}

// objectName returns the name that a request gives its object. The operation has an argument for that.
func (o *op) objectName(args scenario.Choices) string {
	if name, given := args.Lookup(o.objectArg.Name); given {
		return name
	}
	return o.objectArg.Values[0]
}

// withObjects returns some arguments in which the names of two objects have changed places.
func (o *op) withObjects(args scenario.Choices, a, b int) (swapped scenario.Choices) {
	for _, given := range args {
		arg := o.Arg(given.Name)
		if arg == nil || !arg.Draws(given.Value) { // it was of another variant
			continue
		}
		if o.namesObject(arg) && max(a, b) < len(arg.Values) {
			given.Value = exchange(given.Value, arg.Values[a], arg.Values[b])
		}
		swapped = append(swapped, given)
	}
	return swapped
}

// exchange returns b for a, a for b, and any other value as it is.
func exchange[T comparable](value, a, b T) T {
	switch value {
	case a:
		return b
	case b:
		return a
	}
	return value
}

func (o *op) makes(resource string) bool { return slices.Contains(o.Makes, resource) }

// isRoot reports whether the operation makes an object from nothing.
func (o *op) isRoot() bool { return len(o.Makes) > 0 && o.Needs == "" && o.objectArg != nil }

// mayMakeFor reports whether the operation makes what another one needs. If that does not say what it needs,
// its name may, as that of DeleteStream does, and otherwise any resource will do that needs no other.
func (o *op) mayMakeFor(user *op) bool {
	if user.resource != "" {
		return o.makes(user.resource) && o.Needs != user.resource
	}
	return len(o.Makes) > 0 && o.Needs == ""
}

// isGlobal reports whether the operation is about no object, as a snapshot or a change of the leader is.
func (o *op) isGlobal() bool { return o.objectArg == nil && o.Needs == "" && len(o.Makes) == 0 }

// meets reports whether two operations may work on the same resource.
func (o *op) meets(other *op) bool {
	switch {
	case o.resource == "" && len(o.Makes) == 0, other.resource == "" && len(other.Makes) == 0:
		return true
	case o.resource != "" && (o.resource == other.resource || other.makes(o.resource)):
		return true
	}
	return other.resource != "" && o.makes(other.resource) || len(o.Makes) > 0 && other.makes(o.Makes[0])
}

// chance estimates the share of an operation's calls that succeed.
func (g *Generator) chance(o *op) float64 {
	if g.Blind {
		return 0.5
	}
	return o.chance()
}

func (m *method) chance() float64 { return float64(m.succeeded+1) / float64(m.requests+2) }

// changes reports whether an operation may change state. It does not if servers write for few of its successes.
// Servers that never write keep all in memory, and then the messages between them tell, if there are any.
func (g *Generator) changes(m *method) bool {
	const oneIn = 3
	switch {
	case m.succeeded < enoughSuccesses:
		return true
	case g.isCommon(g.wrote):
		return oneIn*m.wrote >= m.succeeded
	}
	return !g.isCommon(g.sent) || oneIn*m.sent >= m.succeeded
}

// isCommon reports whether so many successes with an effect are too many for chance. If the simulator cannot
// follow a server's requests, a few requests still coincide with a write, and all others would pass for reads.
func (g *Generator) isCommon(successes int) bool {
	const oneIn = 16
	return oneIn*successes >= g.succeeded
}

// enoughSuccesses show whether an operation changes state.
const enoughSuccesses = 3

// removes reports whether an operation removes its object, so that few requests find that afterwards. Until
// there have been some, its name decides.
func (o *op) removes() bool {
	const enough = 6
	if o.followed < enough {
		return o.namedRemover && 2*o.survived <= o.followed
	}
	return 3*o.survived < o.followed
}

// The words that begin the names of operations which remove their object, or change its settings. A short
// name of a service may come first, as in KV.Delete.
var (
	removing = regexp.MustCompile(`^(\w{1,3}\.)?(?i:delete|remove|drop|destroy)([^a-z]|$)`)
	updating = regexp.MustCompile(`^(\w{1,3}\.)?(?i:update|alter|modify|configure|reconfigure)([^a-z]|$)`)
)

// The latency of an operation that has never succeeded, and the most that a run waits for one.
const (
	unknownLatency = 20 * time.Millisecond
	longestLatency = 500 * time.Millisecond
)

// latency returns a time within which most requests of the operation succeed.
func (m *method) latency() time.Duration {
	return min(cmp.Or(m.usualTime, unknownLatency), longestLatency).Round(100 * time.Microsecond)
}

// noteLatency moves the estimate up faster than down, so that it settles where one request in eight is slower.
func (m *method) noteLatency(took time.Duration) {
	switch {
	case m.usualTime == 0:
		m.usualTime = took + took/2 + 1
	case took > m.usualTime:
		m.usualTime += m.usualTime/4 + 200*time.Microsecond
	default:
		m.usualTime -= m.usualTime / 32
	}
}

// maxErrors bounds the classes of an operation's errors. If there are more, they probably quote the input.
const maxErrors = 32

var digits = regexp.MustCompile(`[0-9]+`)

// noteError returns the class of an error, and reports whether the operation has room for that.
func (m *method) noteError(text string) (class string, ok bool) {
	class = digits.ReplaceAllString(text, "")
	if len(m.errors) < maxErrors {
		m.errors[class] = true
	}
	return class, m.errors[class]
}

// Learning reports whether the operations have had too few requests to tell which of them matter.
func (g *Generator) Learning() bool {
	const enough = 40 // for each, on average
	requests := 0
	for _, m := range g.methods {
		requests += m.requests
	}
	return requests < enough*len(g.methods)
}

// Describe adds to a report how many requests were seen to write.
func (g *Generator) Describe(s *wire.Steering) {
	const enough = 50 // successes, to say that their effects are rare
	s.Wrote, s.WritesUnseen = uint64(g.wrote), g.succeeded >= enough && g.usage.Writes != 0 && !g.isCommon(g.wrote)
}
