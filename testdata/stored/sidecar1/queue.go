package queue

const limit = 100

type Queue struct{ head, tail int }

func (q *Queue) Put() {
	const step = 1
	if q.tail-q.head < limit {
		q.tail += step
	}
}
