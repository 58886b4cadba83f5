//go:build go1.27

package worker

import (
	"fmt"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/saved"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// maxStack bounds the stack of a goroutine: endless recursion is then a crash
// after a moment and not after a gigabyte.
const maxStack = 256 << 20

// Hook returns what replaces f.Fuzz. Outside a campaign that is f.Fuzz. In one, f.Fuzz still creates
// the *testing.T and reads the seeds, but the function that it calls is the worker.
func Hook(f *testing.F, e Engine) func(any) {
	config, err := run.ReadConfig()
	if err != nil {
		f.Fatal(err)
	}
	return hook(f, e, config)
}

// hook is Hook for a caller that has read the configuration.
func hook(f *testing.F, e Engine, config wire.Config) func(any) {
	if isAFLTarget(f) {
		return hosted(f, func(fn any, signature args.Signature) { hostAFL(f, fn, signature, e) })
	}
	if config.Target != f.Name() {
		if path := saved.OrphanedInput(f.Name()); path != "" && !saved.Skips() {
			Fatal(f, saved.Unjudged(f, path+", whose fuzz function is renamed, deleted or behind a build tag"))
		}
		if e.Executor == nil && draw.Wanted() {
			return hosted(f, func(fn any, signature args.Signature) { f.Fuzz(asRun(fn, signature)) })
		}
		return f.Fuzz
	}
	return hosted(f, func(fn any, signature args.Signature) {
		draw.EndEarly()
		link := openLink()
		defer link.close()
		if config.Mode == wire.Describe {
			describe(f, fn, signature, link)
			return
		}
		tune(maxStack)
		if err := limitMemory(config.MemLimit); err != nil {
			link.fail(err)
			return
		}
		atFirstSeed(f, fn, func(t *testing.T) {
			cover, err := openCoverage(config)
			if err == nil {
				err = Work(t, caller(fn, signature), e, config, link, cover)
			}
			if err != nil {
				link.fail(err)
			}
		})
	})
}

// asRun returns a function like fn, in which the code under test draws from the input as it does in a campaign.
func asRun(fn any, signature args.Signature) any {
	return like(fn, func(t *testing.T, values []reflect.Value) {
		flat, err := signature.Flat(values)
		if err != nil {
			t.Fatal(err)
		}
		draw.Begin(seedOf(flat))
		t.Cleanup(draw.End)
		reflect.ValueOf(fn).Call(append([]reflect.Value{reflect.ValueOf(t)}, values...))
	})
}

// hosted gives the user's function to host, with its signature.
func hosted(f *testing.F, host func(fn any, signature args.Signature)) func(any) {
	return func(fn any) {
		signature, err := args.Of(reflect.TypeOf(fn))
		if err != nil {
			f.Fuzz(fn) // panics with testing's own words
			return
		}
		host(fn, signature)
	}
}

// Work makes all runs that a campaign wants of this process, as subtests of host. Call is the user's function.
// The runs are counted in covered, unless that is nil.
func Work(host *testing.T, call func(*testing.T, []byte), e Engine, config wire.Config, link *Link, covered *wire.Coverage) error {
	shared, err := wire.OpenShared(config.Shared)
	if err != nil {
		return err
	}
	defer shared.Close()
	cover := newCoverage(covered, config.Worker)
	probe.Enable()
	r := newRunner(call, e, shared)
	listener := &probe.Listener{FirstHit: firstHitOf(r, config)}
	if e.Executor == nil {
		r.mutate(config.Mutant)
		r.known.start()
		listener.Step = r.stepped
		traceLogFatal()
	}
	probe.Run{}.Listen(listener)
	defer probe.Run{}.Unlisten(listener) // before the shared memory goes
	if config.Mode == wire.Serve {
		return r.loop(host, newServer(r, link, cover))
	}
	w, err := newWorker(e.NewDriver, r, config, link, cover)
	if err != nil {
		return err
	}
	return r.loop(host, w)
}

// atFirstSeed calls body in the place of the user's function for the first
// seed. There is one.
func atFirstSeed(f *testing.F, fn any, body func(*testing.T)) {
	f.Add(zeros(reflect.TypeOf(fn))...)
	done := false
	f.Fuzz(like(fn, func(t *testing.T, _ []reflect.Value) {
		if !done {
			done = true
			body(t)
		}
	}))
}

// tune sets what suits a process that runs millions of short tests. A
// collection at 400 % instead of 100 % is worth 14 to 25 % of the speed.
func tune(stack int) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
	debug.SetMaxStack(stack)
	runtime.MemProfileRate = 0 // nobody reads the profile, and its stack traces take 1 % of the time
}

// describe collects the seeds without running the user's code.
func describe(f *testing.F, fn any, signature args.Signature, link *Link) {
	d := &wire.Description{
		Args:        signature,
		Counters:    len(probe.Counters()),
		Annotations: probe.Annotations(),
		Items:       probe.Items(),
		Servers:     probe.ServerPackages(),
		Places:      funnel.Places(),
		Layout:      layoutOf(probe.Declared()),
	}
	d.Module, d.Manifest = probe.Program()
	if !d.IsCluster() {
		d.Readings = emptyReadings(d.Annotations)
		d.Draws = draw.Wanted()
		for at := range feedback.Counted(probe.Counters()) {
			d.Early = append(d.Early, at)
		}
	}
	var failed error
	f.Fuzz(like(fn, func(t *testing.T, values []reflect.Value) {
		seed, err := signature.Flat(values)
		if err != nil && failed == nil {
			failed = fmt.Errorf("seed %s: %v", t.Name(), err)
		}
		d.Seeds = append(d.Seeds, seed)
	}))
	if failed != nil {
		link.fail(failed)
		return
	}
	link.send(&wire.Message{Description: d})
}

// like is a function of fn's type that calls body.
func like(fn any, body func(*testing.T, []reflect.Value)) any {
	return reflect.MakeFunc(reflect.TypeOf(fn), func(in []reflect.Value) []reflect.Value {
		body(in[0].Interface().(*testing.T), in[1:])
		return nil
	}).Interface()
}

// zeros is one value of each parameter, so that there is at least one seed.
func zeros(fn reflect.Type) []any {
	var values []any
	for i := 1; i < fn.NumIn(); i++ {
		values = append(values, reflect.Zero(fn.In(i)).Interface())
	}
	return values
}

// caller is the user's function on flat bytes.
func caller(fn any, signature args.Signature) func(*testing.T, []byte) {
	if direct, ok := fn.(func(*testing.T, []byte)); ok {
		return direct
	}
	call := reflect.ValueOf(fn)
	var values []reflect.Value
	in := make([]reflect.Value, 1+len(signature))
	return func(t *testing.T, flat []byte) {
		values = signature.Values(flat, values)
		in[0] = reflect.ValueOf(t)
		copy(in[1:], values)
		call.Call(in)
	}
}
