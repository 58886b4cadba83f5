package coverpage

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/report/story"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A page is the data of the template.
type page struct {
	bundle
	Title    string
	Profile  *cover.Profile
	Score    cover.Score
	Edges    cover.Score
	Account  []Fact
	Missed   []*function // the largest that have never run
	Readings []reading
	HoleSets []*holeSet
	Breaches []breach // never bins that were hit
	Crosses  []*cross // the automatic crosses
	CrossSum cover.CrossTotal
	Failures []failure
	Fixed    []Failure
	Growth   *growth
	Packages []*pkg
	Items    int
	Files    []*file
	LeftOut  []string // files whose source is too large for the page
}

// BinShare returns the percentage of all wanted bins that are covered. Unlike the score, it agrees with the
// number of holes.
func (p *page) BinShare() float64 { return 100 * float64(p.Score.Covered) / float64(p.Score.Wanted) }

// A reading is an annotation without bins.
type reading struct {
	*wire.Reading
	Where string // its position, as it is shown
}

// A pkg is one package of the profile.
type pkg struct {
	N      int // the anchor of the n-th is pN
	Path   string
	Name   string // in the tree
	Score  cover.Score
	Edges  cover.Score
	Groups []*group
	Funcs  []*function
}

// A group has the items of a covergroup, or the properties of a package.
type group struct {
	Name  string
	Score cover.Score
	Items []*item
}

// Folded reports whether the group is folded in the tree, because it is long and
// fully covered.
func (g *group) Folded() bool {
	const long = 10
	return len(g.Items) > long && g.Score.Holes() == 0
}

// A breach is a never bin that was hit.
type breach struct {
	Item *item
	Bin  *bin
}

func newPage(d *Data) *page {
	b := &builder{data: d, first: make(map[string]string), items: make(map[*cover.Item]*item)}
	p := &page{
		Title: cmp.Or(d.Title, d.Profile.Module), Profile: d.Profile, Fixed: d.Fixed,
		Account: d.Account, Missed: functions(d.Missed),
		Score: d.Profile.Score(), Edges: cover.EdgeScore(d.Profile.Edges),
	}
	for _, f := range d.Failures {
		p.Failures = append(p.Failures, failure{f, eventsOf(f.Timeline), spacetimeOf(story.Of(f.Records, f.Timeline))})
	}
	for _, known := range d.Profile.Packages() {
		p.Packages = append(p.Packages, b.pkg(known, len(p.Packages)))
	}
	for _, pkg := range p.Packages {
		pkg.Name = pkg.shortName(p.Packages)
	}
	for _, c := range d.Profile.Crosses {
		p.Crosses = append(p.Crosses, newCross(c))
	}
	for _, r := range d.Profile.Readings {
		shown := reading{Reading: &r}
		if r.Pos != "" {
			shown.Where = path.Base(lineOf(r.Pos))
		}
		p.Readings = append(p.Readings, shown)
	}
	p.CrossSum = cover.SumTotals(d.Profile.CrossTotals())
	p.Items = len(d.Profile.Items)
	p.HoleSets = holeSets(b.all)
	p.Breaches = breaches(b.all)
	p.Files, p.LeftOut = b.files()
	b.link(p)
	p.Growth = newGrowth(d.Samples)
	p.bundle = newBundle(p.Growth != nil)
	return p
}

// A builder makes a page out of a profile.
type builder struct {
	data  *Data
	first map[string]string // the command for each input or test
	items map[*cover.Item]*item
	all   []*item           // in the order of the page
	lines map[string]string // anchors of lines of source, by FILE:LINE
}

// command returns the command that runs first again.
func (b *builder) command(first string) string {
	if first == "" || b.data.Command == nil {
		return ""
	}
	c, ok := b.first[first]
	if !ok {
		c = b.data.Command(first)
		b.first[first] = c
	}
	return c
}

func (b *builder) pkg(from *cover.Package, n int) *pkg {
	p := &pkg{N: n, Path: from.Path, Score: cover.ScoreOf(from.Items()), Edges: cover.EdgeScore(from.Edges), Funcs: functions(cover.Functions(from.Edges))}
	for _, g := range from.Groups {
		to := &group{Name: g.Name, Score: cover.ScoreOf(g.Items)}
		for _, i := range g.Items {
			to.Items = append(to.Items, b.item(i))
		}
		p.Groups = append(p.Groups, to)
	}
	return p
}

func breaches(items []*item) (all []breach) {
	for _, i := range items {
		for _, b := range i.Rows {
			if b.State == breached {
				all = append(all, breach{i, b})
			}
		}
	}
	return all
}

// A function is one function and its edges.
type function struct {
	cover.Function
	Link string // anchor of its first edge, empty if it is not on the page
}

func functions(all []cover.Function) (list []*function) {
	for _, f := range all {
		list = append(list, &function{Function: f})
	}
	return list
}

// link links items and functions to their lines of source.
func (b *builder) link(p *page) {
	for _, i := range b.all {
		i.Link, i.Where = b.lines[lineOf(i.Pos)], b.where(i.Pos)
	}
	all := slices.Clone(p.Missed)
	for _, pkg := range p.Packages {
		all = append(all, pkg.Funcs...)
	}
	for _, f := range all {
		f.Link, f.Pos = b.lines[lineOf(f.Pos)], b.where(f.Pos)
	}
}

// path returns the name under which a file is shown.
func (b *builder) path(file string) string {
	if b.data.Path == nil {
		return file
	}
	return b.data.Path(file)
}

// where returns the file and line of a position, as the report shows them.
func (b *builder) where(pos string) string {
	file, line, _ := cover.SplitPos(pos)
	return b.path(file) + ":" + strconv.Itoa(line)
}

// lineOf returns pos without the column.
func lineOf(pos string) string {
	file, line, _ := cover.SplitPos(pos)
	return file + ":" + strconv.Itoa(line)
}

// shortName returns the shortest end of a package's path that is more than a version, and that no other has.
func (p *pkg) shortName(all []*pkg) string {
	parts := strings.Split(p.Path, "/")
	for i := len(parts) - 1; i > 0; i-- {
		name := path.Join(parts[i:]...)
		shares := func(other *pkg) bool { return other != p && strings.HasSuffix("/"+other.Path, "/"+name) }
		if !version.MatchString(name) && !slices.ContainsFunc(all, shares) {
			return name
		}
	}
	return cmp.Or(p.Path, "harness")
}

var version = regexp.MustCompile(`^v[0-9]+$`)

// Short returns the position without the directories.
func (i *item) Short() string { return path.Base(i.Pos) }
