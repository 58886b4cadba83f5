package main

import (
	"fmt"
	"io"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
)

// firstCrossHoles is how many holes of an automatic cross the summary of ijongo cover lists.
const firstCrossHoles = 3

// printCrosses prints the automatic crosses below the summary of the profile that args name.
func printCrosses(w io.Writer, p *cover.Profile, args []string) error {
	if len(p.Crosses) == 0 {
		return nil
	}
	if len(p.Items)+len(p.Edges) > 0 {
		if _, err := fmt.Fprintln(w); err != nil {
			return err
		}
	}
	return table.Crosses(w, p, firstCrossHoles, selfCommand(append([]string{"cover", "gaps", "-all"}, args...)...))
}
