package explain

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// summarize returns the sentences on a study, and on the runs that were compared.
func (r *Report) summarize() []string {
	return slices.DeleteFunc(slices.Concat([]string{r.frequency(), r.withoutFaults()}, r.needs(), []string{r.nearness(), r.length()}, r.difference()),
		func(sentence string) bool { return sentence == "" })
}

func of(r lab.Rate) string { return fmt.Sprintf("%d of %d", r.Hits, r.Runs) }

func (r *Report) frequency() string {
	text := fmt.Sprintf("It fails with %s other seeds", of(r.Study.Rate))
	if r.Study.Rate.Hits == 0 {
		text = fmt.Sprintf("It fails with its own seed, and with %s others", of(r.Study.Rate))
	}
	others := 0
	for _, n := range r.Study.Others {
		others += n
	}
	if others > 0 {
		text += fmt.Sprintf(", and in another way with %d", others)
	}
	return text + "."
}

// restartCheck is the check of views that restarts the machines itself, after the steps.
const restartCheck = "a restart changes no answer"

func (r *Report) withoutFaults() string {
	unplanned := r.unplannedFault()
	switch st := r.Study; {
	case strings.Contains(r.Key, restartCheck) && (st.Faultless.Hits > 0 || !slices.ContainsFunc(r.Scenario.Steps, edit.IsFault)):
		return "It needs no other fault than the restart between the views."
	case unplanned != nil && (st.Faultless.Hits > 0 || !slices.ContainsFunc(r.Scenario.Steps, edit.IsFault)):
		return fmt.Sprintf("It needs no step that is a fault, but may need what happens at %.6f (%s).", unplanned.At.Seconds(), unplanned.Text)
	case !slices.ContainsFunc(r.Scenario.Steps, edit.IsFault):
		return "No fault is needed: the run has none."
	case st.Faultless.Hits > 0 && st.NeedsFaults(r.Scenario):
		return fmt.Sprintf("No fault is needed, but faults make it likelier: without any, %s runs fail.", of(st.Faultless))
	case st.Faultless.Hits > 0:
		return fmt.Sprintf("No fault is needed: without any, %s runs fail.", of(st.Faultless))
	case st.Faultless.Runs > 0 && st.NeedsFaults(r.Scenario) && !slices.ContainsFunc(st.Needs, func(n cause.Need) bool { return n.Needed && n.Step >= 0 }):
		return fmt.Sprintf("It needs a fault, but none of those that were removed in turn: without any, %s runs fail.", of(st.Faultless))
	}
	return ""
}

// unplannedFault returns the first record of a fault that is no step, or nil. The code of a harness can inject
// faults, and views restart machines.
func (r *Report) unplannedFault() *wire.Record {
	hasFaults := slices.ContainsFunc(r.Scenario.Steps, edit.IsFault)
	for i, rec := range r.Records {
		byHarness := strings.HasPrefix(rec.Text, "the harness: ")
		isDown := strings.HasPrefix(rec.Text, rec.Name+" is down")
		if rec.Kind == wire.Lifecycle && (byHarness || isDown && !hasFaults) {
			return &r.Records[i]
		}
	}
	return nil
}

// mostNamed is how many steps that are not clearly needed get a sentence each.
const mostNamed = 3

// needs returns a sentence for each step and setting, those that are needed first.
func (r *Report) needs() (sentences []string) {
	var spare, unclear []cause.Need
	for _, n := range r.Study.Needs {
		switch {
		case n.Needed:
			sentences = append(sentences, r.need(n))
		case n.Without.Hits > 0:
			spare = append(spare, n)
		default:
			unclear = append(unclear, n)
		}
	}
	if len(spare)+len(unclear) > mostNamed {
		return append(sentences, listed("It also fails without any one of %s.", spare), listed("It is too rare to tell whether it needs %s.", unclear))
	}
	for _, n := range unclear {
		if n.Without.Runs == 0 {
			sentences = append(sentences, fmt.Sprintf("The scenario does not apply without %s.", r.name(n)))
		} else {
			sentences = append(sentences, fmt.Sprintf("It may need %s, but the runs are too few to tell: %s.", r.name(n), r.rates(n)))
		}
	}
	for _, n := range spare {
		format := "It does not need %s: %s."
		if isHalved(n.Without, n.With) {
			format = "It may be likelier with %s: %s."
		}
		sentences = append(sentences, fmt.Sprintf(format, r.name(n), r.rates(n)))
	}
	return sentences
}

// isHalved reports whether a rate is at most half of another, even if the runs are too few to be sure.
func isHalved(low, high lab.Rate) bool {
	return high.Hits > 0 && low.AtMost(2, high)
}

// need returns the sentence about a step or setting that is clearly needed.
func (r *Report) need(n cause.Need) string {
	text := fmt.Sprintf("It needs %s: %s.", r.name(n), r.rates(n))
	if n.Without.Hits > 0 {
		text = fmt.Sprintf("It is much likelier with %s: %s.", r.name(n), r.rates(n))
	}
	switch {
	case n.Elsewhere.Runs == 0:
	case n.AtState:
		text += fmt.Sprintf(" The state matters: if the step acts up to 2s later, %s fail.", of(n.Elsewhere))
	case isHalved(n.Elsewhere, n.With):
		text += fmt.Sprintf(" The state may matter: if the step acts up to 2s later, %s fail.", of(n.Elsewhere))
	default:
		text += fmt.Sprintf(" The state matters little: if the step acts up to 2s later, %s fail.", of(n.Elsewhere))
	}
	return text
}

