package expr

import (
	"go/types"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
)

// PartIDs are the [IDs] of a program that can have bounded implications.
type PartIDs interface {
	// RegisterPart is Register for the verbs eventually, fulfill and waive. The key says what each of
	// its values is: those of different kinds are never equal. Pos is the directive's, for reports.
	RegisterPart(d *annot.Directive, key []string) (id int, pos string, err *annot.Error)
}

// posMark stands for the position of a directive, as idMark does for its ID.
const posMark = idMark + "pos"

// implication is the call for a part of a bounded implication.
func (c *caller) implication(d *annot.Directive, by string, key []Operand) string {
	args := []string{idMark, by}
	for _, x := range key {
		c.key = append(c.key, keyKind(x))
	}
	switch d.Verb {
	case annot.Eventually:
		args = append(args, posMark)
		for _, x := range key {
			args = append(args, x.Text)
		}
	case annot.Waive:
		if len(key) == 0 {
			return c.Invoke("waiveall", idMark)
		}
	}
	return c.Invoke(string(d.Verb), args...)
}

// keyKind names the values that can have the hash of an operand.
func keyKind(x Operand) string {
	if kind := map[Kind]string{Uint: "integer", Int: "integer", Float: "float", Bool: "bool", String: "string"}[x.Kind]; kind != "" {
		return kind
	}
	if types.IsInterface(x.Type) {
		return "interface"
	}
	return types.TypeString(types.Unalias(x.Type), (*types.Package).Name)
}

// register gives a directive its ID, and returns the call with that.
func (c *caller) register(d *annot.Directive, call string, p Passage) (id int, _ string, err *annot.Error) {
	switch parts, ok := c.ids.(PartIDs); {
	case !d.Verb.Implication():
		id, err = c.ids.Register(d, c.number, p)
	case !ok:
		err = annot.ErrorAt(d.Pos, "", "verb %s cannot be injected", d.Verb)
	default:
		var pos string
		id, pos, err = parts.RegisterPart(d, c.key)
		call = strings.Replace(call, posMark, strconv.Quote(pos), 1)
	}
	return id, strings.ReplaceAll(call, idMark, c.Package.Annotation(id)), err
}
