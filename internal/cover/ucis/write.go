package ucis

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/cover"
	ijon "github.com/ijongo/ijongo/runtime"
)

// epoch is the time in every file, so that equal profiles are written alike.
const epoch = "1970-01-01T00:00:00"

// propertyGroup is the covergroup of the properties that are no assertions.
const propertyGroup = "properties"

// Write writes the items of a profile.
func Write(w io.Writer, p *cover.Profile) error {
	e := exporter{files: make(map[string]int), n: make(map[*cover.Item]int)}
	for k, i := range p.Items {
		e.n[i] = k
	}
	e.source("") // ids count from 1, and something must have the first
	for _, pkg := range p.Packages() {
		if len(pkg.Groups) > 0 {
			e.doc.Instances = append(e.doc.Instances, e.instance(pkg))
		}
	}
	if len(e.doc.Instances) == 0 { // the schema wants one
		e.doc.Instances = []instance{{Name: p.Module, Key: p.Module, ID: e.source("")}}
	}
	user := e.note(runNote{p.Module, p.Manifest, p.Runs, p.Time})
	e.doc.UCISVersion, e.doc.WrittenBy, e.doc.WrittenTime = "1.0", "ijongo", epoch
	e.doc.History = []history{{LogicalName: p.Module, Kind: "test", TestStatus: true, Date: epoch, Category: "UCIS:simulator",
		UCISVersion: "1.0", VendorID: "ijongo", VendorTool: "ijongo", ToolVersion: "1", User: user}}
	text, err := xml.MarshalIndent(&e.doc, "", "\t")
	if err := cmp.Or(e.err, err); err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, text)
	return err
}

type exporter struct {
	doc   document
	files map[string]int
	n     map[*cover.Item]int
	err   error // the first of note
}

// source is the place of file:line:col. Nowhere is line 1 of the first file.
func (e *exporter) source(pos string) statementID {
	name, line, _ := cover.SplitPos(pos)
	if line < 1 {
		name, line = "(none)", 1
	}
	id := e.files[name]
	if id == 0 {
		id = len(e.files) + 1
		e.files[name] = id
		e.doc.SourceFiles = append(e.doc.SourceFiles, sourceFile{name, id})
	}
	return statementID{id, line, 1}
}

func (e *exporter) instance(pkg *cover.Package) instance {
	name := cmp.Or(pkg.Path, "harness")
	in := instance{Name: name, Key: name, ModuleName: name, ID: e.source("")}
	for _, g := range pkg.Groups {
		var list assertions
		group := cover.Group{Package: name, Name: cmp.Or(g.Name, propertyGroup)}
		for _, i := range g.Items {
			if assertable(i) {
				list.Assertion = append(list.Assertion, e.assertion(i))
			} else {
				group.Items = append(group.Items, i)
			}
		}
		if list.Assertion != nil {
			in.Assertions = append(in.Assertions, list)
		}
		if group.Items != nil {
			in.Groups = append(in.Groups, covergroup{[]groupInstance{e.group(&group)}})
		}
	}
	return in
}

// assertable reports whether the item is a property with at most one bin of each
// kind, and so an assertion.
func assertable(i *cover.Item) bool {
	count := make(map[string]int)
	for k := range i.Bins {
		count[i.Bins[k].Kind]++
	}
	return i.Property() && count[ijon.Wanted] <= 1 && count[ijon.Never] <= 1 && count[ijon.Info] <= 1
}

func (e *exporter) assertion(i *cover.Item) assertion {
	a := assertion{Name: i.Name, Kind: "cover", Weight: optionsOf(i).Weight, User: e.noteItem(i)}
	if i.Kind == "always" || i.Kind == "unreachable" {
		a.Kind = "assert"
	}
	for k := range i.Bins {
		b := &i.Bins[k]
		x := &bin{Alias: b.Name, Contents: contents{b.Hits}, User: e.noteBin(b, binNote{N: k})}
		switch {
		case b.Kind == ijon.Never:
			a.Fail = x
		case b.Kind == ijon.Info:
			a.Attempt = x
		case a.Kind == "assert":
			a.Pass = x
		default:
			a.Cover, x.Goal = x, i.AtLeast
		}
	}
	return a
}

