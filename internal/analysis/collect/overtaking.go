package collect

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/sim/event"
)

// overtaking tells a request that was passed over from one that waited for its turn. It uses only what clients observe,
// so that it also serves real clusters.
//
// A wait is measured in rounds. In one round, as many requests complete as are open on average, so a request spends
// one round in a first-come, first-served queue of any length. It is overtaken if it waits for more than
// metric.StarvationRounds rounds, with two exceptions:
//
//   - A long request needs more turns at each queue, so its rounds are longer: they count the uncontended latency of the
//     completed requests, in multiples of its own.
//   - Requests that do not compete with it also complete. If one request in twenty updates a hot row, the wait in that
//     row's queue lasts twenty rounds. But then the oldest open request keeps completing, which it does not if it is
//     being passed over. See inLine.
//
// The memory is proportional to the number of open requests.
type overtaking struct {
	total    completions
	arrivals []arrival // in order of time
	oldest   int       // the index of the first arrival that has an open request
	vacant   int       // the number of arrivals whose requests have all ended
	open     uint64
	began    event.Time // the first arrival

	// Completions do not count up to the end of the latest outage.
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
	// A line moves if its oldest request completes inOrderPerRound times in a round. Where the oldest request has no
	// advantage, that happens about once in a round at most.
	inOrderPerRound = 2
	// A line also moves if its oldest request completes once in longestTurn uncontended latencies. That matters if the
	// rounds are short because the other requests are much faster, as local reads are beside distant writes.
	longestTurn = 5
)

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

// inLine reports whether requests were served oldest first while a request waited for the given time.
func (c completions) inLine(wait, uncontended time.Duration) bool {
	turns := float64(c.inOrder)
	return turns > inOrderPerRound*c.rounds(uncontended) || turns*longestTurn*float64(uncontended) > float64(wait)
}

// passedOver reports whether the completions overtook a request that waited for the given time.
func (c completions) passedOver(wait, uncontended time.Duration) bool {
	return c.rounds(uncontended) > metric.StarvationRounds && !c.inLine(wait, uncontended)
}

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
func (o *overtaking) since(arrived event.Time) completions {
	from := o.arrivals[o.find(arrived)].before
	if from.n < o.atOutage.n {
		from = o.atOutage
	}
	t := o.total
	return completions{n: t.n - from.n, inOrder: t.inOrder - from.inOrder, open: t.open - from.open, work: t.work - from.work}
}

// end closes a request. One that was given up has overtaken nobody, so it is not completed.
func (o *overtaking) end(arrived, now event.Time, completed bool, uncontended time.Duration) {
	i := o.find(arrived)
	if completed && now >= o.outageEnd {
		o.total.n++
		o.total.open += o.open
		o.total.work += uncontended
		if i == o.oldest {
			o.total.inOrder++
		}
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
