package flake

import "strings"

// A Parting is the place where two logs part.
type Parting struct {
	Before  []string // the last lines that are in both
	Failing []string // the next ones of the run that fails
	Passing []string // and of the one that passes
}

// part finds the first line that differs. It returns nil if there is none.
func part(failing, passing string) *Parting {
	const before, after = 2, 4
	a, b := strings.Split(strings.TrimSpace(failing), "\n"), strings.Split(strings.TrimSpace(passing), "\n")
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	if n == len(a) && n == len(b) {
		return nil
	}
	return &Parting{a[max(n-before, 0):n], a[n:min(n+after, len(a))], b[n:min(n+after, len(b))]}
}
