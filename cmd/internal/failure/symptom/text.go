package symptom

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var (
	machineDetail    = regexp.MustCompile(`^(\S+): (.*)`)
	unansweredDetail = regexp.MustCompile(`^\S+ does not answer(\n|$)`)
	stalledDetail    = regexp.MustCompile(`has not (returned|exited)|no progress`)
)

// factsIn reads the facts of a failure from its text. Only a run of a cluster always reports them, and they are lost
// when the text is replaced. The check is the one that the failure violates, or "".
func factsIn(key, check, text string) wire.Facts {
	detail := strings.TrimPrefix(text, "violated: "+key+"\n")
	if check != "" {
		detail = strings.TrimPrefix(detail, check+": ")
	}
	f := wire.Facts{
		Lead:       strings.TrimSuffix(text, detail),
		Annotation: strings.Contains(text, "ijon: violated: "),
		Recovered:  strings.Contains(text, "\nthe goroutine had recovered from a panic"),
		Unanswered: unansweredDetail.MatchString(detail),
		Missing:    strings.Contains(detail, " lacks "),
		Stalled:    stalledDetail.MatchString(detail),
		Chained:    strings.Contains(text, "\ngoroutine A "),
	}
	switch m := machineDetail.FindStringSubmatch(detail); {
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

// Bare returns that field of the record of a waiter or a known failure, also for nodes, whose records lack it.
func Bare(r wire.Record) string {
	switch {
	case r.Bare != "":
		return r.Bare
	case r.Kind == wire.Said:
		return strings.TrimPrefix(r.Text, "known: ")
	}
	return strings.TrimSuffix(strings.TrimPrefix(r.Text, "("), ")")
}
