package suggest

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Sidecar returns suggestions as the text of a sidecar. Those that are dropped only observe.
// They keep their places, so that the program which was tried is not compiled again.
func Sidecar(list []Suggestion) string {
	lines, _ := layout(list)
	return strings.Join(lines, "\n") + "\n"
}

// layout returns the lines of the sidecar, and the number of each suggestion's first one.
func layout(list []Suggestion) (lines []string, first []int) {
	lines, first = []string{"ijon 1"}, make([]int, len(list))
	var modules, packages []string
	for _, s := range list {
		if s.Module != "" && !slices.Contains(modules, s.Module) {
			modules, lines = append(modules, s.Module), append(lines, "module "+s.Module)
		}
		packages = ordered.Add(packages, s.Package)
	}
	for _, p := range packages {
		lines = append(lines, "", "package "+p)
		for i, s := range list {
			if s.Package != p {
				continue
			}
			comment := s.Reason
			if s.Dropped != "" {
				comment = "only counted, because " + s.Dropped + `: remove "; observe" to let it guide the search`
			}
			lines = append(lines, "", "# "+comment)
			first[i], lines = len(lines)+1, append(lines, s.lines()...)
		}
	}
	return lines, first
}

// lines are those of a sidecar.
func (s *Suggestion) lines() (lines []string) {
	for _, d := range s.Directives {
		lines = append(lines, s.Place+" : "+d)
	}
	if s.Dropped != "" {
		lines[0] += " ; observe" // the members of a group inherit it
	}
	for _, other := range s.also {
		if other.Dropped = s.Dropped; !slices.Contains(lines, other.lines()[0]) { // a line matches equal statements
			lines = append(lines, other.lines()...)
		}
	}
	return lines
}
