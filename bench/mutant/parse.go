package mutant

import (
	"bufio"
	"fmt"
	"go/token"
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
)

// A Mutant is a fault, as edits of a module.
type Mutant struct {
	Name  string
	Edits []Edit
	Pos   token.Position // of the name
}

// An Edit replaces the only occurrence of a string in a file.
type Edit struct {
	File, Find, Replace string
	filePos, findPos    token.Position
}

// Parse reads rules. Its error is an annot.Errors with every mistake in the file, in
// which the file is called name.
func Parse(name string, r io.Reader) ([]Mutant, error) {
	p := parser{at: map[string]token.Position{}}
	in := bufio.NewScanner(r)
	in.Buffer(nil, 1<<20)
	for n := 1; in.Scan(); n++ {
		p.pos = token.Position{Filename: name, Line: n, Column: 1}
		p.line(in.Text())
	}
	if err := in.Err(); err != nil {
		return nil, fmt.Errorf("%s:%d: %w", name, p.pos.Line+1, err)
	}
	p.end()
	if len(p.errs) > 0 {
		return nil, p.errs
	}
	return p.mutants, nil
}

// follows has the words that begin the lines of a mutant, each with the word of the next line
// of that mutant.
var follows = map[string]string{"mutant": "file", "file": "find", "find": "replace", "replace": "file"}

type parser struct {
	mutants []Mutant
	at      map[string]token.Position // where names are declared
	pos     token.Position            // of the line
	last    string                    // word of the last line other than comments; "" before the first
	bad     bool                      // the mutant has a mistake: report no more about the order of its lines
	errs    annot.Errors
}

func (p *parser) line(s string) {
	text := strings.TrimSpace(s)
	if text == "" || text[0] == '#' {
		return
	}
	p.pos.Column += len(s) - len(strings.TrimLeft(s, " \t"))
	word, rest, _ := strings.Cut(text, " ")
	arg := p.pos
	arg.Column += len(text) - len(strings.TrimLeft(rest, " \t"))
	rest = strings.TrimLeft(rest, " \t")
	if follows[word] == "" {
		p.fail(p.pos, fmt.Sprintf("unknown word %q", word), "a line is mutant, file, find, replace or a comment")
		p.bad = true
		return
	}
	if word == "mutant" {
		p.end()
		p.begin(rest, arg)
	} else if p.inOrder(word) {
		p.edit(word, rest, arg)
	}
	p.last = word
}

func (p *parser) begin(name string, pos token.Position) {
	p.bad = false
	switch at, ok := p.at[name]; {
	case name == "" || strings.ContainsAny(name, " \t\"`"):
		p.fail(pos, fmt.Sprintf("%q is not a name", name), "write mutant and one word")
	case ok:
		p.fail(pos, fmt.Sprintf("the name %s is taken at line %d", name, at.Line), "give each mutant a name of its own")
	}
	p.at[name] = pos
	p.mutants = append(p.mutants, Mutant{Name: name, Pos: pos})
}

// end checks that the mutant is complete.
func (p *parser) end() {
	switch {
	case p.last == "" || p.bad:
	case p.last == "mutant":
		p.fail(p.current().Pos, "mutant "+p.current().Name+" has no edit", "write file, find and replace below it")
	case p.last != "replace":
		p.fail(p.pos, "an edit ends with "+p.last, "a triple is file, find, replace")
	}
}

// inOrder reports whether the word may follow the last one.
func (p *parser) inOrder(word string) bool {
	if p.bad {
		return false
	}
	if p.last == "" {
		p.fail(p.pos, word+" without a mutant", "begin with mutant NAME")
		p.bad = true
		return false
	}
	if next := follows[p.last]; word != next {
		p.fail(p.pos, fmt.Sprintf("%s after %s", word, p.last), "write "+next+" here; a triple is file, find, replace")
		p.bad = true
	}
	return !p.bad
}

func (p *parser) edit(word, arg string, pos token.Position) {
	m := p.current()
	if word == "file" {
		if !filepath.IsLocal(filepath.FromSlash(arg)) {
			p.fail(pos, fmt.Sprintf("%q is not a path inside the module", arg), "write it relative to the module's root, such as tracker/progress.go")
		}
		m.Edits = append(m.Edits, Edit{File: arg, filePos: pos})
		return
	}
	s, err := strconv.Unquote(arg)
	if err != nil || arg[0] == '\'' {
		p.fail(pos, word+" needs one Go string", "quote it as \"...\" or `...`")
	}
	e := &m.Edits[len(m.Edits)-1]
	if word == "find" {
		e.Find, e.findPos = s, pos
		if s == "" && err == nil {
			p.fail(pos, "nothing to find", "write a string that is in the file once")
		}
		return
	}
	e.Replace = s
}

func (p *parser) current() *Mutant { return &p.mutants[len(p.mutants)-1] }

func (p *parser) fail(pos token.Position, msg, hint string) {
	p.errs = append(p.errs, &annot.Error{Pos: pos, Msg: msg, Hint: hint})
}
