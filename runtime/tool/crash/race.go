//go:build go1.27

package crash

import (
	"strconv"
	"strings"
)

// A Race is a report of the race detector.
type Race struct {
	Text   string     // from its first line to the last stack
	Stacks [2][]Frame // of the access, and of the previous one
}

const (
	raceRule  = "==================\n"
	raceTitle = "WARNING: DATA RACE\n"
)

// Races returns the reports of the race detector in an output, and the output without them.
func Races(output string) (races []Race, rest string) {
	for {
		at := strings.Index(output, raceTitle)
		if at < 0 {
			return races, rest + output
		}
		r := Race{Text: before(output[at:], raceRule)}
		rest += strings.TrimSuffix(output[:at], raceRule)
		output = strings.TrimPrefix(output[at+len(r.Text):], raceRule)
		for i, part := range strings.Split(r.Text, "\n\n") {
			if i < len(r.Stacks) {
				r.Stacks[i] = Frames(part)
			}
		}
		races = append(races, r)
	}
}

// Key names the functions that make the two accesses. It depends neither on which came first nor
// on lines, goroutines or the numbers of closures.
func (r Race) Key() string {
	a, b := accessor(r.Stacks[0]).lasting(), accessor(r.Stacks[1]).lasting()
	return min(a, b) + " and " + max(a, b)
}

// Brief returns the report without what differs between equal runs, which is the address and the
// numbers of goroutines, and without the calls by which ijongo starts a machine.
func (r Race) Brief() string {
	var lines []string
	numbers := map[string]string{}
	for part := range strings.SplitSeq(strings.TrimPrefix(r.Text, raceTitle), "\n\n") {
		lines = append(lines, "", renumber(firstLine(part), numbers))
		for _, f := range Frames(part) {
			if f.Own() {
				break
			}
			lines = append(lines, "  "+f.Func+"()", "      "+f.Pos)
		}
	}
	return strings.Join(lines[1:], "\n")
}

// renumber rewrites a line like "Read at 0x00c000012345 by goroutine 13:". Goroutines count from 1.
func renumber(line string, numbers map[string]string) string {
	var words []string
	for word := range strings.FieldsSeq(strings.TrimSuffix(line, ":")) {
		switch last := len(words) - 1; {
		case last >= 0 && words[last] == "at" && strings.HasPrefix(word, "0x"):
			words = words[:last]
		case last >= 0 && strings.EqualFold(words[last], "goroutine"):
			if numbers[word] == "" {
				numbers[word] = strconv.Itoa(len(numbers) + 1)
			}
			words = append(words, numbers[word])
		default:
			words = append(words, word)
		}
	}
	return strings.Join(words, " ") + ":"
}

// Own reports whether ijongo makes one of the accesses.
func (r Race) Own() bool { return accessor(r.Stacks[0]).Own() || accessor(r.Stacks[1]).Own() }

// accessor returns the innermost call outside the standard library or, in a goroutine that runs
// nothing else, outside package runtime.
func accessor(stack []Frame) (found Frame) {
	for _, f := range stack {
		if !f.Standard() {
			return f
		}
		if found.Func == "" && f.pkg() != "runtime" {
			found = f
		}
	}
	return found
}

// lasting returns the short name of the function, with "func" for any closure in it.
func (f Frame) lasting() string {
	if f.Func == "" {
		return "an unknown function"
	}
	var kept []string
	closure := false
	for i, part := range strings.Split(f.Short(), ".") {
		switch part = before(part, "-range"); strings.TrimRight(part, "0123456789") {
		case "", "func", "gowrap", "deferwrap":
			if closure = i > 0; closure {
				continue
			}
		}
		kept, closure = append(kept, part), false
	}
	if closure {
		kept = append(kept, "func")
	}
	return strings.Join(kept, ".")
}
