package table

import (
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Report is a summary in JSON.
type Report struct {
	Module, Manifest string
	Runs             uint64
	Part
	Packages []PackageReport
	Crosses  []CrossReport  `json:",omitempty"` // the automatic crosses, which Part does not count
	Readings []wire.Reading `json:",omitempty"` // the annotations without bins
}

// A Part says how much of a part of the program is covered.
type Part struct {
	Percent           float64 // of the bins; 0 if none is wanted
	Wanted, Covered   int
	Rare              int `json:"Excused"` // missing bins of rare items
	Vacuous           int
	Edges, EdgesTaken int
}

// A PackageReport is the summary of a package.
type PackageReport struct {
	Path string
	Part
	Groups []GroupReport
}

// A GroupReport is the summary of a group; its name is empty for properties.
type GroupReport struct {
	Name string
	Part
	Items []ItemReport
}

// An ItemReport is the summary of an item.
type ItemReport struct {
	Kind, Name, Key, Pos string
	Part
	Remarks []string `json:",omitempty"`

	Obstacle string `json:",omitempty"` // see [cover.Item.Obstacle]
}

func partOf(items []*cover.Item, edges []*cover.Edge) Part {
	s, e := cover.ScoreOf(items), cover.EdgeScore(edges)
	return Part{s.Percent(), s.Wanted, s.Covered, s.Rare, s.Vacuous, e.Wanted, e.Covered}
}

func storedName(b *cover.Bin) string { return b.Name }

// NewReport sums up a profile.
func NewReport(p *cover.Profile) *Report {
	r := &Report{p.Module, p.Manifest, p.Runs, partOf(p.Items, p.Edges), []PackageReport{}, crossReports(p), p.Readings}
	for _, pkg := range p.Packages() {
		list := PackageReport{pkg.Path, partOf(pkg.Items(), pkg.Edges), []GroupReport{}}
		for _, g := range pkg.Groups {
			group := GroupReport{g.Name, partOf(g.Items, nil), nil}
			for _, i := range g.Items {
				group.Items = append(group.Items, ItemReport{i.Kind, i.Name, i.Key, i.Pos, partOf([]*cover.Item{i}, nil), remarks(i, storedName), i.Obstacle()})
			}
			list.Groups = append(list.Groups, group)
		}
		r.Packages = append(r.Packages, list)
	}
	return r
}
