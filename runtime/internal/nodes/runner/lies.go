//go:build go1.27

package runner

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reports what the lies of runs have done.

// countLies adds the lies of the latest run to the account.
func (r *Runner) countLies() {
	spec := r.world.Spec()
	if spec.Faulty == 0 {
		return
	}
	sum := r.account.Nodes
	tally := &r.world.Tally
	sum.Faulty++
	sum.Twins += uint64(min(spec.Twins, 1))
	sum.Breakdowns += uint64(tally.Liars.Breakdowns)
	counts := map[*scenario.Lie]*wire.FieldCount{} // a lasting lie acts on many messages
	countOf := func(l *scenario.Lie) *wire.FieldCount {
		if counts[l] == nil {
			counts[l] = r.fieldCount(l.Kind + "." + tamper.WithoutPositions(l.Field))
		}
		return counts[l]
	}
	for _, l := range tally.Liars.Lies {
		countOf(l).Changed++
	}
	for _, l := range tally.Liars.Refused {
		countOf(l).Refused++
	}
	for _, l := range tally.Liars.Accepted {
		countOf(l).Accepted++
	}
}

func (r *Runner) fieldCount(name string) *wire.FieldCount {
	if r.fields == nil {
		r.fields = map[string]*wire.FieldCount{}
	}
	if r.fields[name] == nil {
		r.fields[name] = &wire.FieldCount{Name: name}
	}
	return r.fields[name]
}

// listFields puts all fields into the account, also those that no lie has changed.
func (r *Runner) listFields() {
	sum := r.account.Nodes
	if sum == nil {
		return
	}
	sum.HasDecoded = r.world.Learned.HasDecoded
	if err := r.world.Learned.DecodeError; err != nil {
		sum.DecodeError = err.Error()
	}
	spec := r.world.Spec()
	sum.MoreFields = r.world.Learned.Catalog.IsFull
	for _, f := range r.world.Learned.Catalog.Fields {
		count := *r.fieldCount(f.Kind + "." + f.Path)
		count.MayChange = !f.NamesSender || count.Changed > 0 || spec != nil && r.world.Liars.MayNameOthers(spec)
		sum.Fields = append(sum.Fields, count)
	}
	clear(r.fields)
}

// explainIdleLie says why a lie has not acted on any message.
func (r *Runner) explainIdleLie(a scenario.Action) string {
	spec := r.world.Spec()
	isFaulty := func(name string) bool { return spec.Faulty.Has(slices.Index(course.Names(spec.Nodes), name)) }
	if spec.Faulty == 0 || a.Target.Kind == scenario.Named && !slices.ContainsFunc(a.Target.Names, isFaulty) {
		return "its sender is not faulty (write a line such as: set faulty = c)"
	}
	var catalog tamper.Catalog
	for _, k := range r.world.Liars.Known() {
		if k.Kind == a.Lie.Kind && k.Content != nil {
			catalog.Learn(spec.Sealed, k.Kind, k.Content, k.Sender, 1)
		}
	}
	var paths []string
	for _, f := range catalog.Fields {
		paths = append(paths, strings.ReplaceAll(f.Path, "[]", "[0]"))
	}
	path := tamper.WithoutPositions(a.Lie.Field)
	own := slices.IndexFunc(catalog.Fields, func(f *tamper.Field) bool { return f.Path == path })
	atom := slices.IndexFunc(catalog.Fields, func(f *tamper.Field) bool {
		return f.IsAtom && (strings.HasPrefix(path, f.Path+".") || strings.HasPrefix(path, f.Path+"["))
	})
	switch {
	case a.Lie.Kind != "" && !slices.Contains(r.world.Kinds(), a.Lie.Kind):
		return "no such message is sent (" + refusal.Choices(a.Lie.Kind, "the nodes send", r.world.Kinds()) + ")"
	case a.Verb == scenario.Replay || a.Verb == scenario.Forward:
		return "no faulty node has had such a message yet"
	case a.Lie.Field == "" || paths == nil:
		return "no faulty node sends such a message there meanwhile"
	case atom >= 0:
		return paths[atom] + " is sealed, or is bytes, and so is never edited (omit it, or change it to earlier)"
	case own < 0:
		return fmt.Sprintf("%s has no such field (%s)", a.Lie.Kind, refusal.Choices(a.Lie.Field, "it has", paths))
	case a.Lie.IsMissing && !slices.ContainsFunc(catalog.Fields[own].Edits, func(e tamper.Edit) bool { return e.IsMissing }):
		return a.Lie.Field + " is no field of protobuf that such a message lacks (delete the word missing)"
	case a.Verb == scenario.Omit && !slices.Contains(catalog.Fields[own].Edits, tamper.Edit{Verb: nemesis.Omit}):
		return a.Lie.Field + " cannot be missing (change it to zero instead)"
	case a.Lie.By != 0 && !catalog.Fields[own].IsNumber:
		return a.Lie.Field + " is no integer (change it to zero or to earlier instead)"
	case slices.ContainsFunc(r.world.Tally.Liars.Refused, func(l *scenario.Lie) bool { return *l == a.Lie }):
		return "c.Sign or c.Encode refuses the changed message, or undoes the change"
	}
	return "no faulty node sends such a message there meanwhile, or the field would stay the same"
}
