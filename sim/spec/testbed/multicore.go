package testbed

import "time"

// These costs of DBx1000 and its forks are not in their headers.
const (
	// timerSlack is Linux's default, by which the usleep in thread_t::run may end late. In the results of Bamboo's
	// authors (outputs/ycsb_thd), a sleep of 25 µs on average takes 78 to 86 µs.
	timerSlack = 50 * time.Microsecond

	// latchHold is the critical section of lock_get, lock_retire or lock_release on a row that other cores use. In
	// outputs/synthetic, one hot row limits wound-wait, which enters two of them, to a transaction every 1.6 µs, and
	// Bamboo, which enters three, to one every 2.4 µs.
	latchHold = 800 * time.Nanosecond

	// retryDiscount is the middle of the estimates that a retry costs 0.2 to 0.5 of a first attempt.
	retryDiscount = 0.65

	maxAbortBuffer = 1000 // the limit of the setting retry-buffer
)

// setAbortBuffer follows thread_t::run. A thread sleeps only while its abort buffer is full, or if it has none.
func (d dbx1000) setAbortBuffer() {
	d.set("timer-slack", timerSlack)
	if !d.flag("ABORT_BUFFER_ENABLE", false) {
		return
	}
	size := d.integer("ABORT_BUFFER_SIZE", 0, maxOps, 1)
	if size > maxAbortBuffer {
		d.approximatef("ABORT_BUFFER_SIZE is reduced to %d", maxAbortBuffer)
	}
	if size > 1 {
		d.set("retry-buffer", min(size, maxAbortBuffer))
	}
}
