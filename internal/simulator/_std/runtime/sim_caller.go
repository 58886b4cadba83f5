package runtime

import (
	"internal/abi"
	"internal/goarch"
	simabi "internal/runtime"
	"unsafe"
)

// simCaller is from where the caller of the function with a frame pointer was called. To unwind
// the stack would cost more than most locks do. The stack must not move meanwhile.
//
//go:nosplit
func simCaller(fp uintptr) uintptr {
	return *(*uintptr)(unsafe.Pointer(*(*uintptr)(unsafe.Pointer(fp)) + goarch.PtrSize))
}

// simStackHash returns a hash of the innermost simabi.StackDepth return addresses, or 0 if it
// cannot tell. It follows frame pointers, which takes a hundredth of the time of Callers.
//
//go:linkname simStackHash
//go:nosplit
//go:noinline
func simStackHash() (hash uint64) {
	if getg().m.hasCgoOnStack() { // C may have no frame pointers
		return 0
	}
	for fp, n := getfp(), 0; fp != 0 && n < simabi.StackDepth; n++ {
		frame := (*[2]uintptr)(unsafe.Pointer(fp))
		hash = (hash ^ uint64(frame[1])) * 0x9e3779b97f4a7c15
		hash ^= hash >> 32
		fp = frame[0]
	}
	return hash | 1
}

// simGoroutine returns the number of the calling goroutine in the simulation.
//
//go:linkname simGoroutine
func simGoroutine() uint32 { return getg().sim }

// simSpared returns the faults that the current system call of the calling goroutine is spared.
//
//go:linkname simSpared
func simSpared() *simabi.Spare { return &getg().simWorker.spared }

// simDescribeCall fills in where a call lies in its function. It reads the machine code, and so
// needs neither source nor instrumentation. It runs on the system stack, so that the goroutine's
// stack grows alike whether or not the result is remembered.
//
//go:linkname simDescribeCall
func simDescribeCall(c *simabi.CallSite) { systemstack(func() { simLocateCall(c) }) }

func simLocateCall(c *simabi.CallSite) {
	f, callee := findfunc(c.PC-1), findfunc(c.Callee-1)
	if !f.valid() || !callee.valid() {
		return
	}
	u, at := newInlineUnwinder(callee, c.Callee-1)
	s := simCalls{callee: u.srcFunc(at).name()}
	s.u, s.in = newInlineUnwinder(f, c.PC-1)
	_, line := s.u.fileLine(s.in)
	c.Line = line - int(s.u.srcFunc(s.in).startLine)
	hash, table := simCallHash(f, c), &simCluster.shared.CallSites
	entry := &table[hash%uint64(len(table))]
	if *entry>>16 != hash>>16 {
		nth, of := s.rank(line)
		*entry = hash>>16<<16 | uint64(nth)<<8 | uint64(of)
	}
	c.Nth, c.Of = int(uint8(*entry>>8)), int(uint8(*entry))
}

// simCallHash identifies a call in f. It covers the code of f, because the machines of a cluster may be
// different programs with the same addresses.
func simCallHash(f funcInfo, c *simabi.CallSite) uint64 {
	hash := uint64(c.PC)<<32 ^ uint64(c.Callee)
	hash = simMix(&hash) ^ uint64(c.Line)<<32 ^ uint64(len(f.datap.pctab))
	end, _ := simTableBounds(f, f.pcsp)
	for pc := f.entry(); pc+8 <= end; pc += 8 {
		hash = simMix(&hash) ^ readUnaligned64(unsafe.Pointer(pc))
	}
	return simMix(&hash)
}

// rank returns the position of a line among those with a call, and their number. Both are 0 if it cannot tell.
func (s *simCalls) rank(line int) (nth, of int) {
	s.scan()
	known := false
	for _, l := range s.lines[:s.n] {
		if known = known || l == line; l <= line {
			nth++
		}
	}
	if known && s.n < len(s.lines) {
		return nth, s.n
	}
	return 0, 0
}

// simCalls collects the lines at which one function calls another by its name. Either may be inlined.
type simCalls struct {
	u      inlineUnwinder
	in     inlineFrame // of the caller
	callee string
	lines  [64]int
	n      int
}

func (s *simCalls) scan() {
	f := s.u.f
	end, _ := simTableBounds(f, f.pcsp)
	for pc := f.entry(); pc+simCallSize <= end; pc += goarch.PCQuantum {
		if to := simCallTarget(pc); to != 0 {
			if callee := findfunc(to); callee.valid() && callee.entry() == to && funcname(callee) == s.callee {
				s.add(pc)
			}
		}
	}
	if s.u.inlTree == nil {
		return
	}
	_, last := simTableBounds(f, pcdatastart(f, abi.PCDATA_InlTreeIndex))
	for i := range last + 1 {
		if call := &s.u.inlTree[i]; f.datap.funcName(call.nameOff) == s.callee {
			s.add(f.entry() + uintptr(call.parentPc))
		}
	}
}

// add takes a call of the callee, if the caller makes it and not something that is inlined there.
func (s *simCalls) add(pc uintptr) {
	at := s.u.resolveInternal(pc)
	for at.index != s.in.index && s.u.isInlined(at) && s.u.srcFunc(at).funcID == abi.FuncIDWrapper {
		at = s.u.next(at)
	}
	if at.index != s.in.index || s.n == len(s.lines) {
		return
	}
	_, line := s.u.fileLine(at)
	for _, l := range s.lines[:s.n] {
		if l == line {
			return
		}
	}
	s.lines[s.n] = line
	s.n++
}

// simTableBounds returns where a table of a function ends, and its greatest value.
func simTableBounds(f funcInfo, table uint32) (end uintptr, most int32) {
	end, most = f.entry(), -1
	for p, value, more := f.datap.pctab[table:], int32(-1), table != 0; more; {
		p, more = step(p, &end, &value, end == f.entry())
		most = max(most, value)
	}
	return end, most
}

const simCallSize = 5*goarch.IsAmd64 + 4*goarch.IsArm64

// simCallTarget returns what a direct call at pc calls, or 0. On amd64 pc may lie within another
// instruction, whose bytes are then unlikely to give the entry of a function.
func simCallTarget(pc uintptr) uintptr {
	const call, branchWithLink = 0xe8, 0x25
	code := unsafe.Pointer(pc)
	switch {
	case goarch.IsAmd64 == 1 && *(*byte)(code) == call:
		return pc + simCallSize + uintptr(*(*int32)(add(code, 1)))
	case goarch.IsArm64 == 1 && *(*uint32)(code)>>26 == branchWithLink:
		return pc + uintptr(*(*int32)(code)<<6>>4)
	}
	return 0
}
