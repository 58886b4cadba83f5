package runtime

import (
	"internal/abi"
	"internal/stringslite"
	"unsafe"
)

// A package that imports little may be initialized before the simulated kernel, and make
// system calls. At the first one, the kernel and what it imports are initialized out of turn.

// simKernelImports are the kernel and the packages that it depends on, apart from those
// that package syscall depends on too.
const simKernelImports = "bytes cmp encoding/binary internal/bisect internal/godebug internal/simabi internal/syscall io iter maps math " +
	"net/netip path reflect slices sort strconv strings syscall time unicode unicode/utf8 unique weak"

var simKernelAsked bool

//go:linkname simInitKernel
func simInitKernel() {
	if simKernelAsked {
		return
	}
	tasks := firstmoduledata.inittasks
	last := -1
	for i, t := range tasks {
		switch pkg := simPackageOf(t); {
		case t.state == 1 && simKernelNeeds(pkg): // one of them makes the call
			return
		case pkg == "internal/syscall":
			last = i
		}
	}
	simKernelAsked = true
	for _, t := range tasks[:last+1] { // none if the program does not use package os
		if simKernelNeeds(simPackageOf(t)) {
			doInit1(t)
		}
	}
}

func simKernelNeeds(pkg string) bool {
	for list := simKernelImports; list != ""; {
		var name string
		if name, list, _ = stringslite.Cut(list, " "); name == pkg {
			return true
		}
	}
	return false
}

// simPackageOf is the import path of the package that a task initializes.
func simPackageOf(t *initTask) string {
	first := add(unsafe.Pointer(t), unsafe.Sizeof(*t))
	return funcpkgpath(findfunc(abi.FuncPCABIInternal(*(*func())(unsafe.Pointer(&first)))))
}
