package main

import (
	"fmt"
	"slices"
	"strings"
)

// inTurn measures each subject once a round, so that the load of the machine affects all alike.
// It returns the results by subject and round.
func inTurn[S, R any](rounds int, subjects []S, measure func(s S, round int) (R, error)) ([][]R, error) {
	results := make([][]R, len(subjects))
	for round := range rounds {
		for i, s := range subjects {
			r, err := measure(s, round)
			if err != nil {
				return nil, err
			}
			results[i] = append(results[i], r)
		}
	}
	return results, nil
}

// column returns one number of each result.
func column[R any](results []R, number func(R) float64) (list []float64) {
	for _, r := range results {
		list = append(list, number(r))
	}
	return list
}

func median(x []float64) float64 {
	x = slices.Sorted(slices.Values(x))
	if n := len(x); n%2 == 0 {
		return (x[n/2-1] + x[n/2]) / 2
	}
	return x[len(x)/2]
}

func ratios(x, of []float64) (list []float64) {
	for i := range x {
		list = append(list, x[i]/of[i])
	}
	return list
}

func spread(x []float64, format string) string {
	return fmt.Sprintf(strings.ReplaceAll("F [F, F]", "F", format), median(x), slices.Min(x), slices.Max(x))
}