func (e *exporter) noteItem(i *cover.Item) []userAttr {
	bare := *i
	bare.Bins = nil
	return e.note(itemNote{e.n[i], bare})
}

func (e *exporter) group(g *cover.Group) groupInstance {
	at := e.source(g.Items[0].Pos)
	x := groupInstance{Name: g.Name, Key: g.Package + ":" + g.Name, ID: groupID{g.Name, g.Package, at, at}}
	for _, i := range g.Items {
		if i.Kind == "cross" {
			x.Crosses = append(x.Crosses, e.cross(i))
		} else {
			x.Coverpoints = append(x.Coverpoints, e.coverpoint(g, i))
		}
	}
	return x
}

func optionsOf(i *cover.Item) options {
	o := options{Comment: i.Doc, AtLeast: i.AtLeast}
	if i.Weight != 0 {
		o.Weight = &i.Weight
	}
	return o
}

func (e *exporter) coverpoint(g *cover.Group, i *cover.Item) coverpoint {
	c := coverpoint{Name: i.Name, Key: i.Kind + " " + i.Key, Expr: i.Expr, Options: optionsOf(i), User: e.noteItem(i)}
	if i.Kind == "trans" {
		c.Name += ".trans" // the name is the point's
	}
	states := statesOf(g, i)
	for k := range i.Bins {
		b := &i.Bins[k]
		x := coverpointBin{Name: b.Name, Key: strconv.Itoa(k), Type: binType(b, typeBins)}
		if i.Kind == "trans" {
			x.Sequences = []valueList{{contents{b.Hits}, values(b.Name, states)}}
		} else {
			from, to := bounds(b.Name, k)
			x.Ranges = []valueSet{{strconv.FormatInt(from, 10), strconv.FormatInt(to, 10), contents{b.Hits}}}
		}
		x.User = e.noteBin(b, binNote{At: b.At})
		c.Bins = append(c.Bins, x)
	}
	return c
}

func binType(b *cover.Bin, goal string) string {
	switch b.Kind {
	case ijon.Never:
		return typeIllegal
	case ijon.Info:
		return typeIgnore
	}
	return goal
}

// statesOf numbers the states of transitions: as the bins of their point, and
// others behind them as they come.
func statesOf(g *cover.Group, trans *cover.Item) map[string]int {
	states := make(map[string]int)
	for _, i := range g.Items {
		if i.Kind == "point" && i.Name == trans.Name {
			for k := range i.Bins {
				states[i.Bins[k].Name] = k
			}
		}
	}
	return states
}

// values are the numbers of the steps of a transition.
func values(name string, states map[string]int) (list []int) {
	for _, step := range strings.Split(name, "=>") {
		n, ok := states[step]
		if !ok {
			n = len(states)
			states[step] = n
		}
		list = append(list, n)
	}
	return list
}

// bounds are the ends of a bin named 3, 2..7, ..-1 or 8.., or else its place.
func bounds(name string, place int) (from, to int64) {
	low, high, isRange := strings.Cut(name, "..")
	from, to = math.MinInt64, math.MaxInt64
	var err1, err2 error
	if low != "" || !isRange {
		from, err1 = strconv.ParseInt(low, 10, 64)
	}
	if high != "" {
		to, err2 = strconv.ParseInt(high, 10, 64)
	} else if !isRange {
		to = from
	}
	if err1 != nil || err2 != nil || name == ".." {
		return int64(place), int64(place)
	}
	return from, to
}

func (e *exporter) cross(i *cover.Item) cross {
	c := cross{Name: i.Name, Key: i.Key, Options: optionsOf(i), User: e.noteItem(i)}
	for _, a := range i.Axes {
		point, _, _ := strings.Cut(a.Name, "@") // at an instance: UCIS has no word for that
		c.Exprs = append(c.Exprs, point)
	}
	for k := range i.Bins {
		b := &i.Bins[k]
		x := crossBin{Name: b.Name, Key: strconv.Itoa(k), Type: binType(b, typeDefault), Index: b.At, Contents: contents{b.Hits}}
		if x.Index == nil {
			x.Index = []int{-1} // nowhere
		}
		x.User = e.noteBin(b, binNote{})
		c.Bins = append(c.Bins, x)
	}
	return c
}
