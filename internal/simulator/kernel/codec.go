//go:build linux

package kernel

import "encoding/binary"

// A codec appends values to b, or reads them from b if reads is set. So a type lists its fields once, in a method
// code, for both directions.
type codec struct {
	b     []byte
	reads bool
}

func codeInt[T ~int | ~int64 | ~uint32](c *codec, values ...*T) {
	for _, v := range values {
		if c.reads {
			n, size := binary.Varint(c.b)
			*v, c.b = T(n), c.b[size:]
		} else {
			c.b = binary.AppendVarint(c.b, int64(*v))
		}
	}
}

func codeList[T any](c *codec, list *[]T, each func(*T)) {
	n := len(*list)
	if codeInt(c, &n); c.reads {
		*list = make([]T, n)
	}
	for i := range *list {
		each(&(*list)[i])
	}
}

func (c *codec) flag(v *bool) {
	n := bitIf(*v, 1)
	codeInt(c, &n)
	*v = n != 0
}

func (c *codec) bytes(v *[]byte) {
	n := len(*v)
	if codeInt(c, &n); c.reads {
		*v, c.b = c.b[:n:n], c.b[n:]
	} else {
		c.b = append(c.b, *v...)
	}
}

func (c *codec) texts(values ...*string) {
	for _, v := range values {
		b := []byte(*v)
		if c.bytes(&b); c.reads {
			*v = string(b)
		}
	}
}
