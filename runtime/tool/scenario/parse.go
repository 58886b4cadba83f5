//go:build go1.27

package scenario

import (
	"bytes"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

const magic = "ijongo scenario"

// Is reports whether text claims to be a scenario: its first line that is not blank or a
// comment begins with "ijongo scenario".
func Is(text []byte) bool {
	if !bytes.Contains(text, []byte("ijongo")) { // most inputs of a search
		return false
	}
	for _, s := range splitLines(text) {
		if l := lex(s, 1); len(l.tokens) > 0 || l.err != nil {
			return l.take("ijongo") && l.take("scenario")
		}
	}
	return false
}

func isUTF16(text []byte) bool {
	return bytes.HasPrefix(text, []byte("\xff\xfe")) || bytes.HasPrefix(text, []byte("\xfe\xff"))
}

// splitLines accepts the byte order mark of UTF-8, and the line endings that editors write.
func splitLines(text []byte) []string {
	s := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimPrefix(string(text), "\ufeff"))
	return strings.Split(s, "\n")
}

// A parser reads a scenario line by line.
type parser struct {
	*line
	dialect
	s         *Scenario
	begun     bool           // the first line has been read
	seen      map[string]int // the line of each setting
	triggered bool           // there is a machine for "it"
}

// Parse reads a scenario in UTF-8. The error is an *Error, for the first mistake.
func Parse(text []byte) (*Scenario, error) {
	if len(text) > MaxSize {
		return nil, Pos{1, 1}.Errorf("%d bytes (a scenario has at most %d)", len(text), MaxSize)
	}
	if isUTF16(text) {
		return nil, Pos{1, 1}.Errorf("the text is UTF-16 (save it as UTF-8)")
	}
	lines := splitLines(text)
	p := &parser{s: &Scenario{isFramed: hasLine(lines, openingLine)}, seen: map[string]int{}}
	if p.s.isFramed && !hasLine(lines, endLine) {
		return nil, cutOff(lines, "ijongo has saved it with a line that marks its end, which is missing")
	}
	for i, s := range lines {
		if p.line = lex(s, i+1); len(p.tokens) > 0 {
			p.statement()
		}
		if len(p.tokens) > 0 {
			p.fail(p.pos(), "unexpected %q (end the line here, or quote text that has spaces)", shorten(p.tokens[0].text))
		}
		if p.err != nil {
			return nil, p.err
		}
	}
	if !p.begun {
		return nil, Pos{1, 1}.Errorf("empty scenario (begin with %s, or %v)", ForNodes.FirstLine(), ForCluster)
	}
	return p.s, nil
}

func (p *parser) statement() {
	word := p.word()
	_, isVerb := lookUpVerb(word)
	switch {
	case !p.begun:
		p.first()
	case word == "at" || word == "after" || word == "when" || word == "from", isVerb && p.s.IsForNodes():
		p.step()
	case isVerb:
		p.failWrongEngine(p.pos(), "a step without a cue", "begin it with at, after, when or from")
	default:
		p.setting()
	}
}

func (p *parser) first() {
	example := ForNodes.FirstLine()
	p.begun = true
	p.expect("ijongo", example)
	p.expect("scenario", example)
	at := p.pos()
	version := p.number(10, example)
	switch implied, isImplied := impliedEngines[version]; {
	case isImplied && p.word() == "for":
		p.fail(at, "version %d names no engine (write %d in its place)", version, Version)
	case isImplied:
		p.s.Engine = implied
	case version < Version:
		p.fail(at, "there is no version %d (write: %s)", version, example)
	case version > Version:
		p.fail(at, "scenario of version %d (this ijongo reads versions 1 to %d: install a later one)", version, Version)
	case !p.take("for"):
		p.fail(p.pos(), "the first line names no engine (end it with %q or %q)", ForNodes, ForCluster)
	case p.take("nodes"):
		p.s.Engine = ForNodes
	case p.take("a") && p.take("cluster"):
		p.s.Engine = ForCluster
	default:
		p.fail(p.pos(), "unknown engine (end the line with %q or %q)", ForNodes, ForCluster)
	}
	p.dialect = dialectOf(p.s.Engine)
	p.s.values = append(p.s.values, placedValue{at, "scenario", ""})
}

