//go:build go1.27

package scenario

import "fmt"

// An Engine says for which kind of harness a scenario is. Each has its own verbs and settings.
type Engine int

// The engines.
const (
	ForCluster Engine = iota
	ForNodes
)

// String returns the words for an engine in the first line of a scenario.
func (e Engine) String() string {
	return [...]string{ForCluster: "for a cluster", ForNodes: "for nodes"}[e]
}

// FirstLine returns the line with which a scenario for the engine begins.
func (e Engine) FirstLine() string { return fmt.Sprintf("%s %d %v", magic, Version, e) }

// impliedEngines has the engines of the versions whose first line names none. They differ from today's in nothing else.
var impliedEngines = map[uint64]Engine{1: ForCluster, 2: ForNodes}

// A dialect is what the parser has to know of the language of an engine.
type dialect struct {
	verbs     []Verb
	begins    []string // the words with which a step can begin
	mostSteps int
	readStep  func(*parser, *Step)

	// foreign is the error for a word of the other engine. Its arguments are the word, and what to write instead.
	foreign string
}

func dialectOf(e Engine) dialect {
	if e == ForNodes {
		return dialect{
			nodeVerbs, append([]string{"at", "after", "when"}, wordsOf(nodeVerbs)...), MaxNodeSteps, (*parser).nodeStep,
			"%s is only for clusters of servers, and this scenario is for nodes (%s)",
		}
	}
	return dialect{
		clusterVerbs(), []string{"at", "after", "when", "from"}, MaxSteps, (*parser).clusterStep,
		"%s is only for nodes (%s; the scenario of a harness of nodes begins with " + ForNodes.FirstLine() + ")",
	}
}
