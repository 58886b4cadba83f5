package wire

// A Cross is a table of situations that the search of a cluster tries to reach, though nobody has
// written it: for example each operation with each value of its arguments.
type Cross struct {
	Name   string    // an identifier, such as "arguments"
	Points [2]string // what its rows and its columns are, such as "operation" and "argument"
	Rows   []CrossRow
}

// A CrossRow has the bins of one value of the first point. Rows need not have the same columns, and
// both grow while the search learns which bins there are.
type CrossRow struct {
	Name string
	Bins []CrossBin
}

// A CrossBin is one situation. It is a hole while it has no hits.
type CrossBin struct {
	Column  string
	Hits    uint64 // tries that have had an effect: for a call, it has succeeded
	Tries   uint64
	GivenUp bool // it is a hole after so many tries that the search no longer aims for it
}
