package trait

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	failure "github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Of returns what the run of a census has done.
func Of(census wire.Outcome) Run {
	r := &reader{Traits: map[Trait]Sighting{}, played: census.Played, first: -1, restarted: map[string]bool{}}
	if r.played == nil {
		return r.Run
	}
	r.end = time.Duration(r.played.Digest.Length)
	if i := slices.IndexFunc(r.played.Records, func(rec wire.Record) bool { return rec.Kind == wire.Injected && !strings.HasPrefix(rec.Text, "when ") }); i >= 0 {
		r.first, r.firstAt = r.played.Records[i].Step, r.played.Records[i].At
	}
	for _, rec := range r.played.Records {
		if rec.Kind == wire.Ended && r.end-rec.At < prompt {
			r.last = rec
		}
	}
	r.forbidden = forbiddenLine(census)
	for i, rec := range r.played.Records {
		r.record(i, rec)
	}
	r.Moments = moments(r.played)
	return r.Run
}

// A reader builds a Run from the records of a census.
type reader struct {
	Run
	played    *wire.Played
	first     int // the first step that is no wait, or -1
	firstAt   time.Duration
	restarted map[string]bool
	restart   time.Duration // the latest
	checking  bool
	last      wire.Record // the end of the machine that has ended the run, if any
	forbidden wire.Record // the line that has, if any
}

// forbiddenLine returns the line of output that the run's violation quotes, or the zero record.
func forbiddenLine(census wire.Outcome) wire.Record {
	s := failure.Of(census)
	for _, rec := range census.Played.Records {
		if rec.Kind == wire.Logged && s.Line != "" && rec.Machine == s.Machine && strings.TrimSpace(rec.Text) == s.Line {
			return rec
		}
	}
	return wire.Record{}
}

// printing is how long before its line of output a log call is assumed to begin.
const printing = 20 * time.Microsecond

// dying is how long before its exit or panic a machine is assumed to be failing already.
const dying = 5 * time.Millisecond

func (r *reader) record(i int, rec wire.Record) {
	stepped := r.first >= 0 && rec.At >= r.firstAt
	if rec.Kind == wire.Reached || rec.Kind == wire.Logged || rec.Kind == wire.RecordFailed { // machines begin anew just before the step's time
		stepped = r.first >= 0 && rec.Step > r.first
	}
	if stepped && r.phase == Always {
		r.phase = AfterStep
	}
	switch rec.Kind {
	case wire.Restarted:
		r.restarted[rec.Machine], r.phase = true, AfterRestart
		r.firstRestart, r.restart = cmp.Or(r.firstRestart, rec.At), rec.At
	case wire.Recovering:
		r.recovering = rec.At
	case wire.Checking, wire.Checked:
		r.checking = rec.Kind == wire.Checking
	}
	for _, s := range sightings(r.played, i) {
		s.order, s.since, s.moot = i, r.phase, r.checking || rec.Kind == wire.Capped
		if s.Machine == r.forbidden.Machine && s.At >= r.forbidden.At-printing && s.Kind != Error { // that is the failure itself
			s.moot = true
		}
		s.age, s.recovered = since(r.restart, s.At), since(r.recovering, s.At)
		s.fatal = s.Machine == r.last.Machine && r.last.At-s.At < dying
		if s.Kind == Error && rec.Kind == wire.Reached && rec.Stack != 0 && (s.fatal || r.checking) {
			s.moot, s.fatal, s.Own = false, true, true
		}
		if rec.Request != 0 && s.Machine != scenario.Clients {
			s.Request, s.Own = rec.Request, true
			r.add(s, inCall(s.Request-1))
		}
		r.add(s, Always)
		if s.Kind == Stack || s.Kind == Loss {
			continue
		}
		if stepped || rec.Kind == wire.Capped { // its later visits are not known
			r.add(s, AfterStep)
		}
		if r.restarted[s.Machine] {
			r.add(s, AfterRestart)
		}
	}
}

// since returns the time from one instant to another, or 0 if the first has not come.
func since(from, to time.Duration) time.Duration {
	if from == 0 {
		return 0
	}
	return to - from
}

