package lines

import (
	"encoding/xml"
	"fmt"
	"io"
	"path"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// doctype is the beginning of Cobertura's own reports.
const doctype = `<!DOCTYPE coverage SYSTEM "http://cobertura.sourceforge.net/xml/coverage-04.dtd">` + "\n"

// The elements of coverage-04.dtd. Go has no classes, so each file is one.
type (
	xmlCoverage struct {
		XMLName xml.Name `xml:"coverage"`
		xmlRates
		LinesCovered    int          `xml:"lines-covered,attr"`
		LinesValid      int          `xml:"lines-valid,attr"`
		BranchesCovered int          `xml:"branches-covered,attr"`
		BranchesValid   int          `xml:"branches-valid,attr"`
		Complexity      int          `xml:"complexity,attr"`
		Version         string       `xml:"version,attr"`
		Timestamp       int64        `xml:"timestamp,attr"`
		Sources         []string     `xml:"sources>source"`
		Packages        []xmlPackage `xml:"packages>package"`
	}
	xmlPackage struct {
		Name string `xml:"name,attr"`
		xmlRates
		Complexity int        `xml:"complexity,attr"`
		Classes    []xmlClass `xml:"classes>class"`
	}
	xmlClass struct {
		Name     string `xml:"name,attr"`
		Filename string `xml:"filename,attr"`
		xmlRates
		Complexity int         `xml:"complexity,attr"`
		Methods    []xmlMethod `xml:"methods>method"`
		Lines      []xmlLine   `xml:"lines>line"`
	}
	xmlMethod struct {
		Name      string `xml:"name,attr"`
		Signature string `xml:"signature,attr"`
		xmlRates
		Complexity int       `xml:"complexity,attr"`
		Lines      []xmlLine `xml:"lines>line"`
	}
	xmlLine struct {
		Number    int    `xml:"number,attr"`
		Hits      uint64 `xml:"hits,attr"`
		Branch    bool   `xml:"branch,attr"`
		Condition string `xml:"condition-coverage,attr,omitempty"`
	}
	xmlRates struct {
		LineRate   string `xml:"line-rate,attr"`
		BranchRate string `xml:"branch-rate,attr"`
	}
)

// WriteCobertura writes the edges of a profile as Cobertura's XML, see its
// coverage-04.dtd. The function where returns the path of a file in the profile;
// nil keeps the names. Paths are relative to the directory root. The time stamp is 0,
// so that equal profiles become equal files.
func WriteCobertura(w io.Writer, p *cover.Profile, root string, where func(name string) string) error {
	list, err := files(p, where)
	if err != nil {
		return err
	}
	all := tallyOf(linesIn(list))
	c := xmlCoverage{xmlRates: all.rates(), Version: "ijongo", Sources: []string{root}}
	if all.lines == 0 {
		c.xmlRates = xmlRates{"0", "0"} // nothing was measured
	}
	c.LinesCovered, c.LinesValid, c.BranchesCovered, c.BranchesValid = all.linesHit, all.lines, all.branchesHit, all.branches
	for _, pkg := range ordered.Groups(list, func(f *file) string { return f.pkg }) {
		c.Packages = append(c.Packages, packageOf(pkg))
	}
	text, err := xml.MarshalIndent(&c, "", "\t")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s%s\n", xml.Header+doctype, text)
	return err
}

func packageOf(list []*file) xmlPackage {
	pkg := xmlPackage{Name: list[0].pkg, xmlRates: tallyOf(linesIn(list)).rates()}
	for _, f := range list {
		class := xmlClass{Name: path.Base(f.path), Filename: f.path, xmlRates: tallyOf(f.lines).rates(), Lines: linesOf(f.lines)}
		for _, fn := range f.funcs {
			class.Methods = append(class.Methods, xmlMethod{Name: fn.name, Signature: "()", xmlRates: tallyOf(fn.lines).rates(), Lines: linesOf(fn.lines)})
		}
		pkg.Classes = append(pkg.Classes, class)
	}
	return pkg
}

func linesIn(list []*file) (all []*line) {
	for _, f := range list {
		all = append(all, f.lines...)
	}
	return all
}

func linesOf(list []*line) (x []xmlLine) {
	for _, l := range list {
		out := xmlLine{Number: l.number, Hits: l.hits}
		if n := len(l.branches); n > 0 {
			hit := l.branchesHit()
			out.Branch, out.Condition = true, fmt.Sprintf("%d%% (%d/%d)", 100*hit/n, hit, n)
		}
		x = append(x, out)
	}
	return x
}

func (t tally) rates() xmlRates {
	return xmlRates{rate(t.linesHit, t.lines), rate(t.branchesHit, t.branches)}
}

// rate returns 1 if measured code has nothing to cover, such as a function without branches. So does Cobertura.
func rate(part, of int) string {
	if of == 0 {
		return "1"
	}
	return fmt.Sprintf("%.4g", float64(part)/float64(of))
}
