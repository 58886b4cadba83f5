// Package stat has the statistics of the benchmark: costs until a find, ratios of
// them, and how certain the ratios are.
//
// A search without a find only says that the find costs more than its budget. Such
// a [Cost] is censored. [Median] is the estimator of Kaplan and Meier, which may
// itself be a lower bound. [MeanOf] is the cost of all searches divided by the number
// of finds: the maximum-likelihood estimate if finds come at a constant rate, as
// they do in random search. If there are none, half a find is assumed; the true
// mean may be a little lower, or much higher. Ratios are ratios of such means. They
// are reliable if the budget is a few times the mean.
//
// [Bootstrap] repeats an estimate for searches drawn with replacement. The middle
// 95 % of the results are its interval. It cannot know what too few searches have
// not shown.
package stat
