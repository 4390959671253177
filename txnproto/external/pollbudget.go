package external

import "time"

const (
	// An allowance is the mean wait for a reply up to which polling goes on. A child that has only the pipes still blocks,
	// so polling for it pays only where a CPU wakes quickly.
	bufferAllowance, pipeAllowance = 50 * time.Microsecond, 20 * time.Microsecond
	// maxCharge is about one time slice. A longer wait is the child's own work, and not a cost of polling.
	maxCharge = 4 * time.Millisecond
	// The credit absorbs pauses such as garbage collections.
	firstCredit, maxCredit = 15 * time.Millisecond, 30 * time.Millisecond
	// A rest is a number of messages without polling.
	shortestRest, longestRest = 250, 32_000
)

// pollBudget stops the polling when replies are slow. Either the child is slow, and polling wastes a CPU, or other programs
// want the CPUs, and each yield can lose a time slice. Polling is tried again with exponential backoff.
type pollBudget struct {
	credit   time.Duration
	rest     int // the messages that are left of the current rest
	nextRest int
}

func newPollBudget() *pollBudget { return &pollBudget{credit: maxCredit, nextRest: shortestRest} }

// allows counts a message, and reports whether to poll for its reply.
func (b *pollBudget) allows() bool {
	if b.rest > 0 {
		b.rest--
		return false
	}
	return true
}

// backsOff reports whether polling has failed, and has not succeeded for long since.
func (b *pollBudget) backsOff() bool { return b.nextRest > shortestRest }

// charge records the wait for a reply that began with polling.
func (b *pollBudget) charge(wait, allowance time.Duration) {
	b.credit += allowance - min(wait, maxCharge)
	switch {
	case b.credit < 0:
		*b = pollBudget{credit: firstCredit, rest: b.nextRest, nextRest: min(2*b.nextRest, longestRest)}
	case b.credit >= maxCredit:
		b.credit, b.nextRest = maxCredit, shortestRest
	}
}
