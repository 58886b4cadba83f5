//go:build go1.27

package tamper

import (
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// MaxFields bounds a [Catalog].
const MaxFields = 1024

// A Catalog has the fields that messages have been seen to have. The zero value is ready for use.
type Catalog struct {
	Fields []*Field // in the order of discovery
	IsFull bool     // further fields have been left out

	byKind map[string]map[string]*Field
}

// A Field is a path in one kind of message. It has [] in place of each position.
type Field struct {
	Kind, Path string
	Edits      []Edit // that suit its type

	IsAtom, IsStruct, IsNumber bool // also behind a pointer; an atom is none of the others

	// NamesSender is true as long as each sender has had a single value in each run, and no two senders the same.
	NamesSender bool
	values      [course.MaxNodes]struct{ hash, run uint64 } // the latest of each sender
}

// An Edit is a way to change a field.
type Edit struct {
	Verb nemesis.Verb
	By   int64
	To   string

	IsMissing bool
}

// Learn adds the fields of a true message. Runs are numbered from 1.
func (c *Catalog) Learn(s Sealed, kind string, message any, sender int, run uint64) {
	if c.byKind == nil {
		c.byKind = map[string]map[string]*Field{}
	}
	if c.byKind[kind] == nil {
		c.byKind[kind] = map[string]*Field{}
	}
	fields := c.byKind[kind]
	s.Walk(message, func(p Part) bool {
		f := fields[string(p.Path)]
		if f == nil && len(c.Fields) == MaxFields {
			c.IsFull = true
			return true
		}
		if f == nil {
			f = &Field{Kind: kind, Path: string(p.Path), NamesSender: !slices.Contains(p.Path, '[')}
			fields[f.Path] = f
			c.Fields = append(c.Fields, f)
		}
		if p.isMissing {
			p.Inner = reflect.Zero(Target(p.Value.Type()))
		}
		for _, e := range s.editsOf(p) { // a pointer may have been nil so far
			f.Edits = ordered.Add(f.Edits, e)
		}
		if s.isAtom(p.Inner.Type()) {
			f.IsAtom = true
		} else {
			f.IsStruct = f.IsStruct || p.Inner.Kind() == reflect.Struct
			f.IsNumber = f.IsNumber || p.Inner.CanInt() || p.Inner.CanUint()
		}
		f.NamesSender = f.NamesSender && !f.IsStruct // but one of its fields may
		if f.NamesSender {
			f.noteValue(deep.Hash(p.Value.Interface()), sender, run)
		}
		return true
	})
}

func (f *Field) noteValue(hash uint64, sender int, run uint64) {
	for node, latest := range f.values {
		hasVaried := node == sender && latest.run == run && latest.hash != hash
		isShared := node != sender && latest.run != 0 && latest.hash == hash
		f.NamesSender = f.NamesSender && !hasVaried && !isShared
	}
	f.values[sender].hash = hash
	f.values[sender].run = run
}

// HoldsSender reports whether a part of a kind of message has a field that names the sender. The path "" stands for the
// whole message.
func (c *Catalog) HoldsSender(kind, path string) bool {
	return slices.ContainsFunc(c.Fields, func(f *Field) bool {
		return f.NamesSender && f.Kind == kind && (path == "" || strings.HasPrefix(f.Path, path+"."))
	})
}

func (s Sealed) editsOf(p Part) (edits []Edit) {
	change := func(by int64, to string) { edits = append(edits, Edit{nemesis.Change, by, to, p.isMissing}) }
	v := p.Inner
	isEditable := !s.isAtom(v.Type())
	isInteger := isEditable && (v.CanInt() || v.CanUint())
	isBool := isEditable && v.Kind() == reflect.Bool
	if isInteger || isEditable && v.CanFloat() {
		change(1, "")
		change(-1, "")
	}
	if isInteger || isBool {
		change(0, scenario.ToMax)
	}
	if isInteger && v.CanInt() {
		change(0, scenario.ToMin)
	}
	mayBeOmitted := mayBeMissing(p.Value) && !p.isMissing && !p.member.isNeeded()
	if isInteger || isBool || !mayBeOmitted {
		change(0, scenario.ToZero)
	}
	if !isBool {
		change(0, scenario.ToEarlier)
	}
	switch {
	case p.Parent == nil && mayBeOmitted:
		edits = append(edits, Edit{Verb: nemesis.Omit})
	case p.Parent != nil && p.Parent.Kind() != reflect.Array:
		edits = append(edits, Edit{Verb: nemesis.Omit}, Edit{Verb: nemesis.Repeat})
	}
	return edits
}

// WithoutPositions returns the path of a lie as a [Field] has it, for example "Votes[].Round" for "Votes[1].Round".
func WithoutPositions(path string) string {
	inBrackets := false
	return strings.Map(func(c rune) rune {
		if inBrackets && c != ']' {
			return -1
		}
		inBrackets = c == '['
		return c
	}, path)
}
