//go:build linux

package kernel

import "syscall"

// A unix socket whose name does not begin with a zero byte is a file too. It is
// known by its inode, as several names may lead there, and one name to another
// socket later. The file is held open so that nobody else gets the number.

// create makes the file of a socket and returns a descriptor that holds it.
func (f *files) create(a *Addr) (hold int, err error) {
	f.Lock()
	defer f.Unlock()
	p, err := f.lookup(atCWD, a.Path, entry)
	if err != nil {
		return 0, err
	}
	name := or(p.real, a.Path)
	if _, err := f.make(p, false, func() (int, error) { return rawPath(syscall.SYS_MKNODAT, name, syscall.S_IFSOCK|0o755, 0, 0) }); err != nil {
		if err == syscall.EEXIST {
			err = syscall.EADDRINUSE
		}
		return 0, err
	}
	hold, err = open(name, pathOnly, 0)
	if err == nil {
		err = f.locate(a)
	}
	return hold, err
}

// locate finds the inode of a socket by its name.
func (f *files) locate(a *Addr) error {
	p, err := f.lookup(atCWD, a.Path, followed)
	if err != nil {
		return err
	}
	if _, err := rawPath(sysFstatat, or(p.real, a.Path), f.statAddress(), 0, 0); err != nil {
		return err
	}
	a.file = f.number(f.inode(&f.stat)) // the real one is another in each run and branch
	return nil
}

// named reports whether a is that of a unix socket with a file.
func (a Addr) named() bool { return a.Path != "" && a.Path[0] != 0 }

func (k *Kernel) callBind(a Args) (int, error) {
	to, err := parseAddr(memory(a.B, a.C))
	if err != nil {
		return 0, err
	}
	if !to.named() {
		return 0, k.Bind(int(a.A), to)
	}
	if err := k.mayCreate(int(a.A), memory(a.B, a.C)); err != nil {
		return 0, err
	}
	hold, err := k.files.create(&to)
	if err != nil {
		return 0, err
	}
	if err := k.Bind(int(a.A), to); err != nil {
		closeRaw(hold)
		return 0, err
	}
	d, err := k.get(int(a.A))
	defer k.net.mu.Unlock()
	if err == nil {
		d.hold = hold
	}
	return 0, err
}

// mayCreate fails as bind would after making the file of a socket, so that none is left behind.
func (k *Kernel) mayCreate(fd int, name []byte) error {
	d, err := k.getSocket(fd)
	unix, bound := err == nil && d.unix(), err == nil && d.local.Path != ""
	k.net.mu.Unlock()
	switch {
	case err != nil:
		return err
	case !unix:
		return syscall.EAFNOSUPPORT
	case !bound:
		return nil
	}
	if _, err := k.destination(name); err == nil {
		return syscall.EADDRINUSE
	}
	return syscall.EINVAL
}

// destination reads the address of another socket.
func (k *Kernel) destination(b []byte) (Addr, error) {
	to, err := parseAddr(b)
	if err == nil && to.named() {
		k.files.Lock()
		defer k.files.Unlock()
		err = k.files.locate(&to)
	}
	return to, err
}

func (k *Kernel) callConnect(a Args) (int, error) {
	if a.C >= 2 && *(*uint16)(pointer(a.B)) == syscall.AF_UNSPEC {
		return 0, k.disconnect(int(a.A))
	}
	to, err := k.destination(memory(a.B, a.C))
	if err != nil {
		return 0, err
	}
	return 0, k.Connect(int(a.A), to)
}