func (p *parser) setting() {
	at := p.pos()
	var keys []string
	for i := range settings {
		k := &settings[i]
		if k.suits(p.s) {
			keys = append(keys, k.key)
		}
		if !p.take(k.key) {
			continue
		}
		if !k.suits(p.s) {
			p.failWrongEngine(at, "the line "+k.key, "delete it")
		}
		if before := p.seen[k.key]; before != 0 && !k.repeats() {
			p.fail(at, "a second %s (the first is in line %d: keep one)", k.key, before)
		}
		p.seen[k.key] = at.Line
		k.read(p.line, p.s)
		return
	}
	word := p.tokens[0].text
	p.fail(at, "unknown word %q (%sa step begins with %s; the settings are %s)",
		shorten(word), spell.Hint(word, append(keys, p.begins...)), alternatives(p.begins), strings.Join(keys, ", "))
}

func (p *parser) step() {
	s := Step{Pos: p.pos(), Seed: DefaultSeed(len(p.s.Steps))}
	if len(p.s.Steps) == p.mostSteps {
		p.fail(s.Pos, "too many steps (write at most %d)", p.mostSteps)
	}
	p.readStep(p, &s)
	p.s.Steps = append(p.s.Steps, s)
}

// clusterStep reads a step of a cluster.
func (p *parser) clusterStep(s *Step) {
	p.cue(s)
	p.expect(":", "at 1s: kill a for 1s")
	if s.When != nil && p.take("after") {
		const example = "when elected: after 3ms, kill it"
		s.Delay = p.duration(example)
		p.expect(",", example)
	}
	at := p.pos()
	p.action(&s.Action)
	more := p.take(",")
	if more && p.take("losing") {
		p.losing(&s.Action)
		more = p.take(",")
	}
	if more && p.word() == "only" {
		p.onlyPacket(&s.Action)
		more = p.take(",")
	}
	if s.Outage = more && p.take("outage"); s.Outage {
		more = p.take(",")
	}
	for more && p.effect(s) {
		more = p.take(",")
	}
	if more && p.word() == "before" {
		p.failWrongEngine(p.pos(), "before", "write a trigger, such as: when syscall fsync")
	}
	if more {
		const example = "at 1s: kill a, seed 7"
		p.misspelledEffect()
		p.expect("seed", example)
		s.Seed = p.number(10, example)
	}
	if wrong := p.misfit(s); wrong != "" {
		p.fail(at, "%s", wrong)
	}
	p.triggered = p.triggered || s.When != nil && !s.When.Window()
}

const losingExample = "at 1s: powercut a for 1s, losing writes of 0001.wal"

// losing reads what a power cut loses.
func (p *parser) losing(a *Action) {
	a.Losing = p.word()
	if !slices.Contains(fault.Losses[1:], a.Losing) {
		p.missing("one of "+strings.Join(fault.Losses[1:], ", "), losingExample)
	}
	p.take(a.Losing)
	if p.take("of") {
		at := p.pos()
		a.LosingOf = p.text("the name of a file", losingExample)
		if strings.ContainsAny(a.LosingOf, "/*") {
			p.fail(at, "want the name of a file, without a directory or a pattern (write, for example: %s)", losingExample)
		}
	}
}

// onlyPacket reads which packet is slow.
func (p *parser) onlyPacket(a *Action) {
	const example = "at 1s: slow a to b by 50ms for 1s, only 3rd packet"
	if a.Verb != Slow {
		p.fail(p.pos(), "%v cannot act on a single packet (write, for example: %s)", a.Verb, example)
	}
	p.expect("only", example)
	a.Packet = p.ordinal(math.MaxUint16, example)
	p.expect("packet", example)
}

// DefaultSeed returns the seed of step i, from 0, if the step names none.
func DefaultSeed(i int) uint64 { return 256 + uint64(i) }

