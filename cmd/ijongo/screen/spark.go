package screen

import (
	"slices"
	"strings"
)

var levels = []rune("▁▂▃▄▅▆▇█")

// spark draws values from 0 to the largest in width columns, the latest on the right. If
// there are more values than columns, each column shows the last of its values.
func spark(values []float64, width int) string {
	if width <= 0 || len(values) == 0 {
		return ""
	}
	width = min(width, len(values))
	most := slices.Max(values)
	var b strings.Builder
	for k := range width {
		v := values[(k+1)*len(values)/width-1]
		level := 0
		if most > 0 {
			level = min(int(v/most*float64(len(levels))), len(levels)-1)
		}
		b.WriteRune(levels[level])
	}
	return b.String()
}

// bar draws a part of a whole in width columns. It is full only if nothing is missing.
func bar(part, whole, width int) string {
	n := max(0, min(part, whole)) * width / max(whole, 1)
	return strings.Repeat("█", n) + strings.Repeat("░", width-n)
}
