package trial

// A Cost is what a worker has spent. Engines other than ours and AFL++ do not
// count events.
type Cost struct {
	Events float64 `json:",omitempty"`
	CPU    float64 // seconds
}

// What a campaign is measured by.
const (
	Bugs   = "bugs"   // a failure, which ends it
	States = "states" // the bins and extremes that it reaches
)

// A Campaign is one search and its result.
type Campaign struct {
	Measure string
	Subject string
	Arm     string
	Seed    uint64
	Budget  float64 // events
	Found   bool
	Key     string `json:",omitempty"` // of the failure
	Cost           // until the failure, or until the end
	Runs    uint64 `json:",omitempty"`
	Hits    []Hit  `json:",omitempty"` // first hits, of States
	Best    []Best `json:",omitempty"` // improvements of extremes, of States
	Values  int    `json:",omitempty"` // that set annotations have had, of States
	Note    string `json:",omitempty"` // what went wrong
}

// A Hit is the first hit of a bin.
type Hit struct {
	Bin string
	Cost
}

// A Best is a value of a max annotation that was higher than all before it.
type Best struct {
	Name  string
	Value float64
	Cost
}
