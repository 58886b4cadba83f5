//go:build go1.27

package draw

// A harness of nodes ends an endless loop from within, since Go cannot stop a goroutine from outside. So the loops of
// the code under test count their iterations.

// IterationsLeft is how many iterations may begin before the next call of [Iterated]. Goroutines share it without a
// lock, because a lost update only moves that call.
var IterationsLeft int

// OnIterations, if set, is called by [Iterated], and returns the next value of [IterationsLeft]. It need not return.
var OnIterations func() int

// Iterated is called by the loop that has used up [IterationsLeft].
//
//go:norace
func Iterated() {
	const unwatched = 1 << 10
	IterationsLeft = unwatched
	if f := OnIterations; f != nil {
		IterationsLeft = f()
	}
}

// Repeats counts the iterations in the files of a harness.
var Repeats uint64

// OnAccess, if set, is called before the code under test may affect other goroutines without a lock or a channel.
var OnAccess func()
