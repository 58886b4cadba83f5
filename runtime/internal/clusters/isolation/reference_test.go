//go:build go1.27

package isolation

// A reference decides each dependency from its definition, without indexes or auxiliary nodes.
// A version of a register is named by its writer.
type reference struct {
	h        []Txn
	keys     []string
	inferred bool // versions of registers are ordered as snapshot isolation demands
	realTime bool
}

const unwritten = -1

// views returns, for each read of key by t, the values of other transactions in it.
func (f reference) views(t int, key string) (views [][]string) {
	own := 0
	for _, op := range f.h[t].Ops {
		switch {
		case op.Key != key || f.h[t].Outcome != Committed:
		case op.Kind.writes():
			own++
		case op.Kind == ReadList:
			views = append(views, op.List[:len(op.List)-own])
		case own == 0:
			views = append(views, []string{op.Value})
		}
	}
	return views
}

func position(list []string, value string) int {
	for i := range list {
		if list[i] == value {
			return i
		}
	}
	return len(list)
}

// saw reports whether u has read a value that t wrote to key.
func (f reference) saw(u, t int, key string) bool {
	for _, view := range f.views(u, key) {
		for _, value := range written(f.h[t], key) {
			if position(view, value) < len(view) {
				return true
			}
		}
	}
	return false
}

// installs reports whether t writes key and is known to be committed.
func (f reference) installs(t int, key string) bool {
	if len(written(f.h[t], key)) == 0 {
		return false
	}
	committed := f.h[t].Outcome == Committed
	for _, op := range f.h[t].Ops {
		for u := range f.h {
			committed = committed || f.saw(u, t, op.Key)
		}
	}
	return committed
}

func (f reference) isList(key string) bool {
	for _, txn := range f.h {
		for _, op := range txn.Ops {
			if op.Key == key {
				return op.Kind.onList()
			}
		}
	}
	return false
}

func (f reference) depends(t, u int, kind, key string) bool {
	switch {
	case t == u:
		return false
	case kind == "rt":
		return f.realTime && precedes(f.h[t], f.h[u])
	case kind == "wr":
		return f.saw(u, t, key)
	case !f.installs(u, key):
		return false
	case kind == "rw" && f.isList(key):
		return len(f.views(t, key)) > 0 && !f.saw(t, u, key)
	case kind == "rw":
		base, ok := f.base(t, key)
		return ok && f.older(base, u, key)
	case f.isList(key):
		return f.appendedBefore(t, u, key) || f.forced(t, u, key)
	}
	return f.inferred && f.installs(t, key) && f.older(t, u, key)
}

// forced reports whether t's write precedes u's only because it directly follows what t has read.
func (f reference) forced(t, u int, key string) bool {
	if !f.inferred || !f.installs(t, key) || !f.depends(t, u, "rw", key) {
		return false
	}
	if !f.isList(key) {
		return !f.descends(u, t, key)
	}
	for reader := range f.h {
		for _, view := range f.views(reader, key) {
			if len(view) > len(f.views(t, key)[0]) {
				return false
			}
		}
	}
	return true
}

func (f reference) appendedBefore(t, u int, key string) bool {
	for reader := range f.h {
		for _, view := range f.views(reader, key) {
			for _, a := range written(f.h[t], key) {
				for _, b := range written(f.h[u], key) {
					if position(view, a) < position(view, b) {
						return true
					}
				}
			}
		}
	}
	return false
}

// base returns the version of a register that t has read, if it has.
func (f reference) base(t int, key string) (int, bool) {
	if t == unwritten || len(f.views(t, key)) == 0 {
		return 0, false
	}
	for u := range f.h {
		if f.saw(t, u, key) {
			return u, true
		}
	}
	return unwritten, true
}

// descends reports whether read-modify-writes lead from version u to v.
func (f reference) descends(v, u int, key string) bool {
	base, ok := f.base(v, key)
	return ok && (base == u || f.descends(base, u, key))
}

// root returns the version from which read-modify-writes lead to the one that t reads or writes.
func (f reference) root(t int, key string) int {
	if base, ok := f.base(t, key); ok {
		return f.root(base, key)
	}
	return t
}

func (f reference) older(u, v int, key string) bool {
	ru, rv := f.root(u, key), f.root(v, key)
	if ru == rv {
		return f.descends(v, u, key)
	}
	if ru == unwritten || rv == unwritten || !f.realTime {
		return ru == unwritten
	}
	for a := range f.h {
		for b := range f.h {
			if precedes(f.h[a], f.h[b]) && f.root(a, key) == ru && f.root(b, key) == rv && (f.h[b].Outcome == Committed || b == rv) {
				return true
			}
		}
	}
	return false
}

// cyclicVersions reports whether real time orders two versions of a register in both ways.
func (f reference) cyclicVersions() bool {
	for _, k := range f.keys {
		for u := range f.h {
			for v := 0; v < u && !f.isList(k); v++ {
				if f.installs(u, k) && f.installs(v, k) && f.older(u, v, k) && f.older(v, u, k) {
					return true
				}
			}
		}
	}
	return false
}

// shortest enumerates all simple cycles, and returns the most severe class and its least length.
func (f reference) shortest() (best class, length int) {
	var edges []step
	for t := range f.h {
		for u := range f.h {
			if kind := f.strongest(t, u); kind != 0 {
				edges = append(edges, step{from: t, to: u, kind: kind})
			}
		}
	}
	var extend func(path []step, used int)
	extend = func(path []step, used int) {
		at := path[len(path)-1].to
		if at == path[0].from {
			cl := classify(relabel(append([]step(nil), path...)))
			if cl != classify(path) {
				cl = gForced
			}
			if length == 0 || cl < best || cl == best && len(path) < length {
				best, length = cl, len(path)
			}
			return
		}
		for _, e := range edges {
			if e.from == at && used&(1<<e.to) == 0 && e.to >= path[0].from {
				extend(append(path, e), used|1<<e.to)
			}
		}
	}
	for _, e := range edges {
		extend([]step{e}, 1<<e.to)
	}
	return best, length
}

// strongest returns the edge from t to u that makes the most severe cycles, or 0.
func (f reference) strongest(t, u int) relation {
	for _, kind := range []relation{rt, ww, wr, forced, rw} {
		for _, k := range f.keys {
			switch {
			case kind == forced && f.forced(t, u, k):
				return kind
			case kind == forced, kind == ww && f.forced(t, u, k), kind == rw && !f.inferred:
			case f.depends(t, u, relationNames[kind], k):
				return kind
			}
		}
	}
	return 0
}
