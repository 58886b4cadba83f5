//go:build go1.27

package testcluster

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Operations returns those of the store:
//
//	Create    makes a bucket, unless that exists or its mode is "bad"
//	Tune      replaces the arguments with which a bucket was made
//	Put       fills a bucket, and visits a gap
//	Seal      seals a bucket, and visits a gap
//	Export    succeeds for a bucket that is filled and sealed, and visits "exported"
//	Lease     sets a timer of LeaseTime
//	Tag, Mark change a bucket in ways that nothing depends on
//	Get       only reads
//	Discard   removes a bucket, which its name does not say
//	Repair    always fails
//	Compact   is about no bucket, and only for the first server
func Operations() []*operation.Operation {
	bucket := operation.Arg{Name: "bucket", Values: []string{"red", "green", "blue"}, Rare: []string{"$system"}}
	all := []*operation.Operation{
		{Name: "Create", Weight: 1, Makes: []string{"Bucket"}, Args: []operation.Arg{
			bucket,
			{Name: "mode", Values: []string{"fast", "safe", "bad"}, Optional: true},
			{Name: "note", Values: []string{"two words", ""}, Optional: true},
		}},
		{Name: "Put", Weight: 1, Needs: "Bucket", Args: []operation.Arg{bucket, {Name: "size", Values: []string{"0", "1", "100"}, Rare: []string{"4096"}}}},
		{Name: "Compact", Weight: 1, Machines: []string{"a"}},
	}
	all = append(all, &operation.Operation{Name: "Tune", Weight: 1, Needs: "Bucket", Args: all[0].Args})
	for _, name := range []string{"Seal", "Export", "Lease", "Tag", "Mark", "Get", "Discard", "Repair"} {
		all = append(all, &operation.Operation{Name: name, Weight: 1, Needs: "Bucket", Args: []operation.Arg{bucket}})
	}
	return all
}

// withCodecs returns some operations in which Put has a further argument.
func withCodecs(ops []*operation.Operation) (all []*operation.Operation) {
	for _, o := range ops {
		copied := *o
		if o.Name == "Put" {
			copied.Args = append(slices.Clip(o.Args), operation.Arg{Name: "codec", Values: []string{"s2", "gzip"}})
		}
		all = append(all, &copied)
	}
	return all
}

// Every call takes callTime, and a lease lasts for LeaseTime.
const (
	requestTime = 2 * time.Millisecond
	LeaseTime   = 1700 * time.Millisecond
)

type store struct {
	buckets map[string]*bucket
	errors  [scenario.MaxSteps]string // by the step of the request
	timers  []generate.Timer
}

type bucket struct{ filled, sealed bool }

// call makes the request of the current step. It has its effect at once, and its visits and its result later.
func (w *world) call(s *scenario.Step, machine int) {
	name, _ := s.Args.Lookup("bucket")
	mode, _ := s.Args.Lookup("mode")
	b, failure := w.buckets[name], &w.errors[w.step]
	v := visit{at: w.now + requestTime/2, machine: machine, request: w.step + 1}
	switch {
	case w.downUntil[machine] > w.now:
		*failure = "no answer"
	case s.Name == "Compact":
	case s.Name == "Create" && (b != nil || mode == "bad"):
		*failure = "cannot create " + name
	case s.Name == "Create":
		if w.buckets == nil {
			w.buckets = map[string]*bucket{}
		}
		w.buckets[name] = new(bucket)
	case b == nil:
		*failure = "no bucket"
	case s.Name == "Repair", s.Name == "Export" && !(b.filled && b.sealed):
		*failure = "refused"
	case s.Name == "Export":
		v.NamedVisit = probe.NamedVisit{Name: "exported"}
		w.expect(v)
	case s.Name == "Put":
		b.filled, v.kind, v.site = true, scenario.Func, PutGap
		w.expect(v)
	case s.Name == "Seal":
		b.sealed, v.kind, v.site = true, scenario.Func, SealGap
		w.expect(v)
	case s.Name == "Lease":
		w.timers = append(w.timers, generate.Timer{Machine: machine, Step: w.step, Due: w.now + LeaseTime})
	case s.Name == "Discard":
		delete(w.buckets, name)
	}
}

func (w *world) result(step int) generate.Result {
	switch failure := w.errors[step]; {
	case w.times[step] == 0 || w.now < w.times[step]+requestTime:
		return generate.Result{}
	case failure != "":
		return generate.Result{Status: operation.Failed, Error: func() string { return failure }}
	}
	const byChance = 3 // the step of the request that coincides with a write
	wrote := w.played[step].Name != "Get" && (!w.cluster.Untraced || step == byChance)
	return generate.Result{Status: operation.Succeeded, Took: requestTime, Cost: w.cluster.RequestCosts[w.played[step].Name], Wrote: wrote}
}
