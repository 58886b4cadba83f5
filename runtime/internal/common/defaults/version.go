package defaults

import "strings"

// isAfter reports whether a required version is later than a release, in the order of the go command.
// A version that names no release is later than all of them.
func isAfter(required, release string) bool {
	switch required {
	case "", "v0.0.0", "v0.0.0-00010101000000-000000000000": // go mod tidy writes the last one for a replaced module
		return true
	}
	a, b := parse(required), parse(release)
	for i := range a.numbers {
		if a.numbers[i] != b.numbers[i] {
			return a.numbers[i] > b.numbers[i]
		}
	}
	if a.suffix == "" || b.suffix == "" { // v0.1.0 is later than v0.1.0-rc.1
		return b.suffix != ""
	}
	return a.suffix > b.suffix // a release with a suffix is a pseudo-version, which begins with its time
}

// A version is vMAJOR.MINOR.PATCH-SUFFIX.
type version struct {
	numbers [3]int
	suffix  string
}

// parse reads a version in the canonical form, which the go command has checked.
func parse(text string) (v version) {
	if i := strings.IndexByte(text, '-'); i >= 0 {
		text, v.suffix = text[:i], text[i+1:]
	}
	n := 0
	for _, c := range text {
		if c == '.' && n+1 < len(v.numbers) {
			n++
		} else if '0' <= c && c <= '9' {
			v.numbers[n] = 10*v.numbers[n] + int(c-'0')
		}
	}
	return v
}
