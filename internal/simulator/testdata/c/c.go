// Package c calls C. Its tests pass on Linux, and in the simulator.
package c

/*
#include <stdlib.h>
long long now(void);
int files(char *name), sleeps(int ms), echo(int port), exclude(int depth), threads(void), names(void), introspects(void);
int unprotects(void), jumps(void), overflows(void), raises(void), early(void);
void handleFaults(void), restoreFaults(void), faultTwice(void);
long swapOwn(long value);
void panics(void), chance(void), crash(void);
*/
import "C"

import "time"

func now() time.Time         { return time.Unix(0, int64(C.now())) }
func files(name string) int  { return int(C.files(C.CString(name))) }
func sleeps(ms int) int      { return int(C.sleeps(C.int(ms))) }
func echo(port int) int      { return int(C.echo(C.int(port))) }
func exclude() int           { return int(C.exclude(0)) }
func threads() int           { return int(C.threads()) }
func names() int             { return int(C.names()) }
func introspects() int       { return int(C.introspects()) }
func unprotects() int        { return int(C.unprotects()) }
func jumps() int             { return int(C.jumps()) }
func overflows() int         { return int(C.overflows()) }
func raises() int            { return int(C.raises()) }
func early() int             { return int(C.early()) }
func handleFaults()          { C.handleFaults() }
func restoreFaults()         { C.restoreFaults() }
func swapOwn(value int) int  { return int(C.swapOwn(C.long(value))) }
func panics()                { C.panics() }
func chance()                { C.chance() }
func system(line string) int { return int(C.system(C.CString(line))) }

var ends = map[string]func(){
	"abort": func() { C.abort() },
	"exit":  func() { C.exit(7) },
	"crash": func() { C.crash() },
	"chain": func() { C.handleFaults(); C.crash() },
	"twice": func() { C.faultTwice() },
}

//export again
func again(depth C.int) C.int {
	deep(200) // moves the stack
	return C.exclude(depth)
}

func deep(n int) byte {
	var frame [1000]byte
	if n > 0 {
		frame[n] = deep(n - 1)
	}
	return frame[n/2]
}

var workers = make(chan int, 4)

//export worked
func worked(number C.long) { workers <- int(number) }

//export fail
func fail() { panic("through C") }
