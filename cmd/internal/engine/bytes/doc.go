// Package bytes is the engine of a plain fuzz function, and of a schedule of package sim. Its inputs are bytes, and have no
// scenario, so their failures have no cause and no experiments.
//
// [Shrink] removes parts of an input, and varies its events to remove more (vary.go).
package bytes
