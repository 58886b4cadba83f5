//go:build go1.27

package executor

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/secret"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file keeps noise out of the comparisons of views; package view says how.

// viewing is what an executor knows about views.
type viewing struct {
	order     view.Order   // of the next run
	masksText []byte       // as the file of masks has it; nil until they have been read or learnt
	outdated  []byte       // a file whose masks have to be revised first, or nil
	learnt    bool         // by this process
	unsaved   error        // why learnt masks are not in their file
	viewed    *view.Report // of the latest run, or nil
}

// The simple runs from which masks are learnt. The first ones make no views: they find out how calls succeed,
// and which methods only read. Then one without calls shows which errors may be refusals. All have fixed seeds, so every process learns the same.
const (
	leastCallRuns = 4
	mostCallRuns  = 24
	viewRuns      = 12
	leastViewRuns = 4 // that have to make views, or the masks are not saved
)

// readMasks reads the file of the fuzz test, if it has one, or takes the text into which the command has converted it.
func (e *Executor) readMasks() error {
	e.order.File = wire.MasksFile(e.test)
	text, err := os.ReadFile(e.order.File)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if e.config.Masks != "" {
		text = []byte(e.config.Masks)
	}
	if e.order.Masks, err = view.Parse(text); err != nil {
		return fmt.Errorf("%s:%v", e.order.File, err)
	}
	if len(e.order.Unchecked) > 0 {
		e.outdated = text
		return nil
	}
	e.masksText = text
	return nil
}

// masksNote returns lines for the beginning of a search, or "".
func (e *Executor) masksNote() string {
	if len(e.Views) == 0 {
		return ""
	}
	if e.outdated != nil {
		return "\nthe first runs check that no mask hides numbers that calls have sent, and update " + e.order.File + " (that takes as long as some 100 runs; commit the file)"
	}
	if e.masksText == nil {
		return "\nthe first runs learn which fields of the answers are noise, and write " + e.order.File + " (that takes as long as some 100 runs; read the file, accept it, and commit it)"
	}
	var note strings.Builder
	for _, message := range view.Unknown(e.masksText, e.Views) {
		note.WriteString("\n" + e.order.File + ":" + message)
	}
	return note.String()
}

// needsMasks reports whether a request makes views, and the masks are not known yet.
func (e *Executor) needsMasks(r *run.Request) bool {
	if e.masksText != nil || len(e.Views) == 0 {
		return false
	}
	if r.Drawn || e.searcher != nil { // so a search that ends while it learns has no run, and does not pass
		return true
	}
	j, refused := compiled.Prepare(e.Variants, r.Input)
	return refused == nil && (j.Views != 0 || viewStep(j) >= 0)
}

// viewStep returns the index of the last step "view" of a job, or -1.
func viewStep(j *compiled.Job) int {
	i := j.Length - 1
	for i >= 0 && j.Steps[i].Verb != scenario.View {
		i--
	}
	return i
}

// learnMasks makes the simple runs, and saves what they show.
func (e *Executor) learnMasks(alive func([]byte)) error {
	cluster := e.Spec
	defer func() { e.Spec, e.order.Learn, e.order.Partial = cluster, false, nil }()
	e.request = &run.Request{Alive: func([]byte) { alive(nil) }, Update: func([]byte) {}, Drawn: true}
	e.order.Learn = true
	table := feature.New(feature.Config{Sites: probe.Sites()})
	g := generate.New(generate.Config{
		Cluster: &drawnCluster{Executor: e, compiler: compiled.NewCompiler(e.Spec), learning: true},
		Table:   table, RNG: mutate.NewRNG(1, 0, 0), OneProcess: e.OneProcess,
	})
	l := e.newLearner()
	stored := e.order.Masks
	play := func(p *generate.Plan) error {
		e.order.Reads, e.order.Doubted = l.Reads()
		e.order.Reads = slices.Concat(e.order.Reads, stored.Reads)
		e.order.Refusals = slices.Concat(l.Refusals, stored.Refusals)
		table.Begin(nil)
		o, err := g.Play(p)
		if err == nil {
			table.End(o.Ending)
		}
		return err
	}
	for i := 0; i < leastCallRuns || i < mostCallRuns && g.Learning(); i++ {
		if err := play(generate.SimplePlan(generate.NoViews)); err != nil {
			return err
		}
		e.teachCalls(l)
	}
	if !l.Alone {
		empty := generate.SimplePlan(generate.AllViews)
		empty.Scenes, e.order.Empty = nil, true
		err := play(empty)
		if e.order.Empty = false; err != nil {
			return err
		} else if e.viewed != nil {
			e.order.Partial = e.viewed.Refusals
		}
	}
	for l.Tries() < viewRuns {
		if err := play(generate.SimplePlan(generate.AllViews)); err != nil {
			return err
		}
		l.NoteViews(e.viewed)
	}
	if err := e.adoptMasks(l); err != nil {
		return err
	}
	return e.clear()
}