// misfit says why an action cannot follow its cue, or returns "".
func (p *parser) misfit(s *Step) string {
	switch m, window := s.Verb.move(), s.When.Window(); {
	case window && (m.InWindow == 0 || s.Target.Kind != It):
		return "a window takes only " + windowActions() + " (write a trigger without from)"
	case s.Losing != "" && (window || s.Verb != PowerCut):
		return "only a power cut without a window can say what it loses (write, for example: " + losingExample + ")"
	case window && s.For == Ever:
		return "a crash in a window cannot last for ever (write a duration)"
	case s.Outage && (window || !m.Has(fault.Lasting) || s.For == Ever):
		return "an outage is a crash, pause or partition that ends, without a window (write, for example: at 1s: kill a for 2m, outage)"
	case m.Has(fault.OnGoroutine) && (s.When == nil || s.Target.Kind != It || s.Delay != 0):
		return "only the goroutine of a trigger can be delayed, at once (write, for example: when elected: delay it by 20ms)"
	case m.Has(fault.AtStart) && s.Target.Kind != Named:
		return "who joins has to be known from the start (write its name)"
	case s.When == nil && !p.triggered && (s.Target.Kind == It || s.Target.Kind == Peers || s.Target.Kind == Peer || s.Other.Kind == It):
		return "it and its peers need a trigger, in this step or an earlier one (write the name of a machine)"
	}
	return ""
}

// windowActions lists the actions that a window takes.
func windowActions() string {
	var all []string
	for _, m := range fault.Actions {
		if m.InWindow != 0 {
			all = append(all, m.Verb+" it")
		}
	}
	return alternatives(all)
}

// alternatives returns "a, b or c".
func alternatives(all []string) string {
	last := len(all) - 1
	return strings.Join(all[:last], ", ") + " or " + all[last]
}

// cue reads what a step waits for.
func (p *parser) cue(s *Step) {
	const window = "from 1s to 2s when rare on a: kill it"
	switch {
	case p.take("at"):
		s.At = p.duration("at 1.5s: kill a")
	case p.take("after"):
		s.At, s.Relative = p.duration("after 20ms: kill a"), true
	case p.take("when"):
		if s.When = p.trigger(); s.When.Window() {
			p.fail(s.When.Pos, "rare and aimed need a window (write, for example: %s)", window)
		}
	case p.take("from"):
		s.At = p.duration(window)
		p.expect("to", window)
		at, until := p.pos(), p.duration(window)
		if until < s.At {
			p.fail(at, "the window ends before it begins (write, for example: %s)", window)
		}
		p.expect("when", window)
		s.When = p.trigger()
		if t := s.When; !t.Window() || t.On.Kind != Named || len(t.On.Names) != 1 || t.Nth != 1 {
			p.fail(t.Pos, "a window is for the first rare or aimed on one machine (write, for example: %s)", window)
		}
		s.When.Until = until
	}
}

func (p *parser) trigger() *Trigger {
	const example = "when role becomes Leader on a, 2nd time: kill it"
	t := &Trigger{Nth: 1}
	t.State = p.state(example)
	if t.Kind == Annotation && t.Value == "" && p.take("becomes") {
		t.Becomes, t.Value = true, p.text("a value", example)
	}
	if p.take("on") {
		if t.On = p.target(example); !p.triggered && (t.On.Kind == It || t.On.Kind == Peers || t.On.Kind == Peer) {
			p.fail(t.On.Pos, "it and its peers need an earlier trigger (write the name of a machine)")
		}
	}
	if p.take(",") {
		t.Nth = p.ordinal(maxNth, example)
		p.expect("time", example)
	}
	return t
}

// maxNth is the highest count of visits or calls.
const maxNth = 1_000_000

// ordinal reads a count such as 2nd.
func (p *parser) ordinal(most int, example string) int {
	n, err := strconv.Atoi(strings.TrimRight(p.word(), "stndrh"))
	if err != nil || n < 1 || n > most {
		p.missing("a count from 1st to "+ordinal(most), example)
	}
	p.take(p.word())
	return n
}

