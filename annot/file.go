package annot

import (
	"go/ast"
	"go/token"
)

// newParser returns a parser of a text that belongs to no file set.
func newParser(filename string, src []byte) *parser {
	file := token.NewFileSet().AddFile(filename, -1, len(src))
	file.SetLinesForContent(src)
	return &parser{file: file, src: src}
}

// ParseFile finds and parses every directive of a file.
//
// The file must have been parsed from src with parser.ParseComments into
// fset. Every directive is either in placed, in source order, or has an error
// or a warning in errs: none is dropped. A directive that does not parse is
// not placed, so its place is not judged.
func ParseFile(fset *token.FileSet, file *ast.File, src []byte) (placed []*Placed, errs Errors) {
	p := &parser{file: fset.File(file.FileStart), src: src}
	comments := p.find(file)
	if len(comments) == 0 {
		return nil, nil
	}
	l := newLocator(p, file)
	for i := range comments {
		earlier := len(p.errs)
		if pl := l.comment(&comments[i]); pl != nil {
			placed = append(placed, pl)
		}
		for _, e := range p.errs[earlier:] {
			e.Check = comments[i].meansCheck()
		}
	}
	p.errs.Sort()
	return placed, p.errs
}

// comment parses and places one comment. It returns nil when it reported
// something, or when the comment is not ours.
func (l *locator) comment(c *comment) *Placed {
	s, ok := c.directive()
	if !ok {
		if right, ok := c.nearMiss(); ok && !l.preambles[c.group] {
			l.warnf(c.off, "write "+right, "this comment is not a directive, but looks like one")
		}
		return nil
	}
	d := l.parse(c, s)
	if d == nil {
		return nil
	}
	d.Pos = l.position(c.off)
	return l.place(d, c)
}

// parse parses the directive of a comment, whose meaning may depend on a group above it. Call it in the order of the
// source.
func (l *locator) parse(c *comment, s span) *Directive {
	switch Verb(verbWord(l.text(trim(l.src, s)))) {
	case Group: // even if it has an error, which should not bring others
		l.grouped[l.blockOf(c)] = true
	case Seq:
		block := l.blockOf(c)
		l.ungrouped = block == nil || !l.grouped[block]
	}
	return l.directive(s)
}

// blockOf returns the statement list that a comment belongs to, or nil.
func (l *locator) blockOf(c *comment) ast.Node {
	if fn := l.docs[c.group]; fn != nil && fn.Body != nil {
		return fn.Body
	}
	path := l.path(l.file.Pos(c.off))
	block, label := l.statementList(path, c)
	if label {
		_, block = outermostLabel(path)
	}
	return block
}

func (p *parser) warnf(off int, hint, format string, args ...any) {
	p.errorf(off, hint, format, args...)
	p.errs[len(p.errs)-1].Warning = true
}
