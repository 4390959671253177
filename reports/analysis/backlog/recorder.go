package backlog

import (
	"sort"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// resolution is the ratio of a sample's time to its distance from the next. Memory then grows with the logarithm of the
// run's length, and the samples before a fault do not depend on that length.
const resolution = 4096

// totals are the sums from the start of the clients, or over a period. Times of requests are in seconds.
type totals struct {
	elapsed time.Duration

	arrived float64
	served  float64 // requests that committed or rolled back
	lost    float64 // requests that were rejected or abandoned
	waited  float64 // the integral of the backlog

	// These three divide the time of the requests that have ended, without their waits for admission.
	blocked, restarting, working float64
}

func (t totals) since(earlier totals) totals {
	return totals{
		t.elapsed - earlier.elapsed, t.arrived - earlier.arrived, t.served - earlier.served, t.lost - earlier.lost,
		t.waited - earlier.waited, t.blocked - earlier.blocked, t.restarting - earlier.restarting, t.working - earlier.working,
	}
}

// backlog returns the requests in the system or, for a period, the increase in their number.
func (t totals) backlog() float64 { return t.arrived - t.served - t.lost }

func (t totals) perSecond(x float64) float64 { return ratio(x, t.elapsed.Seconds()) }

// servedShare returns the share of the ended requests that were served.
func (t totals) servedShare() float64 { return 1 - ratio(t.lost, t.served+t.lost) }

// timeShare returns a part of the requests' time after admission, as a share of all of it.
func (t totals) timeShare(part float64) float64 { return ratio(part, t.blocked+t.restarting+t.working) }

func ratio(x, y float64) float64 {
	if y <= 0 {
		return 0
	}
	return x / y
}

// A Recorder follows the requests of a run from the start of its clients. The times of its calls must not decrease.
type Recorder struct {
	began   event.Time
	now     totals
	samples []totals
}

// New returns a recorder for clients that start at the given time.
func New(began event.Time) *Recorder { return &Recorder{began: began, samples: []totals{{}}} }

// Arrived counts a request that enters the system, even if it must queue for a session.
func (r *Recorder) Arrived(now event.Time) {
	r.advance(now)
	r.now.arrived++
}

// Rejected counts an arrival that does not enter the system.
func (r *Recorder) Rejected(now event.Time) {
	r.Arrived(now)
	r.now.lost++
}

// Ended counts a request that leaves the system.
func (r *Recorder) Ended(request *client.RequestRecord) {
	r.advance(request.End)
	if request.Ending == client.EndGivenUp {
		r.now.lost++
	} else {
		r.now.served++
	}
	r.Delayed(request.Blocked, request.Restarting)
	admitted := request.End.Sub(request.Arrival) - request.Parts[wire.PartAdmission]
	r.now.working += max(0, admitted-request.Blocked-request.Restarting).Seconds()
}

// Delayed counts the time that a request has lost to conflicts. Call it for those that are unfinished at the end of the
// run: in a collapse, the ones that finish are not typical.
func (r *Recorder) Delayed(blocked, restarting time.Duration) {
	r.now.blocked += blocked.Seconds()
	r.now.restarting += restarting.Seconds()
}

func (r *Recorder) advance(now event.Time) {
	r.now = r.now.extendedTo(now.Sub(r.began))
	if last := r.samples[len(r.samples)-1].elapsed; r.now.elapsed > last+last/resolution {
		r.samples = append(r.samples, r.now)
	}
}

// extendedTo returns the totals at a later time, if no request arrives or ends meanwhile.
func (t totals) extendedTo(elapsed time.Duration) totals {
	t.waited += float64(t.backlog() * (elapsed - t.elapsed).Seconds())
	t.elapsed = elapsed
	return t
}

// index returns the last sample that is not after the given time.
func (r *Recorder) index(elapsed time.Duration) int {
	return sort.Search(len(r.samples), func(i int) bool { return r.samples[i].elapsed > elapsed }) - 1
}

// at returns the totals of that sample, or the latest ones.
func (r *Recorder) at(elapsed time.Duration) totals {
	if elapsed >= r.now.elapsed {
		return r.now
	}
	return r.samples[r.index(elapsed)]
}
