package browsertest

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

var variable = regexp.MustCompile(`--([\w-]+): light-dark\((#\w+), (#\w+)\);`)

// CheckContrast fails the test unless each pair of variables of a style sheet, written
// "FOREGROUND BACKGROUND", has the least contrast in both themes. WCAG 2 asks 4.5 of text
// and 3 of graphics for AA.
func CheckContrast(t *testing.T, css string, least float64, pairs ...string) {
	t.Helper()
	colours := make(map[string][2]string)
	for _, m := range variable.FindAllStringSubmatch(css, -1) {
		colours[m[1]] = [2]string{m[2], m[3]}
	}
	for _, pair := range pairs {
		text, ground, _ := strings.Cut(pair, " ")
		for theme, name := range []string{"light", "dark"} {
			if c := contrast(t, colours[text][theme], colours[ground][theme]); c < least {
				t.Errorf("%s on %s has contrast %.2f in the %s theme", text, ground, c, name)
			}
		}
	}
}

func contrast(t *testing.T, a, b string) float64 {
	x, y := luminance(t, a), luminance(t, b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

func luminance(t *testing.T, colour string) (sum float64) {
	hex := strings.TrimPrefix(colour, "#")
	if len(hex) == 3 {
		hex = string([]byte{hex[0], hex[0], hex[1], hex[1], hex[2], hex[2]})
	}
	for k, weight := range []float64{0.2126, 0.7152, 0.0722} {
		n, err := strconv.ParseUint(hex[2*k:2*k+2], 16, 8)
		if err != nil {
			t.Fatalf("colour %q: %v", colour, err)
		}
		c := float64(n) / 255
		if c <= 0.04045 {
			sum += weight * c / 12.92
		} else {
			sum += weight * math.Pow((c+0.055)/1.055, 2.4)
		}
	}
	return sum
}
