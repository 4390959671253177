package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/txnproto"
)

// The buffer is rarely full in the first case, and nearly always in the second.
func TestLittlesLawWithRetryBuffer(t *testing.T) {
	for _, settings := range []string{"retry-buffer=10 think=exp:20us", "retry-buffer=2 keys=4 backoff=2ms timer-slack=50us mpl=4 max-attempts=3"} {
		r := runInMemory(t, manyAborts+"protocol=2pl-nowait warmup=5ms requests=300 extend=none "+settings)
		i := slices.IndexFunc(r.Laws, func(l result.Law) bool { return strings.HasPrefix(l.Name, "clients =") })
		if i < 0 {
			t.Fatalf("%s: Little's law is not among %+v", settings, r.Laws)
		}
		wantNear(t, settings, r.Laws[i].Measured, 8)
	}
}

// All requests end, so the aborts of a locality are the attempts of its requests, less one for each request.
func TestLocalityWithRetryBuffer(t *testing.T) {
	const settings = "protocol=2pl-nowait keys=30 ops=2 rmw=1 clients=12 per-client=30 retry=fixed backoff=50ms retry-buffer=5 "
	r := runOne(t, regionalRun(t, settings+"workload-param=multi-home=0.5"))
	mustBeOK(t, r)
	for _, k := range r.Zones.Locality {
		if k.Committed > 0 {
			wantNear(t, k.Name+" attempts", float64(k.Aborted+k.Committed), k.Attempts.Mean*float64(k.Committed))
		}
	}

	// A request that is given up has the locality of its own attempts, and no request here has two homes.
	r = runOne(t, regionalRun(t, settings+"keys=6 max-attempts=2 workload-param=multi-home=0 workload-param=foreign-home=0.5"))
	if multi := r.Zones.Locality[zones.MultiHome].GivenUp; r.GivenUp == 0 || multi != 0 {
		t.Errorf("%d requests were given up, of which %d are multi-home: want some, and 0", r.GivenUp, multi)
	}
}

// pollingLife makes the check of whether the run may stop after every attempt.
type pollingLife struct {
	timeline.Life
	enough bool
}

func (l *pollingLife) Keep(a *timeline.Attempt) {
	if !l.enough {
		l.Life.Keep(a)
		l.enough = l.Enough(a.End, a.End)
	}
}

func TestFollowRequestsThroughRetryBuffer(t *testing.T) {
	const settings = "protocol=2pl-nowait keys=8 per-client=12 retry=fixed backoff=2ms retry-buffer=3 max-attempts=4"
	all := &timeline.Stretch{To: event.Never / 100}
	recordTimeline(t, settings, all)
	byRequest := map[txnproto.RequestID][]*timeline.Attempt{}
	for _, a := range all.Attempts {
		byRequest[a.Request] = append(byRequest[a.Request], a)
	}
	var worst []*timeline.Attempt
	lasted := func(own []*timeline.Attempt) event.Time { return own[len(own)-1].End - own[0].Begin }
	seen := map[string]bool{}
	for id := txnproto.RequestID(1); int(id) <= len(byRequest); id++ {
		own := byRequest[id]
		if len(own) > len(worst) || len(own) == len(worst) && lasted(own) > lasted(worst) {
			worst = own
		}
		if len(own) == 1 || id > 16 { // a later request may be its client's last, which no attempt follows
			continue
		}
		ending := "committed"
		if own[len(own)-1].Lost() {
			ending = "given up"
		}
		seen[ending] = true
		life := &pollingLife{Life: timeline.Life{Request: id}}
		recordTimeline(t, settings, life)
		if text, want := life.Text("test", false), fmt.Sprintf("%s after %d attempts", ending, len(own)); !strings.Contains(text, want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
	if len(seen) != 2 {
		t.Errorf("the retried requests ended only as %v", seen)
	}
	if got := worstRequest(t, settings).Request; got != worst[0].Request {
		t.Errorf("the worst request is %d, want %d", got, worst[0].Request)
	}
}

// Aria's batches wait for retries only with its fallback.
func TestRetryBufferUnderAria(t *testing.T) {
	const settings = manyAborts + "protocol=aria logic=client per-client=20 "
	if with, without := runInMemory(t, settings+"retry-buffer=4"), runInMemory(t, settings); with.Digest == without.Digest {
		t.Error("the buffer has no effect")
	}
}
