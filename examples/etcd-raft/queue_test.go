package etcdraft

// A queue has the jobs that a server would leave to another goroutine.
type queue []func()

func (q *queue) add(job func()) { *q = append(*q, job) }

// runJob does one job of any queue, and reports whether there was one.
func (n *node) runJob() bool {
	return n.runNext(&n.acks, "acks") || n.runNext(&n.writes, "writes") || n.runNext(&n.applies, "applies")
}

// runNext does the first job of a queue, and reports whether it has. The search can stall the queue by its name.
func (n *node) runNext(q *queue, name string) bool {
	if len(*q) == 0 || n.env.Stalled(name) {
		return false
	}
	job := (*q)[0]
	*q = (*q)[1:]
	job()
	return true
}
