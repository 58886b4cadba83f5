//go:build go1.27

package scenario

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A setting is a line of a scenario that is not a step.
type setting struct {
	key     string
	example string
	result  bool                           // it is written after the steps
	only    *Engine                        // the only engine that has it, or nil
	field   func(s *Scenario) any          // a *string, *[]string, *time.Duration, *Choices, or a value
	check   func(text string) (err string) // of each string; may be nil
}

// A value is a setting with a syntax of its own.
type value interface {
	read(l *line, example string)
	String() string // "" leaves the line out
}

var settings = []setting{
	{key: "test", example: "test FuzzServers", field: func(s *Scenario) any { return &s.Test }},
	{key: "machines", example: "machines a b c", field: func(s *Scenario) any { return (*names)(&s.Machines) }},
	{key: "with", example: "with example.com/kv@v1.2.3", field: func(s *Scenario) any { return &s.Build.With }},
	{key: "tags", example: "tags purego", field: func(s *Scenario) any { return &s.Build.Tags }},
	{key: "race", example: "race on", field: func(s *Scenario) any { return toggle{&s.Build.Race, "race", "on"} }},
	{key: "instrument", example: "instrument example.com/kv/...", field: func(s *Scenario) any { return &s.Build.Instrument }},
	{key: "skip", example: "skip *.pb.go", field: func(s *Scenario) any { return &s.Build.Skip }},
	{key: "annotations", example: "annotations kv.ijon", field: func(s *Scenario) any { return &s.Build.Annotations }},
	{key: "aim", example: "aim example.com/kv.(*Log).Append", field: func(s *Scenario) any { return &s.Build.Aims }},
	{key: "changed", example: "changed v1.2.0", field: func(s *Scenario) any { return &s.Build.Changed }},
	{key: "known", example: `known "lease.*revoked"`, field: func(s *Scenario) any { return &s.Build.Known }, check: checkRegexp},
	{key: "env", example: `env "KEY=value"`, field: func(s *Scenario) any { return &s.Build.Env }, check: checkVariable},
	{key: "unset", example: "unset KV_ENGINE KV_SYNC", field: func(s *Scenario) any { return (*names)(&s.Build.Unset) }},
	{key: "date", only: new(ForCluster), example: "date 2030-01-31", field: func(s *Scenario) any { return &s.Date }, check: checkDate},
	{key: "seed", example: "seed 4711", field: func(s *Scenario) any { return (*decimal)(&s.Seed) }},
	{key: "think", only: new(ForCluster), example: "think 8ms", field: func(s *Scenario) any { return &s.Think }},
	{key: "clients", only: new(ForCluster), example: "clients near steps", field: func(s *Scenario) any { return phrase{&s.NearSteps, "near steps"} }},
	{key: "routing", only: new(ForCluster), example: "routing sticky", field: func(s *Scenario) any { return toggle{&s.Sticky, "routing", "sticky"} }},
	{key: "outages", only: new(ForCluster), example: "outages quiet", field: func(s *Scenario) any { return toggle{&s.QuietOutages, "outages", "quiet"} }},
	{key: "until", only: new(ForCluster), example: "until 5s", field: func(s *Scenario) any { return &s.Until }},
	{key: "timeout", only: new(ForCluster), example: "timeout 1m", field: func(s *Scenario) any { return &s.Timeout }},
	{key: "watch", only: new(ForCluster), example: "watch all", field: func(s *Scenario) any { return toggle{&s.Watch, "watch", "all"} }},
	{key: "views", only: new(ForCluster), example: "views rolling kill", field: func(s *Scenario) any { return (*changes)(&s.Views) }},
	{key: "work", only: new(ForNodes), example: "work 5ms", field: func(s *Scenario) any { return &s.Work }},
	{key: "preempt", only: new(ForNodes), example: "preempt 20%", field: func(s *Scenario) any { return preemptLine{s} }},
	{key: "set", example: "set compression = s2", field: func(s *Scenario) any { return &s.Set }},
	{key: "without", only: new(ForNodes), example: "without c", field: func(s *Scenario) any { return withoutLine{&s.Without} }},
	{key: "expect", example: `expect "the members agree"`, result: true, field: func(s *Scenario) any { return &s.Expect }},
	{key: "check", example: `check "the members agree"`, result: true, field: func(s *Scenario) any { return &s.Check }},
	{key: "needs", only: new(ForNodes), example: "needs ijongo test", result: true, field: func(s *Scenario) any { return phrase{&s.NeedsCopy, "ijongo test"} }},
	{key: "ready", example: "ready 120ms", result: true, field: func(s *Scenario) any { return &s.Ready }},
	{key: "saw", only: new(ForNodes), example: "saw MsgApp wal", result: true, field: func(s *Scenario) any { return (*names)(&s.Saw) }},
	{key: "stages", only: new(ForNodes), example: "stages 3 of 3 of votesTwice", result: true, field: func(s *Scenario) any { return stagesLine{s} }},
	{key: "limit", example: "limit 10s", result: true, field: func(s *Scenario) any { return &s.Limit }},
	{key: "cause", example: `cause "powercut"`, result: true, field: func(s *Scenario) any { return &s.Cause }},
	{key: "fails", example: "fails 17 of 20", result: true, field: func(s *Scenario) any { return rate{s} }},
	{key: "run", example: "run 5d41402abc4b2a76 go1.26.0 v0.1.0", result: true, field: func(s *Scenario) any { return recorded{s} }},
	{key: "digest", example: "digest 9c1185a5c5e9fc54", result: true, field: func(s *Scenario) any { return digest{s} }},
}