func (e *Executor) newLearner() *view.Learner {
	l := &view.Learner{Alone: len(e.Viewed.Numbers()) == 1}
	for _, client := range e.Views {
		l.Spots = append(l.Spots, client.Spots()...)
	}
	return l
}

// teachCalls gives a learner the calls of the latest simple run.
func (e *Executor) teachCalls(l *view.Learner) {
	b := e.sharedBlock()
	for i := range b.Script.Length {
		if b.Status.Results[i].Status == operation.Succeeded {
			name, effects := e.Operations[b.Script.Steps[i].Amount].Name, b.Effects(i)
			l.NoteCall(name, e.guess(name), effects.Wrote || effects.Sent)
		}
	}
}

func (e *Executor) guess(method string) view.Guess {
	for _, client := range e.Views {
		if guess := client.Guess(method); guess != view.NoRead {
			return guess
		}
	}
	return view.NoRead
}

// adoptMasks takes those of a learner, and writes their file. A search goes on without the file, and says why.
func (e *Executor) adoptMasks(l *view.Learner) (err error) {
	if e.outdated != nil {
		return e.reviseMasks(l)
	}
	text, err := e.withoutSecrets(l)
	if err != nil {
		return err
	}
	if e.order.Masks, err = view.Parse(text); err != nil {
		return fmt.Errorf("the masks that were learnt: %w", err)
	}
	e.masksText, e.learnt, e.order.Doubted, e.order.Unsure = text, true, nil, l.Runs() < leastViewRuns
	if e.order.Unsure {
		e.unsaved = fmt.Errorf("only %d of the %d runs that learn them got as far as a view with an answer, "+
			"so only the texts that calls have sent and whether objects exist are compared", l.Runs(), viewRuns)
	} else {
		e.unsaved = replaceFile(e.order.File, text)
	}
	return nil
}

// withoutSecrets returns the file of a learner's masks. The user will commit it, and it quotes the servers' answers.
func (e *Executor) withoutSecrets(l *view.Learner) ([]byte, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	h := secret.NewHider(secret.Public(program))
	for _, name := range e.host.Variables {
		h.Add(name, os.Getenv(name))
	}
	for i, text := range l.Refusals { // a refusal has to remain a part of its error
		l.Refusals[i] = cmp.Or(h.LongestPublic(text), text)
	}
	return []byte(h.Hide(string(l.Format()))), nil
}

// reviseMasks is adoptMasks for an outdated file.
func (e *Executor) reviseMasks(l *view.Learner) (err error) {
	e.masksText = l.Revise(e.outdated)
	e.outdated = nil
	e.order.Doubted = nil
	if l.Runs() < leastViewRuns {
		e.unsaved = fmt.Errorf("only %d of the %d runs that check them got as far as a view with an answer", l.Runs(), viewRuns)
	} else {
		e.unsaved = replaceFile(e.order.File, e.masksText)
	}
	e.order.Masks, err = view.Parse(e.masksText)
	return err
}

