package migrate

import (
	"errors"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// textProfileHeader is the first line of a profile in the text format, and the Format of its export.
const textProfileHeader = "ijongo coverage 1"

// parseTextProfile reads a profile in the text format:
//
//	File     = "ijongo coverage 1" { Setting } { Item } { Function } End .
//	Setting  = "module" Word | "manifest" Word | "runs" Number | "time" Duration .
//	Item     = "item" Kind Name { Field "=" Word | Flag } { Axis } { Bin } .
//	Axis     = "axis" Name { Word } .
//	Bin      = "bin" Name Hits { Field "=" Word } .
//	Function = "func" Package Name { Edge } .
//	Edge     = "edge" Kind Position Hits .
//	End      = "end" "items=" Number "bins=" Number "edges=" Number "crc32=" Hex .
//
// Each of these is a line. A Word is bare or a Go string literal. The checksum covers
// all bytes before the last line.
func parseTextProfile(name, text string) (*profile, error) {
	last := strings.LastIndexByte(strings.TrimSuffix(text, "\n"), '\n') + 1
	body, end := text[:last], strings.TrimSuffix(text[last:], "\n")
	lines := strings.Split(body, "\n")
	if !strings.HasPrefix(end, "end ") {
		return nil, fmt.Errorf("%s:%d: truncated: the last line, end, is missing (restore the file)", name, len(lines))
	}
	var t textProfile
	for n := 1; n < len(lines); n++ {
		if err := t.line(lines[n]); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", name, n+1, err)
		}
	}
	want := fmt.Sprintf("end items=%d bins=%d edges=%d crc32=%08x", len(t.Items), t.bins, len(t.Edges), crc32.ChecksumIEEE([]byte(body)))
	if end != want {
		return nil, fmt.Errorf("%s:%d: damaged: the last line should be %q (restore the file)", name, len(lines), want)
	}
	return &t.profile, nil
}

// A textProfile is a profile that is being read from text.
type textProfile struct {
	profile
	item *probe.Item // that axes and bins belong to
	fn   *edge       // the package and function of edges
	bins int
}

func (t *textProfile) line(text string) error {
	words, err := splitWords(text)
	if err != nil || len(words) == 0 {
		return err
	}
	switch keyword, rest := words[0], words[1:]; {
	case keyword == "item":
		t.Items = append(t.Items, probe.Item{})
		i := &t.Items[len(t.Items)-1]
		t.item = i
		return scan(rest, []any{&i.Kind, &i.Name}, map[string]any{
			"group": &i.Group, "package": &i.Package, "pos": &i.Pos, "expr": &i.Expr, "key": &i.Key, "goal": &i.Goal, "doc": &i.Doc,
			"atleast": &i.AtLeast, "weight": &i.Weight, "rare": &i.Rare, "observe": &i.Observe, "crowded": &i.Forgotten,
		})
	case keyword == "axis" && t.item != nil && len(rest) > 0:
		t.item.Axes = append(t.item.Axes, probe.Axis{Name: rest[0], Bins: rest[1:]})
		return nil
	case keyword == "bin" && t.item != nil:
		var b probe.Bin
		err := scan(rest, []any{&b.Name, &b.Hits}, map[string]any{"kind": &b.Kind, "at": &b.At, "first": &b.First, "when": &b.When, "only": &b.Only})
		t.item.Bins = append(t.item.Bins, b)
		t.bins++
		return err
	case keyword == "func":
		t.fn = new(edge)
		return scan(rest, []any{&t.fn.Package, &t.fn.Func}, nil)
	case keyword == "edge" && t.fn != nil:
		e := *t.fn
		t.Edges = append(t.Edges, &e)
		return scan(rest, []any{&e.Kind, &e.Pos, &e.Hits}, nil)
	}
	settings := map[string]any{"module": &t.Module, "manifest": &t.Manifest, "runs": &t.Runs, "time": &t.Time}
	if to, ok := settings[words[0]]; ok {
		return scan(words[1:], []any{to}, nil)
	}
	return fmt.Errorf("unexpected %q", words[0])
}

// splitWords splits a line at spaces, and unquotes the string literals in it.
func splitWords(line string) (words []string, err error) {
	for line = strings.TrimLeft(line, " \t"); line != ""; line = strings.TrimLeft(line, " ") {
		end := strings.IndexAny(line, ` "`)
		if end < 0 {
			return append(words, line), nil
		}
		word := line[:end]
		if line = line[end:]; line[0] == '"' {
			literal, err := strconv.QuotedPrefix(line)
			if err != nil {
				return nil, fmt.Errorf("bad string literal %s", line)
			}
			value, _ := strconv.Unquote(literal) // QuotedPrefix has checked it
			word, line = word+value, line[len(literal):]
		}
		words = append(words, word)
	}
	return words, nil
}

// scan stores the first words in the positional variables. The others are NAME=VALUE,
// or NAME for a flag, and go to the named ones.
func scan(words []string, positional []any, named map[string]any) error {
	if len(words) < len(positional) {
		return errors.New("the line ends too early")
	}
	for k, word := range words {
		name, value, _ := strings.Cut(word, "=")
		to := named[name]
		if k < len(positional) {
			to, value = positional[k], word
		}
		if !store(to, value) {
			return fmt.Errorf("unexpected %q", word)
		}
	}
	return nil
}

// store parses text into the variable that to points to, and reports whether it could.
func store(to any, text string) bool {
	var err error
	switch to := to.(type) {
	case *string:
		*to = text
	case *bool:
		*to = true
	case *int:
		*to, err = strconv.Atoi(text)
	case *uint64:
		*to, err = strconv.ParseUint(text, 10, 64)
	case *time.Duration:
		*to, err = time.ParseDuration(text)
	case *[]int:
		for digits := range strings.SplitSeq(text, ",") {
			var n int
			if !store(&n, digits) {
				return false
			}
			*to = append(*to, n)
		}
	default:
		return false
	}
	return err == nil
}
