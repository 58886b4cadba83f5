// Package plural writes numbers of things: 1 edge, 2 edges, 3 branches, 4 entries.
package plural

import (
	"fmt"
	"strings"
)

// Of returns a number and what there is so many of, which is given as one.
func Of[N int | int64 | uint64](n N, one string) string {
	if n == 1 {
		return "1 " + one
	}
	if stem, ok := strings.CutSuffix(one, "ry"); ok {
		return fmt.Sprintf("%d %sries", n, stem)
	}
	if strings.HasSuffix(one, "ch") || strings.HasSuffix(one, "sh") {
		return fmt.Sprintf("%d %ses", n, one)
	}
	return fmt.Sprintf("%d %ss", n, one)
}

// Some returns the first items of a list, and then how many more there are: a, b, and 3 more.
func Some(list []string, most int) []string {
	if len(list) <= most {
		return list
	}
	return append(list[:most:most], fmt.Sprintf("and %d more", len(list)-most))
}
