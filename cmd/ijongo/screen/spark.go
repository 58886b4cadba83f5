package screen

import (
	"slices"
	"strings"
)

var levels = []rune("▁▂▃▄▅▆▇█")

// spark draws how fast a count has grown in each of width columns, the latest on the right. The count itself
// would look like a full progress bar once it stops growing. Only a column without growth has the lowest level.
func spark(values []float64, width int) string {
	if width <= 0 || len(values) == 0 {
		return ""
	}
	width = min(width, len(values))
	gains := make([]float64, width)
	from := 0
	for k := range gains {
		to := (k+1)*len(values)/width - 1
		gains[k] = (values[to] - values[from]) / float64(max(to-from, 1))
		from = to
	}
	most := slices.Max(gains)
	var b strings.Builder
	for _, gain := range gains {
		level := 0
		if gain > 0 {
			level = 1 + int(gain/most*float64(len(levels)-2))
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
