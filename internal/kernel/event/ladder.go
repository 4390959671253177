package event

import (
	"cmp"
	"math/bits"
	"slices"
)

// ladder is a priority queue for any number of pending events. It returns them in order of time, and
// simultaneous ones in order of insertion. It is the ladder queue of Tang, Goh and Thng, "Ladder queue: an
// O(1) priority queue structure for large-scale discrete event simulation", ACM TOMACS 15(3), 2005. It has
// three tiers:
//
//	bottom   short and sorted; served from its head    times <= bottomMax
//	rungs    unsorted buckets of equal width           times <= the rung's last
//	         (each rung subdivides one bucket of the next outer rung)
//	top      unsorted                                  all later times
//
// A new event goes to the innermost tier whose range contains its time. When bottom is empty, the next
// bucket is sorted into it if that bucket is short, and is otherwise subdivided by a new rung. Each event
// is therefore copied a few times and sorted among a few neighbours, however many are pending.
//
// The implementation differs from the paper in these ways:
//
//   - Bucket widths are powers of two, so finding a bucket takes a shift.
//   - A rung, or bottom, covers only the range of times that its source bucket contained. That bucket
//     remains in use for later times, as top does for the outermost rung. A single distant event
//     therefore costs one extra rung, and does not widen all buckets.
//   - A long bucket of simultaneous events is neither subdivided nor sorted. It becomes a tie rung,
//     which has one bucket and is served in FIFO order.
//   - An event is inserted into bottom from the nearer end, so a short queue uses only bottom.
//   - If an insertion would move too many events, bottom becomes a rung that starts at the current
//     time, not at its first event. That limits the number of rungs to the number of bits in a time,
//     unless the caller repeatedly peeks at the next event and then schedules earlier ones. For that
//     case, exceeding maxRungs moves all events back to top.
//
// Invariant: if simultaneous events are in different tiers, those scheduled later are further out. Every
// list preserves insertion order, and sorting is stable. Simultaneous events therefore run in the order in
// which they were scheduled.
//
// Invariant: no pending event is earlier than the loop's current time.
type ladder struct {
	bottom    []item // sorted; bottom[head:] are pending
	head      int
	bottomMax Time // events up to here belong in bottom

	rungs []rung // outermost first; those in use are rungs[:depth]
	depth int

	top            bucket
	topMin, topMax Time // range of the times in top; undefined while top is empty

	pool chunkPool
}

// rung divides the times from start to last into buckets of 1<<shift nanoseconds. The buckets before cur
// have been served.
type rung struct {
	start, last Time
	shift       uint8
	tie         bool // a single long bucket of simultaneous events; start == last
	cur         int
	used        int
	buckets     []bucket
}

const (
	// sortMax is the longest bucket that is sorted rather than divided.
	sortMax = 32
	// smallMax is the number of pending events up to which only bottom is used. It is enough for a run
	// with some tens of clients on a WAN.
	smallMax = 96
	// shiftMax is the largest number of events that an insertion into bottom may move. Beyond that, bottom
	// is converted to a rung, which then costs less than moving the events.
	shiftMax = 32
	// bucketEvents is the target number of events per bucket when a bucket is subdivided, in which events
	// are spread almost uniformly. The target for top is lower, because its events are concentrated at the
	// early end and fill the first buckets several times higher.
	bucketEvents    = 8
	bucketEventsTop = 2
	// rungBuckets is the maximum number of buckets in a rung. Their tails should stay in the CPU's caches
	// while a long list is distributed over them.
	rungBuckets = 1024
	// rungBucketsMin keeps the number of rungs low: each rung narrows the range by a factor of at least
	// 32.
	rungBucketsMin = 64
	maxRungs       = 20
)

func newLadder() ladder {
	return ladder{bottomMax: -1, rungs: make([]rung, maxRungs)}
}

// first returns the earliest event, and pop removes it. REQUIRES: bottom is not empty; see refill.
func (q *ladder) first() *item { return &q.bottom[q.head] }
func (q *ladder) pop()         { q.head++ }

// push adds an event that is too late for bottom.
//
// REQUIRES: it.at >= now, and it.at > q.bottomMax.
func (q *ladder) push(now Time, it item) {
	for i := q.depth - 1; i >= 0; i-- {
		r := &q.rungs[i]
		if it.at <= r.last {
			r.buckets[uint64(it.at-r.start)>>r.shift].add(&q.pool, it)
			return
		}
	}
	if q.depth == 0 && q.top.n == 0 && len(q.bottom)-q.head < smallMax {
		q.bottomMax = it.at
		q.insertFar(now, it)
		return
	}
	q.pushTop(it)
}

