package collect

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/metric"
)

// overtaking tells a request that was passed over from one that waited for its turn. It uses only what clients observe,
// so that it also serves real clusters.
//
// A wait is measured in rounds. In one round, as many requests complete as are open on average, so a request spends
// one round in a first-come, first-served queue of any length. It is overtaken if it waits for more than
// metric.StarvationRounds rounds, with three refinements:
//
//   - A long request needs more turns at each queue, so its rounds are longer: they count the uncontended latency of the
//     completed requests, in multiples of its own.
//   - Requests that do not compete with it also complete. If one request in twenty updates a hot row, the wait in that
//     row's queue lasts twenty rounds. But then the oldest open request keeps completing, which it does not if it is
//     being passed over. See inOrderPerRound.
//   - Even a request that will win its next conflict sleeps through its backoff, so the queue moves more slowly under
//     wound-wait or wait-die. See agePrevails.
//
// The memory is proportional to the number of open requests.
type overtaking struct {
	total    completions
	arrivals []arrival // in order of time
	oldest   int       // the index of the first arrival that has an open request
	vacant   int       // the number of arrivals whose requests have all ended
	open     uint64
	began    event.Time // the first arrival

	// These count the late requests that completed as the oldest open one, those of them that restarts had made late, and all
	// aborts of the oldest open request.
	oldestLate, oldestPrevailed, oldestAborted uint64

	// The completions up to the end of the latest outage do not count against the requests that it may have held up.
	outageEnd event.Time
	atOutage  completions
}

// completions describes the requests that committed or rolled back in a period.
type completions struct {
	n       uint64
	inOrder uint64        // those that were the oldest open request
	open    uint64        // the sum of the numbers of open requests when they completed
	work    time.Duration // the sum of their uncontended latencies
}

// arrival stands for the requests that arrived at one time.
type arrival struct {
	at     event.Time
	open   int
	before completions
}

const (
	// The queue moves if its oldest request completes inOrderPerRound times in a round. Where the oldest request has no
	// advantage, that happens about once in a round at most.
	inOrderPerRound = 2
	// It also moves if its oldest request completes once in longestTurn uncontended latencies. That matters if the
	// rounds are short because the other requests are much faster, as local reads are beside distant writes.
	longestTurn = 5
	// If age prevails, the queue may move this many times more slowly.
	backoffAllowance = 10
)

// wait describes a late request.
type wait struct {
	arrival     event.Time
	age         time.Duration
	uncontended time.Duration
	conflicts   uint64 // the aborts that no fault has caused
}

// rounds returns the length of the period for a request with the given uncontended latency.
func (c completions) rounds(uncontended time.Duration) float64 {
	if c.n == 0 {
		return 0
	}
	n := float64(c.n)
	meanOpen := float64(c.open) / n
	if uncontended > 0 {
		n = min(n, float64(c.work)/float64(uncontended))
	}
	return n / meanOpen
}

// judge returns the number of rounds that count against an open request, and whether requests were served oldest first
// meanwhile.
func (o *overtaking) judge(w wait) (rounds float64, queueMoves bool) {
	passed := o.since(w)
	rounds = passed.rounds(w.uncontended)
	turns := float64(passed.inOrder)
	if o.agePrevails() {
		turns = backoffAllowance * (turns + 1) // the last turn is incomplete
	}
	return rounds, turns > inOrderPerRound*rounds || turns*longestTurn*float64(w.uncontended) > float64(w.age)
}

// passedOver reports whether an open request was overtaken.
func (o *overtaking) passedOver(w wait) bool {
	rounds, queueMoves := o.judge(w)
	return rounds > metric.StarvationRounds && !queueMoves
}

// agePrevails reports whether requests that have restarted many times succeed once they are the oldest, and the oldest is
// hardly ever aborted. That is the property by which wound-wait and wait-die are proved free of starvation. Where age
// gives no precedence, the oldest request is aborted about as often as it succeeds, or more. Such requests must
// also be common among the late ones. Otherwise one of them would change the judgement of a long run, but not of a short one.
func (o *overtaking) agePrevails() bool {
	const successesPerAbort, latePerSuccess = 5, 10
	return o.oldestPrevailed > successesPerAbort*o.oldestAborted && latePerSuccess*o.oldestPrevailed >= o.oldestLate
}

// isOldest reports whether no open request has arrived before an open one.
func (o *overtaking) isOldest(arrived event.Time) bool { return o.arrivals[o.oldest].at == arrived }

// arrive opens a request. REQUIRES: no request has arrived after at.
func (o *overtaking) arrive(at event.Time) {
	if o.total.n == 0 && o.open == 0 {
		o.began = at
	}
	o.open++
	if last := len(o.arrivals) - 1; last >= 0 && o.arrivals[last].at == at && o.arrivals[last].open > 0 {
		o.arrivals[last].open++
		return
	}
	o.arrivals = append(o.arrivals, arrival{at: at, open: 1, before: o.total})
}

// find returns the index of an arrival that has an open request.
func (o *overtaking) find(at event.Time) int {
	// Of several arrivals at one time, only the last can be open.
	after, _ := slices.BinarySearchFunc(o.arrivals, at+1, func(a arrival, t event.Time) int { return cmp.Compare(a.at, t) })
	if after == 0 || o.arrivals[after-1].at != at || o.arrivals[after-1].open == 0 {
		panic("collect: no open request arrived at " + at.String())
	}
	return after - 1
}

// since returns the completions that count against an open request.
func (o *overtaking) since(w wait) completions {
	from := o.arrivals[o.find(w.arrival)].before
	// An outage does not explain the wait of a request that keeps losing conflicts.
	if from.n < o.atOutage.n && w.conflicts <= metric.StarvationRounds {
		from = o.atOutage
	}
	t := o.total
	return completions{n: t.n - from.n, inOrder: t.inOrder - from.inOrder, open: t.open - from.open, work: t.work - from.work}
}

// end closes a request. One that was given up has overtaken nobody, so it is not completed.
func (o *overtaking) end(arrived, now event.Time, completed bool, uncontended time.Duration) {
	i := o.find(arrived)
	if completed {
		o.total.n++
		o.total.open += o.open
		o.total.work += uncontended
		if i == o.oldest {
			o.total.inOrder++
		}
	}
	if now < o.outageEnd {
		o.atOutage = o.total
	}
	o.open--
	o.arrivals[i].open--
	if o.arrivals[i].open == 0 {
		o.vacate()
	}
}

// vacate is called when the last request of an arrival has ended. It removes such arrivals once they are the majority.
func (o *overtaking) vacate() {
	o.vacant++
	if 2*o.vacant > len(o.arrivals) {
		o.arrivals = slices.DeleteFunc(o.arrivals, func(a arrival) bool { return a.open == 0 })
		o.vacant, o.oldest = 0, 0
	}
	for o.oldest < len(o.arrivals) && o.arrivals[o.oldest].open == 0 {
		o.oldest++
	}
}

// outage discounts all completions before the given time.
func (o *overtaking) outage(end event.Time) {
	o.outageEnd, o.atOutage = max(o.outageEnd, end), o.total
}
