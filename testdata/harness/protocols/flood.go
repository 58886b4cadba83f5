package protocols

// A Flooder passes each new rumor on to all peers.
type Flooder struct {
	Last      uint64
	Max       uint64
	Broadcast func(uint64)
}

// BUG: it remembers only the latest rumor, so two rumors at once multiply without end.
func (f *Flooder) Hear(id uint64) {
	if id != f.Last {
		f.Last = id
		f.Max = max(f.Max, id)
		f.Broadcast(id)
	}
}