func (r *reader) add(s Sighting, p Phase) {
	s.Phase = p
	if _, known := r.Traits[s.Trait]; !known {
		r.Traits[s.Trait] = s
	}
}

// sightings returns the traits that record i of a census shows, without their phase.
func sightings(p *wire.Played, i int) []Sighting {
	rec := p.Records[i]
	s, stack := Sighting{At: rec.At, Machine: rec.Machine}, p.StackOf(rec)
	switch rec.Kind {
	case wire.Reached, wire.LastSite:
		s.Kind, s.Name, s.Func, s.Pos, s.Text = Site, rec.Name+" "+rec.Text, short(rec.Name), rec.Pos, statement(rec)
		if rec.Site == probe.SiteError {
			s.Kind, s.Callers = Error, Shorten(stack[min(1, len(stack)):])
		}
	case wire.Visited, wire.Changed, wire.Capped, wire.Called, wire.LastCall:
		s.Kind, s.Name, s.Text = State, rec.Name+" = "+rec.Text, "visits the state "+strings.TrimSuffix(rec.Name+" = "+rec.Text, " = ")
		if len(stack) > 0 {
			s.Kind, s.Text = Call, "calls "+rec.Name
			s.place(stack)
		} else if rec.Kind == wire.Called || rec.Kind == wire.LastCall { // a rare one, which also has a record with its callers
			return nil
		}
	case wire.Logged:
		s.Kind, s.Name, s.Printed = Log, rec.Name, strings.TrimSpace(rec.Text)
		s.Text = "prints " + s.Printed
		if site, ok := printer(p.Records, i); ok {
			s.Func, s.Pos = short(site.Name), site.Pos
		} else if stack = OutsideLoggers(stack); len(stack) > 0 {
			s.place(stack)
		}
	case wire.RecordFailed:
		if len(stack) == 0 {
			return nil
		}
		s.Kind, s.Name, s.Text = Error, rec.Name+" "+rec.Text+" "+stack[0].Pos, "calls "+rec.Name+", which fails: "+rec.Text
		s.place(stack)
	case wire.Disk:
		if rec.Name != wire.DiskLost && rec.Name != wire.DiskTorn {
			return nil
		}
		s.Kind, s.Name, s.Text = Loss, lossName(rec.Text), rec.Text
	case wire.Interrupted:
		s.Ending = ending(p.Records[i:])
		s.Text = "the " + s.Ending + " interrupts a goroutine"
		return interrupted(s, stack)
	default:
		return nil
	}
	return []Sighting{s}
}

// place sets where a sighting is to the top of a stack.
func (s *Sighting) place(stack []wire.Frame) {
	s.Func, s.Pos, s.Callers = short(stack[0].Func), stack[0].Pos, Shorten(stack[1:])
}

// logging matches the functions of logging libraries and their wrappers, by their short names.
var logging = regexp.MustCompile(`(?i)^(\w*log(ger|ging|rus|r|fmt)?|zap\w*|level|color\w*)(/v\d+)?\.|\(\*?\w*logger\)\.|\.(log|debug|info|notice|warn|warning|error|fatal|panic|print|output)(f|ln|w)?(\.func\d+)?$|\.\w*logcall$`)

// OutsideLoggers returns a stack without the calls at its top that only print, unless those are all.
func OutsideLoggers(stack []wire.Frame) []wire.Frame {
	first := slices.IndexFunc(stack, func(f wire.Frame) bool { return !logging.MatchString(short(f.Func)) })
	return stack[max(first, 0):]
}

// Shorten returns a stack with the last element of each import path.
func Shorten(stack []wire.Frame) (shorter []wire.Frame) {
	for _, f := range stack {
		shorter = append(shorter, wire.Frame{Func: short(f.Func), Pos: f.Pos})
	}
	return shorter
}

// ending returns how the process of the first record ends. A system promises more of an exit than of a crash.
func ending(records []wire.Record) string {
	for _, r := range records {
		if r.Kind == wire.Ended && r.Machine == records[0].Machine {
			return cmp.Or(r.Name, "crash")
		}
	}
	return "crash"
}

