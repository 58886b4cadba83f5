//go:build go1.27

package scenario

// A dialect is what the parser has to know of a version of the language.
type dialect struct {
	verbs     []Verb
	begins    []string // the words with which a step can begin
	mostSteps int
	readStep  func(*parser, *Step)

	// foreign is the error for a word of the other version. Its arguments are the word, and what to write instead.
	foreign string
}

// dialectOf returns the dialect of a version.
func dialectOf(version int) dialect {
	if version == NodesVersion {
		return dialect{
			nodeVerbs, append([]string{"at", "after", "when"}, wordsOf(nodeVerbs)...), MaxNodeSteps, (*parser).nodeStep,
			"%s is only for clusters of servers, and version 2 is for nodes (%s)",
		}
	}
	return dialect{
		clusterVerbs(), []string{"at", "after", "when", "from"}, MaxSteps, (*parser).clusterStep,
		"%s is only for nodes (%s; the scenario of a harness of nodes begins with " + magic + " 2)",
	}
}
