package ijon

// MaxFunctions bounds the functions whose entries stand in for annotations.
const MaxFunctions = 1 << 14

// FuncPrefix begins the name of a [Visit] that is the entry of a function. The function follows
// as a stack trace has it.
const FuncPrefix = "func "

// Functions returns the names under which an [Observer] hears of the functions that stand in for
// annotations. The caller must not modify them.
func Functions() []string { return injected.Functions }

// Entries are about those functions, by index. The processes of a run share them.
type Entries struct {
	Counts [MaxFunctions]uint8 // up to 255
	Heard  [MaxFunctions]bool  // the observer hears of it
}

// entries is nil outside of a simulator.
var entries *Entries

// Enter reports the entry of a function.
func Enter(function int) {
	if entries != nil {
		enter(function)
	}
}

func enter(function int) {
	if n := &entries.Counts[function]; *n < 255 {
		*n++
	}
	if observer.Visit == nil {
		return
	}
	reserveStack(function)
	if entries.Heard[function] {
		observer.Visit(Visit{Name: injected.Functions[function]})
	}
}

// reserveStack grows the stack as much as an observer may, by the size of its frame. So a run has
// the same addresses whichever functions are heard, and its scenario need not list them.
//
//go:noinline
func reserveStack(never int) byte {
	if never >= 0 {
		return 0
	}
	var frame [4096]byte
	frame[-never] = 1
	return frame[-never/2]
}