func (r *Report) rates(n cause.Need) string {
	if n.Near {
		return fmt.Sprintf("%s runs fail with it, and %s without", of(n.With), of(n.Without))
	}
	if len(n.Repeats) > 0 {
		return fmt.Sprintf("without any, %s runs fail", of(n.Without))
	}
	return fmt.Sprintf("without it, %s runs fail", of(n.Without))
}

// name returns a step as the diagram numbers it, or a setting.
func (r *Report) name(n cause.Need) string {
	if n.Step < 0 {
		return "the setting " + scenario.Choices{n.Setting}.String()
	}
	if len(n.Repeats) > 0 {
		return fmt.Sprintf("%s or its %s", r.Step(n.Step), plural.Of(len(n.Repeats), "repetition"))
	}
	return r.Step(n.Step)
}

// Step names a step by its number and its text.
func (r *Report) Step(i int) string {
	return fmt.Sprintf("step %d (%v)", i, r.Scenario.Steps[i])
}

// listed formats the steps and settings of some needs as one list, if there are any.
func listed(format string, needs []cause.Need) string {
	var steps, parts []string
	for _, n := range needs {
		if n.Step >= 0 {
			steps = append(steps, strconv.Itoa(n.Step))
		} else {
			parts = append(parts, "the setting "+n.Setting.Name)
		}
	}
	if len(steps) == 1 {
		parts = slices.Insert(parts, 0, "step "+steps[0])
	} else if len(steps) > 1 {
		parts = slices.Insert(parts, 0, "the steps "+strings.Join(steps, ", "))
	}
	if len(parts) == 0 {
		return ""
	}
	return fmt.Sprintf(format, strings.Join(parts, " and "))
}

// nearness returns the sentence that explains how rates were measured for a rare failure.
func (r *Report) nearness() string {
	if !slices.ContainsFunc(r.Study.Needs, func(n cause.Need) bool { return n.Near }) {
		return ""
	}
	return "The runs with and without a step keep the failing seed until then."
}

// length returns the sentence about a scenario that has not been shrunk.
func (r *Report) length() string {
	const shrunk = 6
	switch n := len(edit.Acting(r.Scenario)); {
	case r.Study.Skipped > 0:
		return fmt.Sprintf("Of its %[2]d steps that act, only the %[1]d around the largest rise of its chances were removed in turn; ijongo minimize finds a shorter scenario.", n-r.Study.Skipped, n)
	case n > shrunk:
		return fmt.Sprintf("It has %d steps that act; ijongo minimize finds a shorter scenario.", n)
	}
	return ""
}

// difference returns the sentences on the runs that were compared.
func (r *Report) difference() []string {
	i := slices.IndexFunc(r.Shared, func(s trait.Shared) bool { return s.Likeliest })
	switch {
	case r.Failing == 0:
		return []string{"Its code cannot be compared: no run fails while its visits are recorded."}
	case r.Passing == 0:
		return []string{"No variation passes, so there is no run to compare it with."}
	case i < 0:
		return []string{fmt.Sprintf("No code, state or log line tells %s from %s near it.", plural.Of(r.Failing, "failing run"), plural.Of(r.Passing, "passing run"))}
	}
	sentences := []string{"The main suspect: " + describe(r.Shared[i])}
	if !r.Shared[i].Significant() {
		sentences = append(sentences, "With so few runs that may be chance.")
	}
	if s := r.Shared[i]; s.Common() {
		sentences = append(sentences, "As passing runs have that too, it is at most part of the cause, and may be correct code that the failure only passes through.")
	}
	if j := slices.IndexFunc(r.Shared, func(s trait.Shared) bool { return s.Kind == trait.Stack }); j >= 0 && j != i && r.Shared[j].Significant() {
		sentences = append(sentences, "Where the process ends matters too: "+describe(r.Shared[j]))
	}
	return sentences
}

// describe returns a trait as the end of a sentence.
func describe(s trait.Shared) string {
	text := fmt.Sprintf("on %s at %.6f", s.Machine, s.At.Seconds())
	if s.Phase != trait.Always {
		text += ", " + string(s.Phase)
	}
	place := fmt.Sprintf("%s (%s)", s.Func, s.Pos)
	switch what := quote.Cut(s.Text, widest); {
	case s.Kind == trait.Loss:
		text += ", " + what
	case s.Func == "":
		text += ", it " + what
	case s.Kind == trait.Stack:
		text += ", the " + s.Ending + " interrupts " + place
		for _, f := range s.Callers[:s.Within] {
			text += ", from " + f.Func
		}
	default:
		text += ", " + place + " " + what
	}
	return fmt.Sprintf("%s (in %d of %d failing and %d of %d passing runs).", text, s.Failing, s.OfFailing, s.Passing, s.OfPassing)
}
