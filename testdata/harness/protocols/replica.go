package protocols

import "log"

// A Replica treats a panic in its handler as fatal, and says so before it exits.
type Replica struct {
	Send   func(id uint64)
	Commit func(id uint64)
}

func (r *Replica) Propose(id uint64) {
	defer func() {
		if p := recover(); p != nil {
			log.Fatalf("replica: internal error: %v", p)
		}
	}()
	r.Send(id)
	r.Commit(id)
}