func (p *parser) state(example string) State {
	s := State{Pos: p.pos(), Kind: stateWords[p.word()]}
	if s.Kind != Annotation {
		p.take(p.word())
	}
	switch s.Kind {
	case Annotation:
		if s.Name = p.name("a state", example); p.take("=") {
			s.Value = p.text("a value", example)
		} else if p.s.IsForNodes() {
			p.codeState(&s)
		}
	case Func:
		const example = "when func example.com/kv.(*Log).Append after `l.n++`: kill it"
		if s.Name = p.text("a function", example); p.take("after") {
			s.Value = p.text("a statement", example)
		}
	case Syscall:
		if s.Name = p.name("a system call", "when syscall rename: kill it"); p.take("in") {
			s.Value = p.callers()
		}
	}
	return s
}

func (p *parser) target(example string) Target {
	if p.s.IsForNodes() {
		p.checkNodeTarget(example)
	}
	t := Target{Pos: p.pos(), Kind: targetWords[p.word()]}
	switch {
	case t.Kind != None:
		p.take(p.word())
	case p.take("whoever"):
		const example = "kill whoever role = Leader"
		if t.Kind, t.State = Holder, p.state(example); t.State.Kind != Annotation || t.State.Value == "" {
			p.fail(t.State.Pos, "only an annotation with a value lasts (write, for example: %s)", example)
		}
	default:
		t.Kind = Named
		for more := true; more; more = p.atName() {
			t.Names = append(t.Names, p.name("a machine, it, peers, peer, all or whoever", example))
		}
	}
	return t
}

func (p *parser) action(a *Action) {
	a.Verb = p.verb()
	f := a.Verb.move()
	if f.Name == fault.Operation {
		a.Name = p.name("an operation", f.Example)
		for p.atChoice() {
			p.choice(&a.Args, f.Example)
		}
		p.expect("on", f.Example)
	}
	if f.Name == fault.Callback {
		a.Name = p.name("a callback", f.Example)
		p.expect("on", f.Example)
	}
	if a.Verb.IsLie() {
		p.lie(a)
	} else if p.s.IsForNodes() {
		p.whichMessages(a)
	}
	if !f.Bare {
		a.Target = p.target(f.Example)
	}
	if f.Link != "" {
		p.expect(f.Link, f.Example)
		a.Other = p.target(f.Example)
	}
	if p.part(f.Named, f) {
		a.Name = p.text("a name", f.Example)
	}
	if p.part(f.By, f) {
		p.amount(a, f.Example)
	}
	switch a.For = Open; {
	case !p.take(a.durationWord()):
	case p.s.IsForNodes() && p.word() == "ever":
		p.failWrongEngine(p.pos(), "for ever", "write, for example, the line: without a")
	case f.Has(fault.Permanent) && p.take("ever"):
		a.For = Ever
	default:
		a.For = p.duration(f.Example)
	}
}

func (p *parser) verb() Verb {
	verbs := p.verbs
	word := p.word()
	v, known := lookUpVerb(word)
	if known && slices.Contains(verbs, v) {
		p.take(word)
		return v
	}
	words := wordsOf(verbs)
	choices := "one of " + strings.Join(words, ", ")
	switch meant, near := lookUpVerb(spell.Nearest(word, words)); {
	case known:
		p.failWrongEngine(p.pos(), word, "write "+choices)
	case near:
		p.fail(p.pos(), "unknown action %q (did you mean %v? write, for example: %s)", shorten(word), meant, meant.move().Example)
	default:
		p.missing(choices, Kill.move().Example)
	}
	return Wait
}

// part reads the word that introduces a part of an action, and reports whether it is there.
func (p *parser) part(word string, f *fault.Action) bool {
	if word == "" || f.Optional {
		return p.take(word)
	}
	p.expect(word, f.Example)
	return true
}

func (p *parser) amount(a *Action, example string) {
	switch a.Verb.move().Unit {
	case fault.Offset:
		a.By = p.signed(example)
	case fault.Share:
		word := p.word()
		percent, err := strconv.ParseFloat(strings.TrimSuffix(word, "%"), 64)
		if err != nil || !strings.HasSuffix(word, "%") || !(0.2 <= percent && percent <= 100) {
			p.missing("a share from 0.2% to 100%", example)
		}
		p.take(word)
		a.Loss = int(math.Round(percent * 256 / 100))
	default:
		a.By = p.duration(example)
	}
}
