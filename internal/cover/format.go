package cover

import (
	"bytes"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/internal/migrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// FileName is the name of a profile in the directory of a campaign or test.
const FileName = "coverage.json"

// profileFormat is the Format of a profile.
const profileFormat = "ijongo profile 3"

// A profileFile is a profile as it is written.
type profileFile struct {
	Format string
	*Profile
}

// Encode returns the profile as a JSON object: its fields and those of its parts
// as they are named in this package and in package probe, durations in
// nanoseconds, and its Format. Each item, bin and edge has a line of its own, so
// that files can be compared with diff. An automatic cross has a line for each row.
func (p *Profile) Encode() ([]byte, error) {
	return encode(profileFile{profileFormat, p})
}

// Parse reads what Encode has written. Errors name the file as name.
func Parse(name string, text []byte) (*Profile, error) {
	text, err := migrate.Profile(name, text)
	if err != nil {
		return nil, err
	}
	f := profileFile{Profile: new(Profile)}
	if err := decode(name, text, profileFormat, &f.Format, &f); err != nil {
		return nil, err
	}
	if err := f.check(); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return f.Profile, nil
}

// options are how files are written and read: as encoding/json would, but
// with the places of errors, and nothing unknown is accepted.
var options = json.JoinOptions(jsonv1.OmitEmptyWithLegacySemantics(true), jsonv1.FormatDurationAsNano(true), json.RejectUnknownMembers(true))

// encode returns v as JSON, with a line for each object that is in an array.
func encode(v any) ([]byte, error) {
	text, err := json.Marshal(v, options)
	return append(breakLines(text), '\n'), err
}

// breakLines begins a line before each object that is in an array:
//
//	{"Items":[{"Name":"a","Bins":[{"Name":"b"},{"Name":"c"}]}]}
//
// becomes
//
//	{"Items":[
//	{"Name":"a","Bins":[
//		{"Name":"b"},
//		{"Name":"c"}]}]}
func breakLines(text []byte) []byte {
	out := make([]byte, 0, len(text)+len(text)/8)
	depth, quoted := 0, false
	for k := 0; k < len(text); k++ {
		switch c := text[k]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			out = append(out, c)
			k++
		case quoted:
		case c == '[':
			depth++
		case c == ']':
			depth--
		case c == '{' && k > 0 && text[k-1] != ':':
			out = append(out, '\n')
			for range depth - 1 {
				out = append(out, '\t')
			}
		}
		out = append(out, text[k])
	}
	return out
}

// decode reads JSON into v. It is an error if format, a field of v, is not want
// then.
func decode(name string, text []byte, want string, format *string, v any) error {
	err := json.Unmarshal(text, v, options)
	if *format != want {
		return fmt.Errorf("%s:1: the Format is not %q (the file is damaged, is something else, or needs a newer ijongo)", name, want)
	}
	return located(name, text, err)
}

// located adds the file, line and column to an error of reading text as JSON. It returns nil for nil.
func located(name string, text []byte, err error) error {
	at := 0
	if semantic := new(json.SemanticError); errors.As(err, &semantic) {
		at = int(semantic.ByteOffset)
	} else if syntactic := new(jsontext.SyntacticError); errors.As(err, &syntactic) {
		at = int(syntactic.ByteOffset)
	}
	if err != nil {
		before := text[:at]
		return fmt.Errorf("%s:%d:%d: %w", name, 1+bytes.Count(before, []byte("\n")), at-bytes.LastIndexByte(before, '\n'), err)
	}
	return nil
}

// check is what is wrong with a profile that may have been written by hand.
func (p *Profile) check() error {
	keys := make(map[identity]bool)
	for _, i := range p.Items {
		switch {
		case i == nil || i.Name == "":
			return errors.New("an item has no name")
		case i.Key == "" || keys[i.identity()]:
			return fmt.Errorf("item %s: the key %q is empty or taken", i.Title(), i.Key)
		case i.AtLeast < 0 || i.Weight < 0:
			return fmt.Errorf("item %s: AtLeast or Weight is negative", i.Title())
		}
		keys[i.identity()] = true
		if err := i.check(); err != nil {
			return fmt.Errorf("item %s: %w", i.Title(), err)
		}
	}
	for _, r := range p.Readings {
		if r.Verb == "" || r.Key == "" {
			return errors.New("a reading has no verb or no key")
		}
	}
	for _, e := range p.Edges {
		if e == nil || e.Pos == "" {
			return errors.New("an edge has no position")
		}
	}
	return nil
}

// check is what is wrong with the bins of the item.
func (i *Item) check() error {
	for k := range i.Bins {
		b := &i.Bins[k]
		if b.Kind != probe.Wanted && b.Kind != probe.Never && b.Kind != probe.Info {
			return fmt.Errorf("bin %s is of kind %q (there are %s, %s and none)", b.Name, b.Kind, probe.Never, probe.Info)
		}
		if len(b.At) == 0 {
			continue
		}
		if len(b.At) != len(i.Axes) {
			return fmt.Errorf("bin %s has %d places on %d axes", b.Name, len(b.At), len(i.Axes))
		}
		for axis, at := range b.At {
			if at < 0 || at >= len(i.Axes[axis].Bins) {
				return fmt.Errorf("bin %s: %d is not on axis %s", b.Name, at, i.Axes[axis].Name)
			}
		}
	}
	return nil
}