func (q *ladder) pushTop(it item) {
	if q.top.n == 0 {
		q.topMin, q.topMax = it.at, it.at
	} else {
		q.topMin = min(q.topMin, it.at)
		q.topMax = max(q.topMax, it.at)
	}
	q.top.add(&q.pool, it)
}

// insert adds an event to bottom, after all events that are not later. It makes room by moving either the
// events before it or those after it, depending on which end is nearer. If too many would move, or bottom
// is full, it returns false without any change, and the caller must use insertFar.
//
// It makes no calls, so that its variables stay in registers.
func (q *ladder) insert(it item) bool {
	b, head := q.bottom, q.head
	n := len(b)
	if mid := int(uint(head+n) / 2); head > 0 && mid < n && it.at < b[mid].at {
		if far := head + shiftMax; far < mid && b[far].at <= it.at {
			return false
		}
		i := head - 1 // index of the vacant element
		for i+1 < len(b) && b[i+1].at <= it.at {
			b[i] = b[i+1]
			i++
		}
		b[i] = it
		q.head = head - 1
		return true
	}
	if n == cap(b) {
		return false
	}
	if far := n - 1 - shiftMax; far >= head && b[far].at > it.at {
		return false
	}
	b = b[:n+1]
	q.bottom = b
	i := n // index of the vacant element
	for i > head && b[i-1].at > it.at {
		b[i] = b[i-1]
		i--
	}
	b[i] = it
	return true
}

// insertFar is the slow path of insert. It grows bottom if necessary, and converts it to a rung if too
// many events would have to move.
func (q *ladder) insertFar(now Time, it item) {
	if len(q.bottom) == cap(q.bottom) {
		q.makeRoom()
	}
	if !q.insert(it) {
		q.spill(now, it)
	}
}

// makeRoom makes room for another event in bottom. If possible it moves the events to the start of the
// array, which a chain of short delays would otherwise grow without limit.
func (q *ladder) makeRoom() {
	if q.head > cap(q.bottom)/2 {
		q.bottom = q.bottom[:copy(q.bottom, q.bottom[q.head:])]
		q.head = 0
		return
	}
	q.bottom = slices.Grow(q.bottom, 1)
}

// spill converts bottom, which has become too long, to the innermost rung, and adds the event to that.
func (q *ladder) spill(now Time, it item) {
	q.returnTie()
	if q.depth == maxRungs {
		q.flatten(now)
		q.pushTop(it)
		return
	}
	r := q.enter(now, q.bottomMax, rungBucketsMin)
	for _, x := range q.bottom[q.head:] {
		r.buckets[uint64(x.at-r.start)>>r.shift].add(&q.pool, x)
	}
	r.buckets[uint64(it.at-r.start)>>r.shift].add(&q.pool, it)
	q.bottom, q.head = q.bottom[:0], 0
	q.bottomMax = now - 1
}

// returnTie moves the unserved events that bottom took from a tie rung back to that rung. It does nothing
// unless the innermost rung is a tie.
func (q *ladder) returnTie() {
	if q.depth == 0 || !q.rungs[q.depth-1].tie {
		return
	}
	k := len(q.bottom)
	for k > q.head && q.bottom[k-1].at > q.bottomMax {
		k--
	}
	q.rungs[q.depth-1].buckets[0].prepend(&q.pool, q.bottom[k:])
	q.bottom = q.bottom[:k]
}

// flatten moves everything to top.
func (q *ladder) flatten(now Time) {
	var all bucket
	for _, x := range q.bottom[q.head:] {
		all.add(&q.pool, x)
	}
	q.bottom, q.head = q.bottom[:0], 0
	for q.depth > 0 {
		r := &q.rungs[q.depth-1]
		for i := r.cur; i < r.used; i++ {
			all.join(&r.buckets[i])
		}
		q.depth--
	}
	all.join(&q.top)
	q.top = all
	q.topMin, q.topMax = q.top.span()
	q.bottomMax = now - 1
}

