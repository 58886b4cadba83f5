package cover

import (
	"bytes"
	"io"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	ijon "github.com/ijongo/ijongo/runtime"
)

// The kinds of bin.
//
// Deprecated: Use [ijon.Wanted], [ijon.Never] and [ijon.Info].
const (
	Goal  = ijon.Wanted
	Never = ijon.Never
	Info  = ijon.Info
)

// Nearest returns the bin from which to reach bin k.
//
// Deprecated: Use [Item.From].
func (i *Item) Nearest(k int) *Bin { return i.From(k) }

// Crowded returns the groups that had more instances than the runtime remembers.
//
// Deprecated: Use [Profile.Forgotten].
func (p *Profile) Crowded() []string { return p.Forgotten() }

// GoalsOf returns the inputs with only the wanted bins.
//
// Deprecated: Use [Profile.WantedOf].
func (p *Profile) GoalsOf(inputs []Input) []Input { return p.WantedOf(inputs) }

// ParseJSON reads a profile.
//
// Deprecated: Use [Parse].
func ParseJSON(name, text string) (*Profile, error) { return Parse(name, []byte(text)) }

// ReplaceFile replaces path by what write writes, or leaves it as it was.
//
// Deprecated: [Profile.WriteFile] does so for a profile.
func ReplaceFile(path string, write func(io.Writer) error) error {
	var b bytes.Buffer
	if err := write(&b); err != nil {
		return err
	}
	return wholefile.Write(path, b.Bytes(), 0o644)
}
