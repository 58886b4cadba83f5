//go:build go1.27

package afl

// target names the fuzz function that runs where neither the arguments nor
// the environment say so. The linker sets it (-ldflags=-X).
var target string

// The tool looks for these words in the file, each followed by a zero:
// there is a map to share, runs share a process, and test cases may come in
// shared memory.
var signatures = [...]string{"__AFL_SHM_ID\x00", "##SIG_AFL_PERSISTENT##\x00", "##SIG_AFL_DEFER_FORKSRV##\x00"}

// A Program is what the protocol needs to know of the program.
type Program struct {
	Cov      []byte   // memory of the edge counters
	First    int      // index in Cov of counter 0: a page at least
	Counters int      // how many there are; there is a page at least after them
	Words    []string // what an input may have to contain
	Plain    bool     // there are only edges to report
}

// Start checks whether an AFL++ tool started the program. If so, it does not return:
// it serves the tool and starts the program again to execute inputs. See [Current].
func Start(p Program) { start(p) }

// Current returns the child if this process executes inputs for a tool, and nil
// otherwise.
func Current() *Child { return current }

var current *Child
