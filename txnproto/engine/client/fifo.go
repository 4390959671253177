package client

// fifo is a queue that reuses its memory.
type fifo[T any] struct {
	items []T
	head  int
}

func (q *fifo[T]) len() int { return len(q.items) - q.head }
func (q *fifo[T]) all() []T { return q.items[q.head:] }
func (q *fifo[T]) push(v T) { q.items = append(q.items, v) }

// first returns the oldest item. REQUIRES: the queue is not empty.
func (q *fifo[T]) first() T { return q.items[q.head] }

// pop removes the oldest item. REQUIRES: the queue is not empty.
func (q *fifo[T]) pop() T {
	v := q.items[q.head]
	q.head++
	if q.head > 1024 && 2*q.head > len(q.items) {
		q.items, q.head = append(q.items[:0], q.all()...), 0
	}
	return v
}

// popNewest removes the newest item. REQUIRES: the queue is not empty.
func (q *fifo[T]) popNewest() T {
	v := q.items[len(q.items)-1]
	q.items = q.items[:len(q.items)-1]
	return v
}
