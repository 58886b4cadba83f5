package coverpage

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A file is a source file with counts beside its lines.
type file struct {
	N       int    // the anchor of line L of the n-th is sN-L
	Name    string // as in positions
	Path    string // as it is shown
	Edges   int
	Covered int
	Lines   int
	Notes   []note    // items that stand in the file
	Missing string    // why there is no text
	Places  []*placed // its edges, which are listed if there is no text
	Numbers template.HTML
	Counts  template.HTML
	Margin  template.HTML // empty if no item stands in the file
	Text    template.HTML

	edges map[int][]*placed // by line
	items map[int][]*item   // by line
}

// A note is an item in the margin.
type note struct {
	Line int
	Item *item
}

// A placed is an edge and its position.
type placed struct {
	*cover.Edge
	place
}

// maxSource is how many bytes of source a page may have. The page names the files
// that do not fit.
const maxSource = 3 << 20

// files returns the source of all files with edges or items, those with items
// first.
func (b *builder) files() (shown []*file, leftOut []string) {
	b.lines = make(map[string]string)
	if b.data.Source == nil {
		return nil, nil
	}
	size := 0
	for _, f := range b.marked() {
		text, err := b.data.Source(f.Name)
		if err == nil && size+len(text) > maxSource {
			leftOut = append(leftOut, f.Path)
			continue
		}
		f.N = len(shown)
		shown = append(shown, f)
		if err != nil {
			f.Missing = err.Error()
			slices.SortStableFunc(f.Places, byPlace)
			continue
		}
		size += len(text)
		f.show(text, b.lines)
	}
	return shown, leftOut
}

// marked returns the files with the edges and items of their lines.
func (b *builder) marked() []*file {
	var list []*file
	byName := make(map[string]*file)
	at := func(pos string) (*file, int, int) {
		name, line, column := cover.SplitPos(pos)
		f := byName[name]
		if f == nil {
			f = &file{Name: name, Path: b.path(name), edges: make(map[int][]*placed), items: make(map[int][]*item)}
			byName[name] = f
			list = append(list, f)
		}
		return f, line, column
	}
	for _, i := range b.data.Profile.Items {
		if i.Pos == "" {
			continue
		}
		f, line, _ := at(i.Pos)
		f.items[line] = append(f.items[line], b.items[i])
		f.Notes = append(f.Notes, note{line, b.items[i]})
	}
	for _, e := range b.data.Profile.Edges {
		f, line, column := at(e.Pos)
		p := &placed{e, place{line, column}}
		f.Places, f.edges[line] = append(f.Places, p), append(f.edges[line], p)
		f.Edges++
		if e.Hits > 0 {
			f.Covered++
		}
	}
	slices.SortStableFunc(list, func(x, y *file) int {
		if (len(x.Notes) > 0) != (len(y.Notes) > 0) {
			return len(y.Notes) - len(x.Notes)
		}
		return strings.Compare(x.Name, y.Name)
	})
	return list
}

func byPlace(x, y *placed) int { return cmp.Or(x.Line-y.Line, x.Column-y.Column) }

// show fills the columns of the file and adds the anchors of its lines.
func (f *file) show(text []byte, anchors map[string]string) {
	lines := strings.Split(strings.TrimSuffix(strings.ToValidUTF8(string(text), "\uFFFD"), "\n"), "\n")
	f.Lines = len(lines)
	cold := f.cold(text)
	var numbers, counts, margin, code strings.Builder
	for k, line := range lines {
		n := k + 1
		if f.edges[n] == nil && f.items[n] == nil {
			numbers.WriteString(strconv.Itoa(n))
		} else {
			anchor := fmt.Sprintf("s%d-%d", f.N, n)
			anchors[f.Name+":"+strconv.Itoa(n)] = anchor
			fmt.Fprintf(&numbers, `<i id="%s">%d</i>`, anchor, n)
			writeCounts(&counts, f.edges[n])
			writeLinks(&margin, f.items[n])
		}
		writeLine(&code, line, cold[n])
		for _, b := range []*strings.Builder{&numbers, &counts, &margin, &code} {
			b.WriteByte('\n')
		}
	}
	f.Numbers, f.Counts, f.Text = template.HTML(numbers.String()), template.HTML(counts.String()), template.HTML(code.String())
	if len(f.Notes) > 0 {
		f.Margin = template.HTML(margin.String())
	}
}

// writeLine writes a line of source, escaped.
func writeLine(b *strings.Builder, line string, cold bool) {
	line = strings.TrimSuffix(line, "\r")
	body := strings.TrimLeft(line, " \t")
	class := ""
	switch {
	case cold:
		class = "cold"
	case strings.HasPrefix(body, "//ijon:") || strings.HasPrefix(body, "/*ijon:"):
		class = "ijon"
	case strings.HasPrefix(body, "//") || strings.HasPrefix(body, "#"):
		class = "note"
	}
	if class == "" || body == "" {
		b.WriteString(template.HTMLEscapeString(line))
		return
	}
	fmt.Fprintf(b, `%s<i class="%s">%s</i>`, line[:len(line)-len(body)], class, template.HTMLEscapeString(body))
}

// writeCounts writes the hits of the edges that begin in a line: two of them beside
// the line, and all in the title.
func writeCounts(b *strings.Builder, edges []*placed) {
	if len(edges) == 0 {
		return
	}
	slices.SortStableFunc(edges, byPlace)
	var parts, title []string
	cold := 0
	for _, e := range edges {
		if e.Hits == 0 {
			cold++
		}
		parts = append(parts, short(e.Hits))
		title = append(title, e.Kind+" at column "+strconv.Itoa(e.Column)+": "+hits(e.Hits))
	}
	class := "warm"
	switch {
	case cold == len(edges):
		class = "cold"
	case cold > 0:
		class = "part"
	}
	const most = 2
	if len(parts) > most {
		least := slices.MinFunc(edges[1:], ordered.By(func(x *placed) uint64 { return x.Hits }))
		parts = append(parts[:most-1], short(least.Hits), "…")
	}
	fmt.Fprintf(b, `<i class="%s" title="%s">%s</i>`, class,
		template.HTMLEscapeString(strings.Join(title, ", ")), template.HTMLEscapeString(strings.Join(parts, "|")))
}

// writeLinks writes links to the items that are declared in a line.
func writeLinks(b *strings.Builder, items []*item) {
	const longest = 24
	for k, i := range items {
		if k > 0 {
			b.WriteString(" ")
		}
		class := "warm"
		if i.Uncovered() > 0 {
			class = "part"
		}
		fmt.Fprintf(b, `<a class="%s" href="#i%d" title="%s">%s %d/%d</a>`, class, i.N,
			template.HTMLEscapeString(i.Kind+" "+i.Title()), template.HTMLEscapeString(clip(i.Title(), longest)), i.Covered, i.Wanted)
	}
}