// enter adds an innermost rung that covers the times from lo to hi with at most n buckets.
func (q *ladder) enter(lo, hi Time, n int) *rung {
	r := &q.rungs[q.depth]
	q.depth++
	span := uint64(hi - lo)
	r.start, r.last, r.cur, r.tie = lo, hi, 0, false
	r.shift = uint8(max(0, bits.Len64(span)-bits.Len64(uint64(n-1))))
	r.used = int(span>>r.shift) + 1
	if r.used > len(r.buckets) {
		// The old buckets can be dropped, because a rung is reused only after all its events have been
		// served.
		r.buckets = make([]bucket, max(1<<bits.Len(uint(r.used-1)), rungBucketsMin))
	}
	return r
}

// refill brings the next events into bottom, which must be empty. It reports
// false when none is pending.
func (q *ladder) refill() bool {
	q.bottom, q.head = q.bottom[:0], 0
	for {
		var b *bucket
		var lo, hi Time
		if q.depth == 0 {
			if q.top.n == 0 {
				return false
			}
			b = &q.top
			lo, hi = q.topMin, q.topMax
		} else {
			r := &q.rungs[q.depth-1]
			for r.cur < r.used && r.buckets[r.cur].n == 0 {
				r.cur++
			}
			if r.cur == r.used {
				q.depth--
				continue
			}
			b = &r.buckets[r.cur]
			if r.tie {
				q.serveTie(b, r.start)
				return true
			}
		}
		if b.n <= sortMax || q.depth == maxRungs {
			q.sortIn(b)
			return true
		}
		if q.depth > 0 {
			lo, hi = b.span()
		}
		q.divide(b, lo, hi)
	}
}

// serveTie moves the first chunk of a tie rung's bucket into bottom. It sets bottomMax below the tie's
// time, so that new events at that time are appended to the tie and keep their order.
func (q *ladder) serveTie(b *bucket, at Time) {
	c, n := b.popChunk()
	q.bottom = append(q.bottom, c.items[:n]...)
	q.pool.put(c)
	q.bottomMax = at - 1
}

// sortIn moves b into bottom, sorted.
func (q *ladder) sortIn(b *bucket) {
	old := *b
	*b = bucket{}
	s := q.bottom[:0]
	for c := old.head; c != nil; {
		s = append(s, old.of(c)...)
		next := c.next
		q.pool.put(c)
		c = next
	}
	q.bottom = s
	if len(s) > sortMax {
		slices.SortStableFunc(s, func(a, b item) int { return cmp.Compare(a.at, b.at) })
	} else {
		insertionSort(s)
	}
	q.bottomMax = s[len(s)-1].at
}

func insertionSort(s []item) {
	for i := 1; i < len(s); i++ {
		x := s[i]
		j := i
		for ; j > 0 && s[j-1].at > x.at; j-- {
			s[j] = s[j-1]
		}
		s[j] = x
	}
}

// divide moves b, whose times go from lo to hi, into a new innermost rung.
func (q *ladder) divide(b *bucket, lo, hi Time) {
	old := *b
	*b = bucket{}
	if lo == hi {
		r := q.enter(lo, hi, 1)
		r.tie = true
		r.buckets[0] = old
		return
	}
	perBucket := uint32(bucketEvents)
	if b == &q.top {
		perBucket = bucketEventsTop
	}
	n := min(max(1<<bits.Len32(old.n/perBucket), rungBucketsMin), rungBuckets)
	r := q.enter(lo, hi, n)
	buckets, start, shift := r.buckets, r.start, r.shift
	for c := old.head; c != nil; {
		items := old.of(c)
		for i := range items {
			buckets[uint64(items[i].at-start)>>(shift&63)].add(&q.pool, items[i])
		}
		next := c.next
		q.pool.put(c)
		c = next
	}
}

// sweep removes the items for which dead returns true.
func (q *ladder) sweep(dead func(item) bool) {
	k := q.head
	for _, x := range q.bottom[q.head:] {
		if !dead(x) {
			q.bottom[k] = x
			k++
		}
	}
	q.bottom = q.bottom[:k]
	for d := range q.rungs[:q.depth] {
		r := &q.rungs[d]
		for i := r.cur; i < r.used; i++ {
			if r.buckets[i].n > 0 {
				r.buckets[i].sweep(&q.pool, dead)
			}
		}
	}
	if q.top.n > 0 {
		q.top.sweep(&q.pool, dead)
	}
}
