//go:build go1.27

package scenario

import (
	"strconv"
	"strings"
)

// The Value of a Syscall state has the functions that lead to the call, innermost first:
//
//	wal.sync from wal.(*Log).Append call 2 from kv.(*Store).Put line +7
//
// "call 2" is the second of a function's lines that call the one before it. A call through an
// interface or a function value has "line +7" instead, counted from the function's first line.

// CallersFrom separates two callers in the Value of a Syscall state.
const CallersFrom = " from "

// callers reads the Value of a Syscall state.
func (p *parser) callers() string {
	const example = "when syscall fsync in wal.sync from wal.(*Log).Append call 2: kill it"
	var all []string
	for more := true; more; more = p.take("from") {
		at, caller := p.pos(), p.name("a function", example)
		if strings.Contains(caller, " ") {
			p.fail(at, "%q is no function (write, for example: %s)", shorten(caller), example)
		}
		switch {
		case p.take("call"):
			caller += " call " + p.site("", 1, "a number from 1", example)
		case p.take("line"):
			caller += " line " + p.site("+", 0, "the distance from the first line of the function", "when syscall fsync in kv.put line +7: kill it")
		}
		all = append(all, caller)
	}
	return strings.Join(all, CallersFrom)
}

// site reads a number with a sign, which may be empty.
func (p *parser) site(sign string, least uint64, what, example string) string {
	word := p.word()
	n, err := strconv.ParseUint(strings.TrimPrefix(word, sign), 10, 31)
	if err != nil || n < least || !strings.HasPrefix(word, sign) {
		p.missing(what, example)
	}
	p.take(word)
	return sign + strconv.FormatUint(n, 10)
}

func formatCallers(callers string) string {
	all := strings.Split(callers, CallersFrom)
	for i, caller := range all {
		function, _, _ := strings.Cut(caller, " ")
		all[i] = quote(function) + caller[len(function):]
	}
	return strings.Join(all, CallersFrom)
}

// MatchCallers reports whether the Value of a Syscall state names a call that has these callers:
// whether it has some of them, in their order. It does not allocate.
func MatchCallers(value, callers string) bool {
	for value != "" && callers != "" {
		var caller string
		caller, callers, _ = strings.Cut(callers, CallersFrom)
		if named, rest, _ := strings.Cut(value, CallersFrom); matchCaller(named, caller) {
			value = rest
		}
	}
	return value == ""
}

// matchCaller is MatchCallers for one function. Its name may lack the package, or have the whole
// import path. Without a site it stands for any.
func matchCaller(named, caller string) bool {
	name, namedSite, _ := strings.Cut(named, " ")
	function, site, _ := strings.Cut(caller, " ")
	if namedSite != "" && namedSite != site && (namedSite != "call 1" || site != "") { // an only call has no number
		return false
	}
	return name == function || endsIn(function, '.', name) || endsIn(name, '/', function)
}

// endsIn reports whether text ends in a mark and a suffix.
func endsIn(text string, mark byte, suffix string) bool {
	return len(text) > len(suffix) && strings.HasSuffix(text, suffix) && text[len(text)-len(suffix)-1] == mark
}
