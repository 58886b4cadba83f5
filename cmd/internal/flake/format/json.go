package format

import (
	"encoding/json"
	"io"
)

// A JSON writes one object a line: {"Type": …, "Data": {…}}.
type JSON struct{ W io.Writer }

// Line writes a line.
func (j JSON) Line(kind string, data any) error {
	return json.NewEncoder(j.W).Encode(struct {
		Type string
		Data any
	}{kind, data})
}
