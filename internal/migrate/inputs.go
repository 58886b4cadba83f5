package migrate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// An input is an entry in a list of inputs.
type input struct {
	Name string
	Bins []int
}

// Inputs converts a list of inputs from text to the JSON of "ijongo inputs 1", for a program with n bins:
//
//	File  = "ijongo inputs 1" Manifest { Input } "end" Number .
//	Input = Name { Number | Number "-" Number } .
//
// Each of these is a line. A range includes both ends; the last number counts the inputs.
func Inputs(name string, text []byte, n int) ([]byte, error) {
	list := struct {
		Format, Manifest string
		Inputs           []input
	}{Format: "ijongo inputs 1"}
	rest, isText := bytes.CutPrefix(text, []byte(list.Format+" "))
	if !isText {
		return text, nil
	}
	lines := strings.Split(strings.TrimSuffix(string(rest), "\n"), "\n")
	last := len(lines) - 1
	if last == 0 || lines[last] != "end "+strconv.Itoa(last-1) {
		return nil, fmt.Errorf("%s:%d: truncated: the last line is not end and the number of inputs", name, len(lines))
	}
	list.Manifest = lines[0]
	for k := 1; k < last; k++ {
		in, err := parseInput(lines[k], n)
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", name, k+1, err)
		}
		list.Inputs = append(list.Inputs, in)
	}
	return json.Marshal(list)
}

func parseInput(line string, n int) (in input, err error) {
	words, err := splitWords(line)
	if err != nil || len(words) == 0 {
		return in, errors.Join(errors.New("no name of an input"), err)
	}
	in.Name = words[0]
	for _, word := range words[1:] {
		low, high, isRange := strings.Cut(word, "-")
		if !isRange {
			high = low
		}
		var from, to int
		if !store(&from, low) || !store(&to, high) || to < from {
			return in, fmt.Errorf("%q is not a bin or a range of bins", word)
		}
		for bin := from; bin <= to; bin++ {
			in.Bins = append(in.Bins, bin)
			if bin >= n { // the caller reports it, and a damaged range must not fill the memory
				break
			}
		}
	}
	return in, nil
}