// replaceFile writes a file so that no other worker reads a part of it.
func replaceFile(name string, text []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	temporary := fmt.Sprintf("%s.%d", name, os.Getpid())
	err := os.WriteFile(temporary, text, 0o666)
	if err == nil {
		err = os.Rename(temporary, name)
	}
	if err != nil {
		os.Remove(temporary) // it may not be there
	}
	return err
}

// giveOrder tells a run how to make its views.
func (e *Executor) giveOrder(b *control.Block) error {
	if len(e.Views) == 0 {
		return nil
	}
	return b.Views.Set(&e.order)
}

// takeViews adds the report of the run that has just ended to its counts.
func (e *Executor) takeViews() (err error) {
	e.viewed = nil
	if len(e.Views) == 0 {
		return nil
	}
	if e.viewed, err = e.dir.Views(); err != nil {
		return err
	}
	if len(e.order.Expired) > 0 {
		e.workloads = e.workloads.Plus(&wire.Workloads{Allowed: []wire.Note{{Key: "a difference that time alone makes", Runs: 1}}})
	}
	v := &wire.Views{Masks: e.order.Fields, Refusals: e.order.Refusals, Learnt: e.learnt, File: e.order.File, Partial: e.order.Unsure}
	v.Unaccepted = e.order.AwaitAcceptance()
	if e.viewed != nil && e.viewed.Made != 0 {
		v.Runs, v.Methods, v.Fields = 1, e.viewed.Methods, e.viewed.Fields
		for _, word := range e.viewed.Made.Names() {
			v.Changes = append(v.Changes, wire.Change{Name: word, Runs: 1})
		}
	}
	if e.unsaved != nil {
		v.Unsaved = e.unsaved.Error()
	}
	if v.Runs > 0 || v.Unsaved != "" || v.Learnt {
		e.workloads = e.workloads.Plus(&wire.Workloads{Views: v})
	}
	return nil
}

// mostTwins bounds how often one run is repeated for what time changes in it.
const mostTwins = 3

// discountTime repeats a run whose views differ, if a twin that only waits has differences too. The
// repetition does not compare those places.
func (e *Executor) discountTime(o run.Outcome) (_ run.Outcome, err error) {
	defer func() { e.order.Expired = nil }()
	input := e.request.Input
	if e.request.Drawn {
		input = o.Input
	}
	for i := 0; i < mostTwins && err == nil && o.Failure != nil && e.viewed != nil && e.viewed.Failed != nil; i++ {
		known := len(e.order.Expired)
		if err = e.playTwin(input, *e.viewed.Failed); err != nil || len(e.order.Expired) == known {
			break
		}
		if e.request.Drawn {
			o.Failure, err = e.repeat(input)
		} else {
			o, err = e.play()
		}
	}
	return o, err
}

// repeat makes the run of a scenario that the search has drawn, and returns its failure.
func (e *Executor) repeat(input []byte) (*run.Failure, error) {
	j, mistake := compiled.Prepare(e.Variants, input)
	if mistake != nil {
		return nil, mistake
	}
	f, _, err := e.onceBy(new(wire.Shortcut), j, new(wire.Played))
	return f, err
}

// playTwin adds the places that time alone changes by some moment of a run. It goes on from the latest
// snapshot of that run, if there is one.
func (e *Executor) playTwin(input []byte, failed view.Moment) error {
	j, mistake := compiled.Prepare(e.Variants, input)
	if mistake != nil {
		return mistake
	}
	if failed.AfterStep {
		j.Length = 1 + viewStep(j)
		j.Scenario.Steps = j.Scenario.Steps[:j.Length]
	}
	request, workloads, passed := e.request, e.workloads, e.passed
	defer func() { e.request, e.workloads, e.passed, e.order.Twin = request, workloads, passed, nil }()
	e.request, e.order.Twin = &run.Request{Alive: request.Alive, Update: request.Update}, &failed
	if _, _, err := e.onceBy(new(wire.Shortcut), j, new(wire.Played)); err != nil || e.viewed == nil {
		return err
	}
	for _, n := range e.viewed.Noise {
		e.order.Expired = append(e.order.Expired, n.Place)
	}
	return nil
}
