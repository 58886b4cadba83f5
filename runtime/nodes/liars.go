//go:build go1.27

package nodes

import (
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
)

// Lies is a set of kinds of lie; see [Cluster.Liars]. To search past the panics that missing parts cause, write
//
//	c.Lies &^= nodes.MissingPart
type Lies uint

// The kinds of lie.
const (
	OffByOne        = Lies(nemesis.OffByOne)        // a number is one more or one less
	Zero            = Lies(nemesis.Zero)            // a field has its zero value
	Limit           = Lies(nemesis.Limit)           // a number is the largest or the smallest of its type
	EarlierValue    = Lies(nemesis.EarlierValue)    // a field has a value from an earlier message
	MissingPart     = Lies(nemesis.MissingPart)     // a pointer or an interface is nil, or a list is empty
	DroppedElement  = Lies(nemesis.DroppedElement)  // a slice or a map lacks one element
	RepeatedElement = Lies(nemesis.RepeatedElement) // it has one twice
	Silence         = Lies(nemesis.Silence)         // a message is not sent
	Replay          = Lies(nemesis.Replays)         // a message of the liar is sent again, to any node
	Forwarding      = Lies(nemesis.Forwarding)      // a message that the liar has received is sent on
	Twins           = Lies(nemesis.Twins)           // a second instance of the liar has the same ID
	OtherAuthor     = Lies(nemesis.OtherAuthor)     // a message names another node as its author, but comes from the liar
	Impersonation   = Lies(nemesis.Impersonation)   // a message arrives as one of another node
)

// Sealed names, by a value of each, the types that a liar may copy or drop but never edits, such as signatures and
// signed votes. A pointer stands for its target, so (*Signature)(nil) names the type Signature, which may be an interface.
func (c *Cluster[N, M]) Sealed(values ...any) {
	if !c.mayDeclare("Sealed") {
		return
	}
	for _, v := range values {
		if v == nil {
			c.refuse("c.Sealed has nil, which has no type (for an interface, write a pointer to it, such as (*Signature)(nil))")
			return
		}
		c.spec.Sealed = append(c.spec.Sealed, tamper.Target(reflect.TypeOf(v)))
	}
}

// Faulty reports whether the node is one of [Cluster.Liars] in this run, or the twin of one. The stock checks ignore such
// a node, and so should any check that the harness makes in its own variables.
func (e *Env[M]) Faulty() bool { return e.process.IsFaulty() }

// The settings that Liars adds.
const (
	faultySetting = "faulty"
	twinsSetting  = "twins"
)

// finishLiars chooses the faulty nodes of the run, and adds their twins.
func (c *Cluster[N, M]) finishLiars() {
	s := &c.spec
	if c.Decode != nil {
		s.Decode = func(m any) (any, error) { return c.Decode(m.(M)) }
	}
	hasTwins := c.Lies&Twins != 0
	isTaken := func(s course.Setting) bool { return s.Name == faultySetting || s.Name == twinsSetting }
	switch {
	case c.Liars == 0 || c.mistake != nil:
		return
	case c.Liars < 0 || c.Liars >= c.Nodes:
		c.refuse("c.Liars is %d with %d nodes (write a number from 0 to %d)", c.Liars, c.Nodes, c.Nodes-1)
	case hasTwins && c.Nodes+c.Liars > course.MaxNodes:
		c.refuse("%d nodes and %d twins are more than %d (write fewer, or c.Lies &^= nodes.Twins)", c.Nodes, c.Liars, course.MaxNodes)
	case (c.Decode == nil) != (c.Encode == nil):
		c.refuse("only one of c.Decode and c.Encode is set (set both)")
	case slices.ContainsFunc(s.Settings, isTaken):
		c.refuse("c.Liars adds the settings %s and %s (give your own setting another name)", faultySetting, twinsSetting)
	}
	if c.mistake != nil {
		return
	}
	s.Tolerated = max(s.Tolerated, c.Liars)
	s.Faults |= nemesis.Faults(c.Lies) & nemesis.AllLies
	if c.Sign != nil {
		s.Sign = func(liar, m any) any {
			if signed, ok := c.Sign(liar.(N), m.(M)); ok {
				return signed
			}
			return nil
		}
	}
	s.Encode = func(decoded any) any {
		if m, err := c.Encode(decoded); err == nil {
			return m
		}
		return nil
	}
	s.HasLiars = true
	faulty := c.Choose(faultySetting, faultyValues(c.Nodes, c.Liars)...)
	if faulty == "none" {
		return
	}
	for name := range strings.SplitSeq(faulty, "+") {
		s.Faulty |= course.Only(int(name[0] - 'a'))
	}
	if hasTwins && c.ChooseBool(twinsSetting) {
		s.Twins = c.Liars
		s.Nodes += s.Twins
		s.Faulty |= course.AllOf(s.Nodes) &^ course.AllOf(c.Nodes)
		for i := range s.Ops {
			s.Ops[i].On = s.WithTwins(s.Ops[i].On)
		}
	}
}

// faultyValues returns "none", and then sets of so many nodes, such as "b+c". If there are more sets than a setting can
// have, it returns only those of consecutive nodes, which lead one after the other in most protocols.
func faultyValues(nodes, liars int) []string {
	values := []string{"none"}
	add := func(set course.Set) { values = append(values, strings.ReplaceAll(set.String(), " ", "+")) }
	sets := 1
	for i := range liars {
		sets = sets * (nodes - i) / (i + 1)
	}
	if sets >= course.MaxValues {
		for first := range nodes {
			run := uint32(course.AllOf(liars)) << first
			add(course.Set(run|run>>nodes) & course.AllOf(nodes))
		}
		return values
	}
	for set := course.AllOf(liars); len(values) <= sets; set++ {
		if set.Len() == liars {
			add(set)
		}
	}
	return values
}