// suits reports whether the engine of a scenario has the setting.
func (k *setting) suits(s *Scenario) bool { return k.only == nil || *k.only == s.Engine }

// repeats reports whether a scenario may have several lines of the setting.
func (k *setting) repeats() bool {
	switch k.field(new(Scenario)).(type) {
	case *[]string, *Choices:
		return true
	}
	return false
}

func (k *setting) read(l *line, s *Scenario) {
	switch field := k.field(s).(type) {
	case *string:
		*field = k.text(l, s)
	case *[]string:
		*field = append(*field, k.text(l, s))
	case *time.Duration:
		*field = l.duration(k.example)
	case *Choices:
		l.choice(field, k.example)
	case value:
		field.read(l, k.example)
	}
}

// text reads a string. Marks need no quotes here: KEY=value is one.
func (k *setting) text(l *line, s *Scenario) string {
	at := l.pos()
	plain := l.word() != ""
	text := l.text("a value", k.example)
	for plain && l.word() != "" && l.pos().Col == at.Col+len(text) {
		text += l.word()
		l.take(l.word())
	}
	if k.check != nil && l.err == nil {
		if wrong := k.check(text); wrong != "" {
			l.fail(at, "%s (write, for example: %s)", wrong, k.example)
		}
	}
	s.values = append(s.values, placedValue{at, k.key, text})
	return text
}

// lines returns what follows the key, for each line of the setting.
func (k *setting) lines(s *Scenario) (lines []string) {
	switch field := k.field(s).(type) {
	case *string:
		if *field != "" {
			return []string{quote(*field)}
		}
	case *[]string:
		for _, text := range *field {
			lines = append(lines, quote(text))
		}
	case *time.Duration:
		if *field != 0 {
			return []string{formatDuration(*field)}
		}
	case *Choices:
		for _, c := range *field {
			lines = append(lines, c.format(" = "))
		}
	case value:
		if text := field.String(); text != "" {
			return []string{text}
		}
	}
	return lines
}

func checkRegexp(text string) string {
	if _, err := regexp.Compile(text); err != nil {
		return err.Error()
	}
	return ""
}

func checkVariable(text string) string {
	if text == "" || text[0] == '=' || strings.Contains(text, "\x00") {
		return "not a variable"
	}
	return ""
}

func checkDate(text string) string {
	for _, layout := range []string{"2006-01-02", time.RFC3339} {
		if _, err := time.Parse(layout, text); err == nil {
			return ""
		}
	}
	return "not a date"
}

type names []string

func (n *names) read(l *line, example string) {
	for more := true; more; more = l.take(",") || l.atText() {
		*n = append(*n, l.text("a name", example))
	}
}

func (n *names) String() string {
	return strings.Join(ordered.Map(*n, quote), " ")
}

// changes are the words of the line "views".
type changes []string

func (c *changes) read(l *line, example string) {
	for more := true; more && l.err == nil; more = l.take(",") || l.word() != "" {
		word := l.word()
		if view.Named(word) == 0 && (word != view.None || len(*c) > 0) || len(*c) > 0 && (*c)[0] == view.None {
			l.fail(l.pos(), "unexpected %q (write %s alone, or some of %s, as in: %s)", word, view.None, strings.Join((view.Steps-1).Names(), ", "), example)
		}
		l.take(word)
		*c = append(*c, word)
	}
}

