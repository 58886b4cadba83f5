package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// stages returns those of a suspicion, and explains the first that no run has passed.
func (s *Search) stages(q *funnel.Question, counts *wire.Funnel) (list []Stage) {
	places := s.Description.Places[q.Suspicion.Key]
	for i, counted := range s.Item(q.Items[0]).Stages() {
		stage := Stage{Stage: counted, Runs: runsFrom(counts, funnel.Passing(i+1))}
		if places[i] >= 0 {
			stage.Pos = s.Description.Annotations[places[i]].Pos
		}
		if isFirstEmpty := stage.Runs == 0 && (i == 0 || list[i-1].Runs > 0); isFirstEmpty {
			s.explain(&stage, i, places[i])
		}
		list = append(list, stage)
	}
	return list
}

// missed returns the annotations of a goal that no run has reached. A covergroup is one of them if none of its bins is hit.
func (s *Search) missed(q *funnel.Question, isReached bool) (list []Stage) {
	unit := func(k int) [2]string {
		item := &s.Description.Items[k]
		if item.Group == "" {
			return [2]string{item.Kind, item.Key}
		}
		return [2]string{item.Package, item.Group}
	}
	for _, indexes := range ordered.Groups(q.Items, unit) {
		if slices.ContainsFunc(indexes, func(k int) bool { return s.Item(k).Stages()[0].Passed > 0 }) {
			continue
		}
		item := s.Item(indexes[0])
		if item.Group != "" {
			list = append(list, s.explainGroup(item))
			continue
		}
		stage := Stage{Stage: item.Stages()[0], Pos: item.Pos}
		stage.Text = item.Kind + " " + item.Name
		s.explain(&stage, 0, s.annotationOf(item))
		list = append(list, stage)
	}
	for _, id := range q.Visits {
		if a := &s.Description.Annotations[id]; !isReached {
			stage := Stage{Text: string(a.Verb) + " " + a.Name, Pos: a.Pos}
			s.explain(&stage, 0, id)
			list = append(list, stage)
		}
	}
	return list
}

// annotationOf returns the annotation of a property. Each property has one.
func (s *Search) annotationOf(item *cover.Item) probe.ID {
	return probe.ID(slices.IndexFunc(s.Description.Annotations, func(a probe.Annotation) bool {
		return a.Key == item.Key && string(a.Verb) == item.Kind
	}))
}

// explain says why no run has passed the stage with an index.
func (s *Search) explain(stage *Stage, index int, place probe.ID) {
	switch {
	case stage.NeverTrue() != "" && place < 0:
		explainCondition(stage, "it came", index)
	case stage.NeverTrue() != "":
		explainCondition(stage, cover.LineRan, index)
	case place < 0:
		stage.Cause, stage.Remedy = s.explainEvent(place, index)
	default:
		s.explainLine(stage, index, place)
	}
	if stage.Why == "" {
		stage.Why = stage.Cause
	}
	if endings := stage.Endings(); endings != "" {
		stage.Why += "; " + endings
		if stage.Came == 0 {
			stage.Cause += "; " + endings
		}
	}
}

// explainCondition is explain for a stage with a condition that was never true.
func explainCondition(stage *Stage, subject string, index int) {
	stage.Why, stage.Cause = stage.Account(subject, index), stage.NeverTrue()+" was never true"
	stage.Remedy = "add an operation or a setting that makes the condition true, or correct it"
}

// neverRan is the cause for a place of which nothing more is known.
const neverRan = "its line never ran"

// reorder is the remedy for a place that comes, but never at the right time.
const reorder = "check the order of the stages, or add one that leads from the previous stage to this"

// explainLine is explain for an annotation that never came while an attempt waited for it.
func (s *Search) explainLine(stage *Stage, index int, place probe.ID) {
	a := &s.Description.Annotations[place]
	var own cover.Stage // all its visits, if it has bins that count them
	k := slices.IndexFunc(s.Description.Items, func(i probe.Item) bool { return i.Key == a.Key && i.Kind == string(a.Verb) })
	if k >= 0 {
		own = s.Item(k).Stages()[0]
	}
	if own.Came > 0 && index > 0 {
		stage.Cause, stage.Remedy = fmt.Sprintf("%s %s, but never%s", cover.LineRan, plural.Of(own.Came, "time"), cover.After(index)), reorder
		if s.Account != nil && s.Account.Nodes != nil {
			stage.Remedy += "; a call by a check of the harness passes no stage"
		}
		return
	}
	if own.Came > 0 && stage.Came == 0 {
		stage.Cause, stage.Remedy = "its line ran only when the harness called it, as in a check", "name a place in the work of a node"
		return
	}
	stage.Branch = s.Code.Obstacle(s.Code.linesOf(place, a)...)
	stage.Remedy = "add an operation or a setting that leads there, or move the annotation"
	hidesMisses := strings.Contains(a.Expr, "; if ") && len(own.Conditions)+len(stage.Conditions) == 0
	countsAllVisits := k >= 0 && len(own.Conditions) >= len(a.Guard)
	switch {
	case stage.Branch != nil:
		stage.Cause = neverRan + ": " + stage.Branch.String()
	case index > 0 && !countsAllVisits:
		stage.Cause, stage.Remedy = neverRan+cover.After(index), reorder
	case hidesMisses:
		stage.Cause = neverRan + " with its clause if true"
	default:
		stage.Cause = neverRan
	}
}

