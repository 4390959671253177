package load

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/base/freelist"
	"interleave/internal/base/surge"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/backlog"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
)

// arrivals is the Poisson process of an open loop, whose clients are a pool of sessions. Its random streams have the
// simulator's names, so a seed gives the same programs at the same times.
//
// A request's age counts from its scheduled arrival, however late this process notices it. A slow generator thus adds
// to the latency instead of omitting load. All methods need the mutex of the loop.
type arrivals struct {
	queueClock
	gaps   *rng.Stream
	surges surge.Steps
	next   event.Time

	generator txnproto.Generator
	finished  []txnproto.Program // for the generator to recycle

	// The requests that wait for a session are in queue and drawn if they have their programs, and otherwise in undrawn.
	queue   *policies.Queue
	drawn   map[*policies.Entry]*arrival
	undrawn []*arrival
	idle    []*Client // the last one serves the next arrival

	backlog  *backlog.Recorder
	lateness machine.Durations // from an arrival in the window until an idle session began to serve it
}

// arrival is a request that has no session yet.
type arrival struct {
	client.RequestRecord
	place  policies.Entry
	expiry *time.Timer // set while the request is queued, if it has a deadline
}

func newArrivals(l *Loop) *arrivals {
	a := &arrivals{gaps: l.seed.Stream("arrivals/times"), surges: l.Surges.Steps(), generator: l.workload.Generator(l.seed, "arrivals", 0), backlog: backlog.New(0)}
	a.queueClock = queueClock{l, a.fill}
	a.queue, a.drawn = l.policies.NewQueue("arrivals/0", a), map[*policies.Entry]*arrival{}
	a.idle = slices.Clone(l.Clients)
	slices.Reverse(a.idle)
	a.scheduleNext()
	return a
}

func (a *arrivals) scheduleNext() {
	gap := rng.Exponential(time.Duration(float64(time.Second) / a.loop.Rate))
	a.next = a.next.Add(a.surges.Stretch(a.next.Sub(0), gap.Draw(a.gaps)))
}

// run handles the arrivals until the run is over.
func (a *arrivals) run() error {
	for l := a.loop; !l.Over(); l.advance() {
		l.await(l.timers.After(a.next.Sub(l.now())), nil)
	}
	return nil
}

// catchUp serves, queues or rejects each arrival that is due.
func (a *arrivals) catchUp(now event.Time) {
	for l := a.loop; a.next <= now && !l.Over(); a.scheduleNext() {
		if open := len(l.Clients) - len(a.idle) + a.queue.Len(); l.MaxOpen > 0 && open >= l.MaxOpen {
			l.collector.RequestRejected(a.next)
			a.backlog.Rejected(a.next)
			continue
		}
		a.backlog.Arrived(a.next)
		a.undrawn = append(a.undrawn, l.newArrival(a.next))
		if l.Deadlines != nil { // The deadline depends on the class.
			a.Draw()
		}
		a.fill()
	}
}

// Undrawn implements policies.Backlog.
func (a *arrivals) Undrawn() int { return len(a.undrawn) }

// Draw implements policies.Backlog.
func (a *arrivals) Draw() {
	l, r := a.loop, a.undrawn[0]
	a.undrawn, a.drawn[&r.place] = a.undrawn[1:], r
	program := l.draw(a.generator, freelist.Pop(&a.finished), r.Arrival)
	r.Class = program.Class()
	r.place = policies.Entry{Request: l.describe(&r.RequestRecord, program, 1, r.Arrival), Program: program}
	a.queue.Push(&r.place)
	if due := l.deadlineOf(&r.RequestRecord); due != event.Never {
		r.expiry = l.at(due, func() { a.abandon(r) })
	}
}

// fill gives the idle sessions the requests that the admission policy chooses.
func (a *arrivals) fill() {
	for len(a.idle) > 0 {
		place := a.queue.Admit()
		if place == nil {
			return
		}
		r, session := a.drawn[place], freelist.Pop(&a.idle)
		delete(a.drawn, place)
		if r.expiry != nil {
			r.expiry.Stop()
		}
		session.arrival = place
		session.open(r)
		session.wake()
	}
}

// abandon ends a queued request at its deadline.
func (a *arrivals) abandon(r *arrival) {
	a.loop.advance()
	// A session may have taken the request while its timer waited for the mutex.
	if !r.place.Waiting() {
		return
	}
	a.queue.Remove(&r.place)
	delete(a.drawn, &r.place)
	a.loop.markAbandoned(&r.RequestRecord)
	a.loop.requestEnded(&r.RequestRecord, r.place.Program)
	a.fill()
}

// ended records the end of a request, with or without a session.
func (a *arrivals) ended(r *client.RequestRecord, program txnproto.Program) {
	// A client cannot see lock waits. Its backoff alone would blame every collapse on restarts, so the verdict gets neither.
	a.backlog.Ended(&client.RequestRecord{Arrival: r.Arrival, End: r.End, Ending: r.Ending})
	a.finished = append(a.finished, program)
}

// release frees a session whose request has ended.
func (a *arrivals) release(session *Client) {
	a.queue.Remove(session.arrival)
	a.idle = append(a.idle, session)
	a.fill()
}

// await returns when an idle session has a request, or the run is over.
func (a *arrivals) await(session *Client) {
	l := a.loop
	for session.request == nil && !l.Over() {
		l.await(session.woken, nil)
	}
	if r := session.request; r != nil && l.measuring && l.policies.Deferred == 0 { // Otherwise the policy may be the cause.
		a.lateness.Add(machine.Durations{Count: 1, Sum: l.now().Sub(r.Arrival)})
	}
}

// queued describes the requests that wait for a session.
func (a *arrivals) queued() (open []collect.Open) {
	for place := range a.queue.Entries() {
		open = append(open, unfinished(&a.drawn[place].RequestRecord))
	}
	for _, r := range a.undrawn {
		open = append(open, unfinished(&r.RequestRecord))
	}
	return open
}

// availability judges the recovery from the surges that have begun by now, with the simulator's rule.
func (a *arrivals) availability(now event.Time) *result.Availability {
	all := &result.Availability{SurgesOnly: true, Faults: []result.Fault{}, Outages: []result.Outage{}, Failovers: []result.Failover{}}
	for _, s := range a.loop.Surges {
		if elapsed := now.Sub(0); s.From < elapsed {
			all.Faults = append(all.Faults, result.Fault{
				Name: fmt.Sprintf("surge=%v:clients", s.Factor), Targets: "clients", FromNS: int64(s.From), ToNS: int64(min(s.To, elapsed)),
			})
		}
	}
	slices.SortStableFunc(all.Faults, func(x, y result.Fault) int { return cmp.Compare(x.FromNS, y.FromNS) })
	if len(all.Faults) > 0 {
		a.backlog.Judge(all, now, backlog.Observations{})
	}
	return all
}
