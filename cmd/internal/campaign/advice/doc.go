// Package advice makes the report of "ijongo fuzz -why": what each annotation has found, at what cost, and whether to
// keep, coarsen or delete it. The workers count the yields, and [Of] judges their sum.
package advice
