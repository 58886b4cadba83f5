//go:build linux

package kernel

// dispatch does what the row of a call says.
func (k *Kernel) dispatch(a Args) (int, error) {
	row := table[a.Trap]
	if row.socket != nil {
		if fd := k.Resolve(int(a.A)); fd != int(a.A) {
			return k.callAlias(a, fd)
		}
		if Simulated(int(a.A)) {
			return row.socket(k, a)
		}
	}
	switch row.support {
	case simulated:
		return k.callLocked(row.call, a)
	case harmless:
		if row.varies {
			k.net.leak("system call " + row.name)
		}
		return 0, errPass
	}
	return 0, k.refuseCall(a.Trap, row.errno)
}

// perform makes a call on behalf of another one, at no cost. The files are not locked.
func (k *Kernel) perform(a Args) (int, error) {
	n, err := k.dispatch(a)
	if err == errPass {
		return raw(a)
	}
	return n, err
}

// unlocked lets a handler run without the lock of the files.
func unlocked(call handler) handler {
	return func(k *Kernel, a Args) (int, error) {
		k.files.Unlock()
		defer k.files.Lock()
		return call(k, a)
	}
}

// locked lets a handler for simulated descriptors run with it.
func locked(call handler) handler {
	return func(k *Kernel, a Args) (int, error) { return k.callLocked(call, a) }
}