// interrupted returns two traits for each frame of a goroutine: its function, and its line.
func interrupted(s Sighting, stack []wire.Frame) (all []Sighting) {
	s.Kind = Stack
	for i, f := range stack {
		s.place(stack[i:])
		for _, s.Name = range []string{f.Func, f.Func + " " + f.Pos} {
			all = append(all, s)
		}
	}
	return all
}

// short undoes, too, how a stack trace escapes the dots in the last element of an import path.
func short(function string) string {
	return strings.ReplaceAll(crash.Frame{Func: function}.Short(), "%2e", ".")
}

// statement says where in its function a site is.
func statement(site wire.Record) string {
	switch {
	case site.Text == "":
		return Entered
	case site.Site == probe.SiteError:
		return "takes the error path " + quote.Code(site.Text)
	case strings.HasSuffix(site.Text, "{") || strings.HasSuffix(site.Text, ":"):
		return "enters " + quote.Code(site.Text)
	}
	return "runs " + quote.Code(site.Text)
}

// printer returns the site after the log call that has printed record i. It has a record only at its
// first visit. That may come first, as the clock of the kernel is a little ahead.
func printer(records []wire.Record, i int) (site wire.Record, ok bool) {
	const near = 500 * time.Nanosecond
	line := records[i]
	for i > 0 && records[i-1].At >= line.At-near {
		i--
	}
	for ; i < len(records) && records[i].At <= line.At+near; i++ {
		if r := records[i]; r.Kind == wire.Reached && r.Site == probe.SiteLog && r.Machine == line.Machine {
			return r, true
		}
	}
	return site, false
}

var (
	lossData = regexp.MustCompile(`: .*|, \d+ times$| to \d+ bytes?$`)
	lossVerb = regexp.MustCompile(`^the power cut \w+ (\d+ writes to |write )?`)
	numbered = regexp.MustCompile(`[0-9A-Za-z]*\d[0-9A-Za-z]*`)
)

// lossName returns the file or operation that a loss is about, torn or not, and without numbers.
func lossName(text string) string {
	return numbered.ReplaceAllString(lossVerb.ReplaceAllString(lossData.ReplaceAllString(text, ""), ""), "N")
}

// moments returns the moments of a census.
func moments(p *wire.Played) (all []Moment) {
	last := func(machine string, step int, from, until time.Duration) (list []Sighting) {
		for i, r := range p.Records {
			if (r.Kind == wire.LastSite || r.Kind == wire.LastCall) && r.Machine == machine && r.Step == step && from <= r.At && r.At <= until {
				list = append(list, sightings(p, i)...)
			}
		}
		return list
	}
	began, call := map[string]time.Duration{}, map[string][]Sighting{}
	for i, r := range p.Records {
		switch r.Kind {
		case wire.Called:
			if r.Stack != 0 {
				call[r.Machine] = sightings(p, i)
			}
		case wire.Struck:
			all = append(all, Moment{r.Step, r.At, r.Machine, call[r.Machine]})
		case wire.Acted:
			for _, machine := range append(slices.Clone(p.Machines), scenario.Clients) {
				if list := last(machine, r.Step, 0, r.At+prompt); len(list) > 0 {
					all = append(all, Moment{r.Step, r.At, machine, list})
				}
			}
		case wire.Restarted:
			began[r.Machine] = r.At
		case wire.Ended:
			all = ended(all, Moment{-1, r.At, r.Machine, last(r.Machine, -1, began[r.Machine], r.At)})
		}
	}
	slices.SortStableFunc(all, ordered.By(func(a Moment) time.Duration { return a.At }))
	return all
}

// prompt bounds the time from a crash to its record.
const prompt = time.Millisecond

// ended adds the end of a machine to all. If a step has just acted on that machine, the end replaces the
// step's moment, because a step is recorded a little before it takes effect.
func ended(all []Moment, end Moment) []Moment {
	for i, m := range slices.Backward(all) {
		if m.Machine == end.Machine && m.Step >= 0 && end.At-m.At < prompt {
			all[i].Last = end.Last
			return all
		}
	}
	return append(all, end)
}
