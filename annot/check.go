package annot

import "regexp"

// IsCheck reports whether the directive can fail a run.
func (d *Directive) IsCheck() bool {
	return d.Verb.checks() || d.Never != nil || d.Suspicion != nil && d.Suspicion.Never
}

func (v Verb) checks() bool { return v == Always || v == Agree || v == Unreachable || v == Eventually }

var neverClause = regexp.MustCompile(`;\s*never\b`)

// meansCheck reports whether the text of a directive, from VERB on, is meant as a check. It need not parse.
func meansCheck(text string) bool {
	verb := Verb(verbWord(text))
	return verb.checks() || verb.member() && neverClause.MatchString(text)
}

// meansCheck reports whether a directive or a near miss is meant as a check.
func (c *comment) meansCheck() bool {
	if _, ok := c.directive(); ok {
		return meansCheck(c.text[len(prefix):])
	}
	right, ok := c.nearMiss()
	return ok && meansCheck(right[len("//"+prefix):])
}
