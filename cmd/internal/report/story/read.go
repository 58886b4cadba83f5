package story

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reads the lines of text that a harness of bytes logs.

var (
	annotation  = regexp.MustCompile(`^ {4}ijon `)
	heldCheck   = regexp.MustCompile(`^ {4}ijon (?:always|near) `)
	eventLine   = regexp.MustCompile(`^ {0,3}([0-9]+) (?:quiet phase|(.*)((?: [0-9a-f]{2}){3}))$`)
	messageLine = regexp.MustCompile(`^(lost )?(\w+)->(\w+) (.*)$`)
	nodeLine    = regexp.MustCompile(`^node (\w+)(:?) (.*)$`)
	logLine     = regexp.MustCompile(`^(\w+)\| (.*)$`)
)

// machinesIn returns the names of the machines in a line.
func machinesIn(line string) []string {
	text := strings.TrimLeft(line, " ")
	if m := messageLine.FindStringSubmatch(text); m != nil {
		return m[2:4]
	} else if m := nodeLine.FindStringSubmatch(text); m != nil {
		return m[1:2]
	} else if m := logLine.FindStringSubmatch(text); m != nil {
		return m[1:2]
	}
	return nil
}

func (r *reader) add(kind Kind, machine int, text string) *Row {
	r.skips = false
	r.Rows = append(r.Rows, Row{Event: r.event, part: r.part, Kind: kind, Machine: machine, Text: text, at: r.now})
	return &r.Rows[len(r.Rows)-1]
}

func (r *reader) number(machine string) int { return slices.Index(r.Machines, machine) }

// line adds the row of a line, unless it is left out.
func (r *reader) line(line string) {
	if !strings.HasPrefix(line, wire.Continued) {
		isNoise := heldCheck.MatchString(line) || len(r.Machines) > 0 && annotation.MatchString(line)
		r.skips = !r.all && isNoise
	}
	if r.skips {
		return
	}
	if r.all && annotation.MatchString(line) {
		r.add(Annotation, -1, strings.TrimSpace(line))
		return
	}
	if m := eventLine.FindStringSubmatch(line); m != nil {
		r.event, _ = strconv.Atoi(m[1])
		r.name(m[2], m[3])
		r.add(Begin, -1, strings.TrimSpace(line))
		return
	}
	text := strings.TrimSpace(line)
	if strings.HasPrefix(line, wire.Continued) {
		r.add(Note, -1, text).continues = true
	} else if m := messageLine.FindStringSubmatch(text); m != nil {
		kind := Message
		if m[1] != "" {
			kind = Lost
		}
		r.add(kind, r.number(m[2]), m[4]).To = r.number(m[3])
	} else if m := logLine.FindStringSubmatch(text); m != nil {
		r.add(Log, r.number(m[1]), m[2])
	} else if m := nodeLine.FindStringSubmatch(text); m == nil {
		r.note(text)
	} else if m[2] == "" {
		r.add(Act, r.number(m[1]), m[3]).triggers = strings.HasPrefix(m[3], "reaches ")
	} else {
		r.belief(r.number(m[1]), m[3])
	}
}

// name records the kind of the current event, and its bytes in hexadecimal. The quiet phase has no bytes.
func (r *reader) name(kind, bytes string) {
	if bytes == "" {
		kind = quietPhase
	}
	var arguments []string
	for i, digits := range strings.Fields(bytes) {
		if n, err := strconv.ParseUint(digits, 16, 8); err == nil && n != 0 {
			arguments = append(arguments, fmt.Sprintf("%c=%d", 'A'+i, n))
		}
	}
	r.events[r.event] = event{number: r.event, kind: kind, arguments: strings.Join(arguments, " ")}
}

// dropBeginnings removes the row Begin of each event whose next row says what it does.
func (r *reader) dropBeginnings() {
	var kept []Row
	for _, row := range r.Rows {
		follows := len(kept) > 0 && kept[len(kept)-1].Kind == Begin
		if follows && row.Kind != Begin && row.Kind != Violated {
			kept = kept[:len(kept)-1]
		}
		kept = append(kept, row)
	}
	r.Rows = kept
}

// note is a line of no machine.
func (r *reader) note(text string) {
	if what, ok := strings.CutPrefix(text, "violated: "); ok {
		r.add(Violated, -1, what)
		return
	}
	r.add(Note, -1, text)
}

// belief adds what is new in what a machine believes, a list with commas.
func (r *reader) belief(machine int, now string) {
	if r.all {
		r.add(Belief, machine, now)
		return
	}
	if text := changed(r.believes[machine], now); text != "" {
		r.add(Belief, machine, text).state = now
	}
	r.believes[machine] = now
}

// changed returns the parts of a state that the state before lacks.
func changed(before, now string) string {
	known := strings.Split(before, ", ")
	parts := slices.DeleteFunc(strings.Split(now, ", "), func(part string) bool { return slices.Contains(known, part) })
	return strings.Join(parts, ", ")
}
