package suggest

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// troubles match the [words] of what a rare branch logs, in the order of their rank. That a call has
// failed is not among them: every fault makes calls fail.
var troubles = []*regexp.Regexp{
	regexp.MustCompile(`\b(corrupt(ed)?|damaged|torn|conflict(s|ing)?|diverged?|mismatch(ed)?|gap|truncat(ed|ing)|clearing|rolling back)\b`),
	regexp.MustCompile(`\b(step(ping|ped|s)? down|lost (leadership|quorum|the lease)|(new|newer|higher) (term|epoch)|refuting)\b`),
	regexp.MustCompile(`\b(stale|outdated|out of (date|order|sync)|behind|(older|lower) (term|epoch)|duplicate|suspect)\b`),
}

var (
	logs    = regexp.MustCompile(`^(Print|Trace|Debug|Info|Notice|Warn|Warning|Error|Log)(f|ln|w|Context)?$`)
	fillers = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]|\[[^\]]*\]( \w+:)?|\b(DEBUG|INFO|WARN|WARNING|ERR|ERROR|a|an|the|to)\b`)
	failed  = regexp.MustCompile(`(?i)\b(failed|unable|cannot|error|invalid)\b.*%[vsw]$`)
	warning = regexp.MustCompile(`(?i)warn`)
)

// branches suggests, for each kind of trouble, the first branch that logs it and goes on. One that
// warns is preferred.
func (f *facts) branches() (all []Suggestion) {
	for _, fn := range gocode.Funcs(f.Syntax...) {
		for _, stmt := range inBranches(fn) {
			if s := f.branch(fn, stmt); s != nil {
				all = append(all, *s)
			}
		}
	}
	return bestOfKinds(all)
}

// branch suggests a statement that logs one of the troubles, or nothing.
func (f *facts) branch(fn *ast.FuncDecl, stmt ast.Stmt) *Suggestion {
	message := f.logged(stmt)
	if message == "" || failed.MatchString(message) {
		return nil
	}
	text := words(fillers.ReplaceAllString(message, " "))
	kind := slices.IndexFunc(troubles, func(r *regexp.Regexp) bool { return r.MatchString(text) })
	s := f.suggestion(stmt.Pos())
	if kind < 0 || !f.after(s, fn, stmt) {
		return nil
	}
	s.Directives = []string{"cover " + branchName(text, troubles[kind]) + " ; rare"}
	s.Reason, s.class, s.score = "a rare branch, by what it logs", ofBranch, 2*(len(troubles)-kind)
	s.kind = troubles[kind].String()
	if warning.MatchString(s.Place) {
		s.score++
	}
	return s
}

// inBranches returns the statements that are directly in the branches of ifs and switches.
func inBranches(fn *ast.FuncDecl) (list []ast.Stmt) {
	for n := range ast.Preorder(fn.Body) {
		switch n := n.(type) {
		case *ast.IfStmt:
			list = slices.Concat(list, n.Body.List, annot.Statements(n.Else))
		case *ast.CaseClause:
			list = append(list, n.Body...)
		}
	}
	return list
}

// logged returns the message of a statement that logs, or "".
func (f *facts) logged(stmt ast.Stmt) string {
	s, ok := stmt.(*ast.ExprStmt)
	if !ok {
		return ""
	}
	call, ok := s.X.(*ast.CallExpr)
	if !ok || !logs.MatchString(lastName(call)) {
		return ""
	}
	for _, arg := range call.Args {
		if text := gocode.ConstantString(f.TypesInfo, arg); text != "" {
			return text
		}
	}
	return ""
}

// branchName joins the words of a trouble and their neighbours: ignoringDamagedSnapshot.
func branchName(text string, trouble *regexp.Regexp) string {
	at := trouble.FindStringIndex(text)
	before, after := strings.Fields(text[:at[0]]), strings.Fields(text[at[1]:])
	list := slices.Concat(before[max(len(before)-1, 0):], strings.Fields(text[at[0]:at[1]]), ordered.Head(after, 1))
	for i := 1; i < len(list); i++ {
		list[i] = capital(list[i])
	}
	return strings.Join(list, "")
}
