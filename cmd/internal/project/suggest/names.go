package suggest

import (
	"fmt"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// named matches a directive that has a name of its own: its verb, that name, and the rest.
var named = regexp.MustCompile(`^(cover|max|set|group) (\S+)(.*)$`)

// name returns the name that s declares, or "" for a watch that is named after its type and field.
func (s *Suggestion) name() string {
	if m := named.FindStringSubmatch(s.Directives[0]); m != nil {
		return m[2]
	}
	return ""
}

func (s *Suggestion) rename(name string) {
	m := named.FindStringSubmatch(s.Directives[0])
	if m[1] == "max" && m[3] == "" { // the name was the expression
		m[3] = " = " + m[2]
	}
	s.Directives = slices.Concat([]string{m[1] + " " + name + m[3]}, s.Directives[1:])
	for i := range s.also {
		s.also[i].rename(name)
	}
}

// owner matches the type in the place of a suggestion.
var owner = regexp.MustCompile(`(?:^watch |^at |` + "` in " + `)[(*]*([\pL\pN_]+)\)?\.`)

// qualified returns other names for s, the shortest first: with its package, with its type, and with more
// and more of its import path.
func (s *Suggestion) qualified() (names []string) {
	name := s.name()
	for _, element := range slices.Backward(strings.Split(s.Package, "/")) {
		if prefix := strings.ReplaceAll(words(element), " ", ""); token.IsIdentifier(prefix+"_") && !majorVersion.MatchString(element) {
			name = prefix + capital(name)
			names = append(names, name)
		}
	}
	if m := owner.FindStringSubmatch(s.Place); m != nil {
		names = slices.Insert(names, min(1, len(names)), m[1]+capital(s.name()))
	}
	return names
}

var majorVersion = regexp.MustCompile(`^v\d+$`)

// distinguish renames the suggestions that share a name, such as Restore to walRestore and snapRestore.
// Scenarios and reports know a state only by its name.
func distinguish(list []Suggestion) {
	uses, claims := map[string]int{}, map[string]int{}
	for _, s := range list {
		if s.name() != "" {
			uses[s.name()]++
			for _, name := range slices.Compact(s.qualified()) {
				claims[name]++
			}
		}
	}
	for i := range list {
		s := &list[i]
		if uses[s.name()] < 2 {
			continue
		}
		taken := func(name string) bool { return uses[name] > 0 || claims[name] > 1 }
		names := slices.DeleteFunc(s.qualified(), taken)
		for n := 1; len(names) == 0; n++ {
			names = slices.DeleteFunc([]string{fmt.Sprint(s.name(), n)}, taken)
		}
		uses[names[0]]++
		s.rename(names[0])
	}
}

// withoutNamesakes keeps only the first of the watches that are named alike, after types of several packages.
// The others move to the writes of their fields if they can, where a directive may have any name.
func withoutNamesakes(ranked []Suggestion) (list []Suggestion) {
	seen := map[string]bool{}
	for _, s := range ranked {
		switch {
		case s.name() != "":
			list = append(list, s)
		case !seen[s.Place]:
			seen[s.Place], list = true, append(list, s)
		case s.unwatched != nil:
			if names := s.unwatched.qualified(); len(names) > 0 {
				s.unwatched.rename(names[0])
			}
			list = append(list, *s.unwatched)
		}
	}
	return list
}
