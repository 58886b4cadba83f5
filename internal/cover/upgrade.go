package cover

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
)

// The names that FileName and InputsName had when they were text. Such a file is read
// until the current one is written beside it, and is never changed.
const (
	textFileName   = "coverage.txt"
	textInputsName = "coverage/inputs.txt"
)

// ProfileIn returns the path of the profile in the directory of a campaign or test:
// [FileName], or the text profile of an earlier version if there is only that.
func ProfileIn(dir string) string { return currentIn(dir, FileName, textFileName) }

// InputsIn is like [ProfileIn] for the list of inputs, [InputsName].
func InputsIn(dir string) string { return currentIn(dir, InputsName, textInputsName) }

func currentIn(dir, name, earlier string) string {
	if !exists(filepath.Join(dir, name)) && exists(filepath.Join(dir, earlier)) {
		name = earlier
	}
	return filepath.Join(dir, name)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// An exportFile is the JSON form of a text profile. Its Format is the first line of that.
type exportFile struct {
	Format, Module, Manifest string
	Runs                     uint64
	Time                     time.Duration
	Items                    []exportItem
	Edges                    []*Edge
}

type exportItem struct {
	Item
	Crowded bool `json:",omitempty"` // Forgotten
}

// WriteJSON writes the profile as indented JSON with the Format "ijongo coverage 1", for
// readers of that version. [Profile.Encode] writes the current one.
func (p *Profile) WriteJSON(w io.Writer) error {
	f := exportFile{Format: textProfileHeader, Module: p.Module, Manifest: p.Manifest, Runs: p.Runs, Time: p.Time, Edges: p.Edges}
	for _, i := range p.Items {
		item := exportItem{*i, i.Forgotten}
		item.Forgotten = false
		f.Items = append(f.Items, item)
	}
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "\t")
	return e.Encode(f)
}

// parseExport reads what WriteJSON writes.
func parseExport(name string, text []byte) (*Profile, error) {
	var f exportFile
	if err := decode(name, text, textProfileHeader, &f.Format, &f); err != nil {
		return nil, err
	}
	p := &Profile{Module: f.Module, Manifest: f.Manifest, Runs: f.Runs, Time: f.Time, Edges: f.Edges}
	for _, i := range f.Items {
		i.Forgotten = i.Crowded
		p.Items = append(p.Items, &i.Item)
	}
	p.AddAxes()
	return p.checked(name)
}

// AddAxes gives axes to the transitions that have none, as in the profiles of earlier
// versions and of other tools. Both axes have the bins of the point.
func (p *Profile) AddAxes() {
	for _, i := range p.Items {
		i.addAxes(p.Items)
	}
}

func (i *Item) addAxes(items []*Item) {
	if i.Kind != "trans" || len(i.Axes) > 0 {
		return
	}
	var states []string
	if p := i.point(items); p != nil {
		for _, b := range p.Bins {
			if b.Kind != ijon.Info {
				states = append(states, b.Name)
			}
		}
	}
	fits := !slices.ContainsFunc(i.Bins, func(b Bin) bool { return len(b.At) > 0 && slices.Max(b.At) >= len(states) })
	if len(states) > 0 && fits {
		i.Axes = []Axis{{Name: "from", Bins: states}, {Name: "to", Bins: slices.Clone(states)}}
		return
	}
	for k := range i.Bins {
		i.Bins[k].At = nil // they only place the bins in a diagram
	}
}

// point returns the point whose transitions i counts, or nil. That is the one that its
// expression or else its name refers to, or else one whose bins give the names of i's.
func (i *Item) point(items []*Item) *Item {
	written, _, _ := strings.Cut(i.Expr, ":")
	written = strings.TrimSpace(written[strings.LastIndexByte(written, '=')+1:])
	for _, match := range []func(*Item) bool{
		func(p *Item) bool { return p.Name == written || p.Title() == written },
		func(p *Item) bool { return p.Name == i.Name },
		func(p *Item) bool { return slices.ContainsFunc(i.Bins, p.names) },
	} {
		for _, p := range items {
			if p.Kind == "point" && p.Package == i.Package && p.Group == i.Group && match(p) {
				return p
			}
		}
	}
	return nil
}

// names reports whether b is named after a transition between two bins of the point i.
func (i *Item) names(b Bin) bool {
	return len(b.At) == 2 && slices.Min(b.At) >= 0 && slices.Max(b.At) < len(i.Bins) &&
		b.Name == i.Bins[b.At[0]].Name+"=>"+i.Bins[b.At[1]].Name
}
