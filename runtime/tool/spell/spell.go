//go:build go1.27

// Package spell finds the name that a misspelled word was meant to be, for the errors of
// annotations and scenarios.
package spell

import "strings"

// Nearest returns the candidate that word was probably meant to be, or "". Case does
// not count. Short words must be closer: every three-letter word is two edits from
// max and min.
func Nearest(word string, candidates []string) string {
	word = strings.ToLower(word)
	limit := 2
	if len(word) <= 4 {
		limit = 1
	}
	best, bestDist := "", limit+1
	for _, c := range candidates {
		if d := editDistance(word, strings.ToLower(c), limit); d < bestDist {
			best, bestDist = c, d
		}
	}
	return best
}

// Hint returns "did you mean NAME? " for the nearest candidate, or "" if none is near.
func Hint(word string, candidates []string) string {
	if meant := Nearest(word, candidates); meant != "" {
		return "did you mean " + meant + "? "
	}
	return ""
}

// editDistance counts insertions, deletions, substitutions and swaps of
// neighbours between two words; anything above limit is limit+1.
func editDistance(a, b string, limit int) int {
	if d := len(a) - len(b); d > limit || -d > limit {
		return limit + 1
	}
	prev2, prev, cur := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range prev {
		prev[j] = j
	}
	for i := 1; i <= len(a); i++ {
		cur[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			cur[j] = min(prev[j]+1, cur[j-1]+1, prev[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				cur[j] = min(cur[j], prev2[j-2]+1)
			}
		}
		prev2, prev, cur = prev, cur, prev2
	}
	return prev[len(b)]
}