// explainGroup says why no bin of the goal is hit in the covergroup of an item.
func (s *Search) explainGroup(member *cover.Item) Stage {
	// The first item of a group counts all its samples, and the parts of its clause if.
	first := s.Item(slices.IndexFunc(s.Description.Items, func(i probe.Item) bool { return i.Group == member.Group && i.Package == member.Package }))
	stage := Stage{Stage: first.Stages()[0], Pos: member.Pos}
	stage.Text, stage.Passed = "covergroup "+member.Group, 0
	switch {
	case stage.NeverTrue() != "":
		explainCondition(&stage, cover.LineRan, 0)
		return stage
	case stage.Came > 0:
		stage.Cause, stage.Remedy = "it was sampled, but never in a bin of the goal", "add an operation or a setting that leads to a bin, or correct the bins"
	default:
		stage.Cause, stage.Remedy = "it was never sampled", "add an operation or a setting that leads to its sample"
		if stage.Branch = s.Code.Obstacle(stage.Pos); stage.Branch != nil {
			stage.Cause += ": " + stage.Branch.String()
		}
	}
	stage.Why = stage.Cause
	return stage
}

// An eventSource says what brings about an event of the world.
type eventSource struct {
	fault    string                            // in words
	verbs    []string                          // of the faults, as the account has them
	constant func(engine.ScenarioWords) string // for c.Faults
}

var (
	crashes    = eventSource{"crash", []string{"kill", "powercut", "stop", "wipe", "corrupt", "upgrade"}, func(w engine.ScenarioWords) string { return w.Crash }}
	partitions = eventSource{"partition", []string{"partition", "block"}, func(w engine.ScenarioWords) string { return w.Partition }}

	eventSources = map[probe.ID]eventSource{
		probe.PlaceStart:     crashes,
		probe.PlaceCrash:     crashes,
		probe.PlacePowerCut:  {"power cut", []string{"powercut"}, func(w engine.ScenarioWords) string { return w.PowerCut }},
		probe.PlacePartition: partitions,
		probe.PlaceHeal:      partitions,
	}
)

// explainEvent is explain for an event of the world that never came while an attempt waited for it.
func (s *Search) explainEvent(place probe.ID, index int) (cause, remedy string) {
	never, e := "it never came"+cover.After(index), engines.Of(s.Description)
	source, isFault := eventSources[place]
	switch {
	case !e.HasScenarios():
		return never + ", because a plain fuzz function has no events of the world", "annotate the place where the harness does that, or use a harness of nodes"
	case s.Account == nil:
		return never, reorder
	case !isFault:
		return s.explainRequest(place, never)
	}
	var injected uint64
	var isAllowed bool
	for _, f := range s.Account.Faults {
		if slices.Contains(source.verbs, f.Name) {
			injected, isAllowed = injected+f.Injected, isAllowed || f.Allowed
		}
	}
	words := e.Scenarios().Words()
	switch {
	case injected > 0:
		remedy = words.FaultLimits + "search longer, or " + reorder
		return fmt.Sprintf("%s, although the search has injected %s", never, plural.Of(injected, source.fault)), remedy
	case isAllowed:
		return never + ", because the search has injected no " + source.fault, "search longer, and see the row faults of the summary"
	}
	return never + ", because the harness allows no " + source.fault, "add " + source.constant(words) + " to c.Faults"
}

// explainRequest is explainEvent for a request or an answer.
func (s *Search) explainRequest(place probe.ID, never string) (cause, remedy string) {
	if s.Account.Nodes == nil { // the workloads of a cluster have their own counts
		return never, "give the harness an operation or a workload that succeeds then; the summary lists them"
	}
	var called, answered uint64
	for _, r := range s.Account.Nodes.Requests {
		called, answered = called+r.Called, answered+r.Answered
	}
	switch {
	case called == 0:
		return never + ", because no operation was called", "declare one with c.Op"
	case place == probe.PlaceAnswer && answered == 0:
		return never + ", because no request was answered", "let the nodes call env.Answer"
	}
	return fmt.Sprintf("%s, although the search has made %s", never, plural.Of(called, "request")), "raise nodes.AtMost of the operation, or " + reorder
}
