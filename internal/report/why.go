package report

import (
	"fmt"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/report/doc"
)

// Why says which annotations helped, and what to do about the others.
func Why(why *campaign.Why) string {
	return doc.Text(func(d *doc.Document) {
		d.Row("ANNOTATION\tADMITTED\tLED TO\tFAILURES\tCOST\tVISITS\tADVICE")
		for _, y := range why.Yields {
			d.Row("%s\t%d\t%d\t%d\t%.1f %%\t%s\t%s: %s",
				y.Title(), y.Admitted+y.Known, y.Led, y.Failures, 100*y.Share, visits(y.PerRun), y.Advice, y.Reason)
		}
	})
}

// visits formats the number of visits in a run. Those of max and the like are not counted.
func visits(n float64) string {
	switch {
	case n == 0:
		return "-"
	case n < 10:
		return fmt.Sprintf("%.1f", n)
	}
	return fmt.Sprintf("%.0f", n)
}
