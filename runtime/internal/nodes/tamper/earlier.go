//go:build go1.27

package tamper

import (
	"iter"
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
)

// An Earlier is a message from which a lie can take values. Nobody may change the message.
type Earlier struct {
	Content any // or nil

	// IsTrue says that no lie has touched the message. Otherwise only its numbers and atoms are taken, because a lie that
	// puts parts of earlier lies into a recursive type doubles the message each time.
	IsTrue bool

	sources []source // its parts, once a lie has needed them; a lasting lie looks at a message many times
}

type source struct {
	Part
	valueType, innerType reflect.Type
	hash                 uint64 // 0 until it is needed
}

func (s Sealed) sourcesOf(e *Earlier) []source {
	if e.sources == nil && e.Content != nil {
		e.sources = make([]source, 0, 16)
		s.Walk(e.Content, func(p Part) bool {
			isLeaf := p.Inner.Kind() <= reflect.Float64 || s.isAtom(p.Inner.Type())
			if !p.Value.IsZero() && (e.IsTrue || isLeaf) {
				e.sources = append(e.sources, source{Part: p, valueType: p.Value.Type(), innerType: p.Inner.Type()})
			}
			return true
		})
	}
	return e.sources
}

// setEarlier sets a field to the nth other value that earlier messages have for it. If they have fewer, it takes the
// oldest.
func (s Sealed) setEarlier(field reflect.Value, name string, nth int, earlier iter.Seq[*Earlier]) (found bool) {
	t := field.Type()
	target := Target(t)
	// The type alone does not say whether two plain numbers or strings mean the same sort of thing.
	isPlain := target.PkgPath() == "" && (target.Kind() <= reflect.Float64 || isBytes(target))
	hasLength := isBytes(t)
	seen := []uint64{deep.Hash(field.Interface())}
	var chosen *source
	for message := range earlier {
		sources := s.sourcesOf(message)
		for i := 0; i < len(sources) && len(seen) <= nth; i++ {
			p := &sources[i]
			hasType := p.valueType == t || p.innerType == t || p.innerType == target && reflect.PointerTo(target) == t
			if !hasType || isPlain && p.Name != name && !(hasLength && p.Inner.Len() == field.Len()) {
				continue
			}
			if p.hash == 0 {
				p.hash = deep.Hash(p.Value.Interface())
			}
			if !slices.Contains(seen, p.hash) {
				seen = append(seen, p.hash)
				chosen = p
			}
		}
		if len(seen) > nth {
			break
		}
	}
	switch {
	case chosen == nil:
		return false
	case chosen.valueType == t:
		field.Set(chosen.Value)
	default:
		field.Set(convert(chosen.Inner, t))
	}
	return true
}
