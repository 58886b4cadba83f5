package migrate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A profile is the content of a profile of coverage, as far as the text format and its export have it.
type profile struct {
	Format, Module, Manifest string
	Runs                     uint64
	Time                     time.Duration
	Items                    []probe.Item
	Edges                    []*edge
}

type edge struct {
	Package, Func, Kind, Pos string
	Hits                     uint64
}

var (
	exportFormat      = formatField(`"` + textProfileHeader + `"`)
	oldProfileFormats = formatField(`"ijongo profile [12]"`)
	oldCodeFormat     = formatField(`"ijongo code 1"`)
)

// Profile converts a profile of coverage to "ijongo profile 3". Errors name the file as name.
//
// Version 1 lacks the automatic crosses and the readings, and version 2 the readings. Before them came a text format,
// and its export as JSON.
func Profile(name string, text []byte) ([]byte, error) {
	const format = "ijongo profile 3"
	var p *profile
	var err error
	switch {
	case bytes.HasPrefix(text, []byte(textProfileHeader+"\n")):
		p, err = parseTextProfile(name, string(text))
	case exportFormat.Match(text):
		p, err = parseExport(name, text)
	default:
		return setFormat(text, oldProfileFormats, strconv.Quote(format)), nil
	}
	if err != nil {
		return nil, err
	}
	p.Format = format
	AddAxes(p.Items)
	return json.Marshal(p)
}

// parseExport reads the export of a text profile.
func parseExport(name string, text []byte) (*profile, error) {
	var export struct {
		profile
		Items []struct {
			probe.Item
			Crowded bool
		}
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&export); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	p := &export.profile
	for _, i := range export.Items {
		i.Forgotten = i.Crowded
		p.Items = append(p.Items, i.Item)
	}
	return p, nil
}

// Code converts the file coverage/code.json to "ijongo code 2". Version 1 lacks the fingerprint, which is optional.
func Code(text []byte) []byte { return setFormat(text, oldCodeFormat, `"ijongo code 2"`) }

// AddAxes gives axes to the transitions that have none, as in a text profile and in the raw coverage of the same
// release. Both axes have the bins of the point whose transitions are counted.
func AddAxes(items []probe.Item) {
	for k := range items {
		if i := &items[k]; i.Kind == "trans" && len(i.Axes) == 0 {
			addAxes(i, pointOf(i, items))
		}
	}
}

func addAxes(trans *probe.Item, point probe.Item) {
	var states []string
	for _, b := range point.Bins {
		if b.Kind != probe.Info {
			states = append(states, b.Name)
		}
	}
	isOutside := func(b probe.Bin) bool { return len(b.At) > 0 && slices.Max(b.At) >= len(states) }
	if len(states) > 0 && !slices.ContainsFunc(trans.Bins, isOutside) {
		trans.Axes = []probe.Axis{{Name: "from", Bins: states}, {Name: "to", Bins: slices.Clone(states)}}
		return
	}
	for k := range trans.Bins {
		trans.Bins[k].At = nil // they only place the bins in a diagram
	}
}

// pointOf returns the point whose transitions an item counts, or the zero item. That is the one that its
// expression or else its name refers to, or else one after whose bins a transition is named.
func pointOf(trans *probe.Item, items []probe.Item) probe.Item {
	written, _, _ := strings.Cut(trans.Expr, ":")
	written = strings.TrimSpace(written[strings.LastIndexByte(written, '=')+1:])
	for _, match := range []func(probe.Item) bool{
		func(p probe.Item) bool { return p.Name == written || p.Title() == written },
		func(p probe.Item) bool { return p.Name == trans.Name },
		func(p probe.Item) bool { return hasTransition(trans, p.Bins) },
	} {
		for _, p := range items {
			if p.Kind == "point" && p.Package == trans.Package && p.Group == trans.Group && match(p) {
				return p
			}
		}
	}
	return probe.Item{}
}

// hasTransition reports whether an item has a bin that is named after a transition between two of some states.
func hasTransition(trans *probe.Item, states []probe.Bin) bool {
	return slices.ContainsFunc(trans.Bins, func(b probe.Bin) bool {
		return len(b.At) == 2 && slices.Min(b.At) >= 0 && slices.Max(b.At) < len(states) &&
			b.Name == states[b.At[0]].Name+"=>"+states[b.At[1]].Name
	})
}

// CoveragePath returns the path of a JSON file of coverage, such as DIR/coverage.json. If that does not exist, and a
// text file with the same base name does, it returns the path of the text file.
func CoveragePath(path string) string {
	if _, err := os.Stat(path); err != nil {
		text := strings.TrimSuffix(path, ".json") + ".txt"
		if fspath.Exists(text) {
			return text
		}
	}
	return path
}
