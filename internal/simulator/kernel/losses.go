//go:build linux

package kernel

// An Operation is a change of a disk, or a sync.
type Operation struct {
	Call     string // write, truncate, fsync, sync, create, rename or unlink; or unwritten, for the data of a failed sync
	Name, To string // To is the new name of a rename
	At, Size int64  // of a write; At is also the length of a truncate
}

func (w *write) operation(i *inode) Operation {
	if w.size == 0 {
		return Operation{Call: "truncate", Name: i.name, At: w.to}
	}
	return Operation{Call: "write", Name: i.name, At: w.at, Size: w.size}
}

func (c *change) operation() Operation {
	switch {
	case c.from != "":
		return Operation{Call: "rename", Name: c.from, To: c.to}
	case c.kind == unlinked:
		return Operation{Call: "unlink", Name: c.to}
	}
	return Operation{Call: "create", Name: c.to}
}

// did remembers the latest operation, and whether faults do more harm after it than after others.
func (d *disk) did(op Operation, rare bool) {
	if d.latest, d.untold = op, op.Call; rare {
		d.rare, d.latestRare = true, op
	}
}

// takeUntold returns the call of the latest operation, once. The disk may be nil.
func (d *disk) takeUntold() (call string) {
	if d != nil {
		call, d.untold = d.untold, ""
	}
	return call
}

// LatestRare returns the operation for which [Kernel.Rare] was called last.
func (k *Kernel) LatestRare() Operation { return k.files.disk.latestRare }

func (k *Kernel) report(fate string, op Operation) {
	if k.Report != nil && op.Call != "" {
		k.Report(fate, op)
	}
}

// reportLosses reports what [inode.lose] has left out of a file, if that still has a name.
func (k *Kernel) reportLosses(i *inode) {
	if len(i.writes)+len(i.unwritten) == 0 || !k.files.hasName(i) {
		return
	}
	for _, e := range i.unwritten {
		k.report("lost", Operation{Call: "unwritten", Name: i.name, At: e.at, Size: int64(len(e.data))})
	}
	for n := range i.writes {
		switch w := &i.writes[n]; {
		case w.dropped && w.redone:
			k.report("torn", w.operation(i))
		case w.dropped:
			k.report("lost", w.operation(i))
		}
	}
}

// hasName reports whether the program has a name for a file that the disk holds.
func (f *files) hasName(i *inode) bool {
	st, err := f.fstat(i.held)
	return err == nil && int(st.Nlink) > i.saved
}