func (c *changes) String() string { return strings.Join(*c, " ") }

type decimal uint64

func (d *decimal) read(l *line, example string) { *d = decimal(l.number(10, example)) }
func (d *decimal) String() string               { return fmt.Sprint(uint64(*d)) }

type preemptLine struct{ s *Scenario }

func (p preemptLine) read(l *line, example string) {
	digits, hasSign := strings.CutSuffix(l.word(), "%")
	n, err := strconv.Atoi(digits)
	if err != nil || !hasSign || n < 0 || n > 100 {
		l.missing("a share from 0% to 100%", example)
	}
	l.take(l.word())
	p.s.Preempt = n
	p.s.Everywhere = l.take("everywhere") && n > 0
}

func (p preemptLine) String() string {
	switch {
	case p.s.Preempt == 0:
		return ""
	case p.s.Everywhere:
		return fmt.Sprintf("%d%% everywhere", p.s.Preempt)
	}
	return fmt.Sprintf("%d%%", p.s.Preempt)
}

type digest struct{ s *Scenario }

func (d digest) read(l *line, example string) {
	d.s.values = append(d.s.values, placedValue{l.pos(), "digest", ""})
	d.s.Digest = l.number(16, example)
}

func (d digest) String() string {
	if d.s.Digest == 0 {
		return ""
	}
	return fmt.Sprintf("%016x", d.s.Digest)
}

type rate struct{ s *Scenario }

func (r rate) read(l *line, example string) {
	at, fails := l.pos(), l.number(10, example)
	l.expect("of", example)
	seeds := l.number(10, example)
	if fails > seeds || seeds == 0 || seeds > 1e9 {
		l.fail(at, "%d of %d seeds (write, for example: %s)", fails, seeds, example)
	}
	r.s.Fails, r.s.Seeds = int(fails), int(seeds)
}

func (r rate) String() string {
	if r.s.Seeds == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d", r.s.Fails, r.s.Seeds)
}

type stagesLine struct{ s *Scenario }

func (r stagesLine) read(l *line, example string) {
	at, passed := l.pos(), l.number(10, example)
	l.expect("of", example)
	all := l.number(10, example)
	if passed > all || all == 0 || all > probe.MaxStages {
		l.fail(at, "%d of %d stages (write, for example: %s)", passed, all, example)
	}
	l.expect("of", example)
	r.s.values = append(r.s.values, placedValue{at, "stages", ""})
	r.s.Stages = Stages{l.text("the name of a suspicion", example), int(passed), int(all)}
}

func (r stagesLine) String() string {
	if r.s.Stages.Suspicion == "" {
		return ""
	}
	return fmt.Sprintf("%d of %d of %s", r.s.Stages.Passed, r.s.Stages.Of, quote(r.s.Stages.Suspicion))
}

type recorded struct{ s *Scenario }

func (r recorded) read(l *line, example string) {
	if r.s.Run = l.number(16, example); r.s.Run == 0 {
		l.fail(l.pos(), "no run has the hash 0 (leave out the line)")
	}
	if l.atText() {
		r.s.Go = l.text("the version of Go", example)
		r.s.Tool = l.text("the version of ijongo", example)
	}
}

func (r recorded) String() string {
	switch {
	case r.s.Run == 0:
		return ""
	case r.s.Go == "" || r.s.Tool == "":
		return fmt.Sprintf("%016x", r.s.Run)
	}
	return fmt.Sprintf("%016x %s %s", r.s.Run, quote(r.s.Go), quote(r.s.Tool))
}

// A toggle is a setting that has one word, or no line.
type toggle struct {
	on        *bool
	key, word string
}

func (t toggle) read(l *line, example string) {
	if *t.on = l.take(t.word); !*t.on {
		l.fail(l.pos(), "%s takes one word (write: %s)", t.key, example)
	}
}

func (t toggle) String() string {
	if *t.on {
		return t.word
	}
	return ""
}

// A phrase is a setting that has several fixed words, or no line.
type phrase struct {
	on    *bool
	words string
}

func (p phrase) read(l *line, example string) {
	for word := range strings.FieldsSeq(p.words) {
		l.expect(word, example)
	}
	*p.on = true
}

func (p phrase) String() string {
	if *p.on {
		return p.words
	}
	return ""
}
