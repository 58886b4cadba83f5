package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/ordered"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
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
		stage := Stage{Stage: item.Stages()[0], Pos: item.Pos}
		if item.Group != "" {
			s.explainGroup(&stage, item.Group, indexes)
		} else {
			stage.Text = item.Kind + " " + item.Name
			s.explain(&stage, 0, s.annotationOf(item))
		}
		list = append(list, stage)
	}
	for _, id := range q.Visits {
		if a := &s.Description.Annotations[id]; !isReached {
			stage := Stage{Stage: cover.Stage{Text: string(a.Verb) + " " + a.Name}, Pos: a.Pos}
			s.explain(&stage, 0, id)
			list = append(list, stage)
		}
	}
	return list
}

// annotationOf returns the annotation of a property. Each property has one.
func (s *Search) annotationOf(item *cover.Item) ijon.ID {
	return ijon.ID(slices.IndexFunc(s.Description.Annotations, func(a ijon.Annotation) bool {
		return a.Key == item.Key && string(a.Verb) == item.Kind
	}))
}

// explain says why no run has passed the stage with an index.
func (s *Search) explain(stage *Stage, index int, place ijon.ID) {
	subject := cover.LineRan
	if place < 0 {
		subject = "it came"
	}
	switch condition := stage.NeverTrue(); {
	case condition != "":
		stage.Why, stage.Cause = stage.Account(subject, index), condition+" was never true"+cover.After(index)
		stage.Remedy = "add an operation or a setting that makes the condition true, or correct it"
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

// reorder is the remedy for a place that comes, but never at the right time.
const reorder = "check the order of the stages, or add one that leads from the previous stage to this"

// explainLine is explain for an annotation that never came while an attempt waited for it.
func (s *Search) explainLine(stage *Stage, index int, place ijon.ID) {
	a := &s.Description.Annotations[place]
	own := slices.IndexFunc(s.Description.Items, func(i ijon.Item) bool { return i.Key == a.Key && i.Kind == string(a.Verb) })
	if own >= 0 && index > 0 {
		if came := s.Item(own).Stages()[0].Came; came > 0 {
			stage.Cause, stage.Remedy = fmt.Sprintf("%s %s, but never%s", cover.LineRan, plural.Of(came, "time"), cover.After(index)), reorder
			return
		}
	}
	stage.Branch = s.Code.Obstacle(s.Code.linesOf(place, a)...)
	stage.Remedy = "add an operation or a setting that leads there, or move the annotation"
	hidesMisses := strings.Contains(a.Expr, "; if ") && (len(a.Guard) == 0 || own < 0 && !isStageOf(s.Questions, s.Description, place))
	switch {
	case stage.Branch != nil:
		stage.Cause = "its line never ran: " + stage.Branch.String()
	case own < 0 && index > 0: // nothing has counted its other visits
		stage.Cause, stage.Remedy = "its line never ran"+cover.After(index), reorder
	case hidesMisses:
		stage.Cause = "its line never ran with its clause if true"
	default:
		stage.Cause = "its line never ran"
	}
}

// isStageOf reports whether an annotation is a stage of one of the questions.
func isStageOf(questions []funnel.Question, d *wire.Description, place ijon.ID) bool {
	return slices.ContainsFunc(questions, func(q funnel.Question) bool {
		return q.Suspicion != nil && slices.Contains(d.Places[q.Suspicion.Key], place)
	})
}

// explainGroup says why no bin of some items of a covergroup is hit.
func (s *Search) explainGroup(stage *Stage, group string, indexes []int) {
	stage.Text = "covergroup " + group
	isHit := func(b cover.Bin) bool { return b.Hits > 0 }
	isSampled := false
	for k, item := range s.Description.Items {
		isMember := item.Group == group && item.Package == s.Description.Items[indexes[0]].Package
		isSampled = isSampled || isMember && slices.ContainsFunc(s.Item(k).Bins, isHit)
	}
	if isSampled {
		stage.Cause, stage.Remedy = "it was sampled, but never in a bin of the goal", "add an operation or a setting that leads to a bin, or correct the bins"
	} else {
		stage.Cause, stage.Remedy = "it was never sampled", "add an operation or a setting that leads to its sample"
		if stage.Branch = s.Code.Obstacle(stage.Pos); stage.Branch != nil {
			stage.Cause += ": " + stage.Branch.String()
		}
	}
	stage.Why = stage.Cause
}

// An eventSource says what brings about an event of the world.
type eventSource struct {
	fault          string   // in words
	verbs          []string // of the faults, as the account has them
	nodes, cluster string   // the constant for c.Faults
}

var (
	crashes    = eventSource{"crash", []string{"kill", "powercut", "stop", "wipe", "corrupt", "upgrade"}, "nodes.Crash", "cluster.Kill"}
	partitions = eventSource{"partition", []string{"partition", "block"}, "nodes.Partition", "cluster.Cut"}

	eventSources = map[ijon.ID]eventSource{
		ijon.PlaceStart:     crashes,
		ijon.PlaceCrash:     crashes,
		ijon.PlacePowerCut:  {"power cut", []string{"powercut"}, "nodes.Crash", "cluster.Power"},
		ijon.PlacePartition: partitions,
		ijon.PlaceHeal:      partitions,
	}
)

// explainEvent is explain for an event of the world that never came while an attempt waited for it.
func (s *Search) explainEvent(place ijon.ID, index int) (cause, remedy string) {
	never, d := "it never came"+cover.After(index), s.Description
	source, isFault := eventSources[place]
	switch {
	case !d.IsCluster() && !d.OfNodes:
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
	switch {
	case injected > 0:
		return fmt.Sprintf("%s, although the search has injected %s", never, plural.Of(injected, source.fault)), "search longer, or " + reorder
	case isAllowed:
		return never + ", because the search has injected no " + source.fault, "search longer, and see the row faults of the account"
	case d.IsCluster():
		return never + ", because the harness allows no " + source.fault, "add " + source.cluster + " to c.Faults"
	}
	return never + ", because the harness allows no " + source.fault, "add " + source.nodes + " to c.Faults"
}

// explainRequest is explainEvent for a request or an answer.
func (s *Search) explainRequest(place ijon.ID, never string) (cause, remedy string) {
	if s.Account.Nodes == nil { // the workloads of a cluster have their own counts
		return never, "give the harness an operation or a workload that succeeds then; the account lists them"
	}
	var called, answered uint64
	for _, r := range s.Account.Nodes.Requests {
		called, answered = called+r.Called, answered+r.Answered
	}
	switch {
	case called == 0:
		return never + ", because no operation was called", "declare one with c.Op"
	case place == ijon.PlaceAnswer && answered == 0:
		return never + ", because no request was answered", "let the nodes call env.Answer"
	}
	return fmt.Sprintf("%s, although the search has made %s", never, plural.Of(called, "request")), "raise nodes.AtMost of the operation, or " + reorder
}
