//go:build go1.27

// Package ordered has the operations on lists that package slices lacks. None depends on the random order of a map, so
// equal input gives equal reports.
package ordered

import (
	"cmp"
	"slices"
)

// Groups returns the values that have the same key, in their order. The groups are in the order
// of their first values. None is empty.
func Groups[V any, K comparable](values []V, key func(V) K) (groups [][]V) {
	index := make(map[K]int)
	for _, v := range values {
		k := key(v)
		n, ok := index[k]
		if !ok {
			n = len(groups)
			index[k], groups = n, append(groups, nil)
		}
		groups[n] = append(groups[n], v)
	}
	return groups
}

// Add appends a value to a list that does not have it yet. It is for short lists.
func Add[V comparable](list []V, v V) []V {
	if slices.Contains(list, v) {
		return list
	}
	return append(list, v)
}

// InTurns returns the first value of each list, then the second of each, and so on. If there is time only for
// the beginning of the result, one list does not use it up.
func InTurns[V any](lists ...[]V) (all []V) {
	for i := 0; slices.ContainsFunc(lists, func(list []V) bool { return i < len(list) }); i++ {
		for _, list := range lists {
			if i < len(list) {
				all = append(all, list[i])
			}
		}
	}
	return all
}

// Filter returns the values that keep selects, in a new list.
func Filter[V any](values []V, keep func(V) bool) (kept []V) {
	for _, v := range values {
		if keep(v) {
			kept = append(kept, v)
		}
	}
	return kept
}

// Map returns the result of f for each value.
func Map[V, R any](values []V, f func(V) R) (results []R) {
	for _, v := range values {
		results = append(results, f(v))
	}
	return results
}

// Find returns the first value that matches, or else the zero value.
func Find[V any](values []V, matches func(V) bool) (none V) {
	if i := slices.IndexFunc(values, matches); i >= 0 {
		return values[i]
	}
	return none
}

// Count returns the number of values that match.
func Count[V any](values []V, matches func(V) bool) (n int) {
	for _, v := range values {
		if matches(v) {
			n++
		}
	}
	return n
}

// Head returns the first n values, or all if there are fewer. It does not copy them.
func Head[S ~[]V, V any](values S, n int) S { return values[:min(len(values), n)] }

// Distinct returns each of the values once, in a new, sorted list.
func Distinct[V cmp.Ordered](values []V) []V {
	return slices.Compact(slices.Sorted(slices.Values(values)))
}

// By returns a function that compares two values by their keys, as [slices.SortFunc] takes one.
func By[V any, K cmp.Ordered](key func(V) K) func(a, b V) int {
	return func(a, b V) int { return cmp.Compare(key(a), key(b)) }
}
