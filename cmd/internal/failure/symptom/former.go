package symptom

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reads the words of runtimes that report no facts.

var (
	ofMachine  = regexp.MustCompile(`^(\S+): (.*)`)
	unanswered = regexp.MustCompile(`^\S+ does not answer(\n|$)`)
	stalled    = regexp.MustCompile(`has not (returned|exited)|no progress`)
)

func formerFacts(key, check, text string) wire.Facts {
	detail := strings.TrimPrefix(text, "violated: "+key+"\n")
	if check != "" {
		detail = strings.TrimPrefix(detail, check+": ")
	}
	f := wire.Facts{
		Lead:       strings.TrimSuffix(text, detail),
		Annotation: strings.Contains(text, "ijon: violated: "),
		Recovered:  strings.Contains(text, "\nthe goroutine had recovered from a panic"),
		Unanswered: unanswered.MatchString(detail),
		Missing:    strings.Contains(detail, " lacks "),
		Stalled:    stalled.MatchString(detail),
		Chained:    strings.Contains(text, "\ngoroutine A "),
	}
	switch m := ofMachine.FindStringSubmatch(detail); {
	case m == nil:
	case check == wire.ExitCheck && m[2] == "panic 2":
		f.Machine, f.Panicked, f.Lead = m[1], true, f.Lead+m[0]
	case check == wire.ExitCheck:
		f.Machine, f.Exited = m[1], strings.HasPrefix(m[2], "exit ")
	case check == wire.ForbiddenCheck, f.Recovered:
		f.Machine, f.Line = m[1], m[2]
	}
	return f
}

// Bare returns that field of the record of a waiter or a known failure, from any runtime.
func Bare(r wire.Record) string {
	switch {
	case r.Bare != "":
		return r.Bare
	case r.Kind == wire.Said:
		return strings.TrimPrefix(r.Text, "known: ")
	}
	return strings.TrimSuffix(strings.TrimPrefix(r.Text, "("), ")")
}
