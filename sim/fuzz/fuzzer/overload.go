package fuzzer

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/kernel/fault"
)

const (
	// One case in deadlineOdds has a deadline, and one in surgeOdds a surge. Half of those with a surge have both.
	deadlineOdds, surgeOdds = 4, 6
	// surgeRequests is the approximate number of arrivals that a surge adds.
	surgeRequests = 300
)

// deadlines are in election timeouts. They range from less than a round trip to more than a failover.
var deadlines = []float64{0.002, 0.01, 0.02, 0.05, 0.05, 0.1, 0.1, 0.2, 0.2, 0.5, 1, 3}

// drawOverload adds a surge and a deadline to some cases. It uses a stream of its own, so the rest of a case does not
// depend on it.
func (d *drawer) drawOverload() {
	d.random = d.c.seed.Stream("fuzz overload")
	odds := deadlineOdds
	if d.surgeOdds > 0 && intn(d.random, d.surgeOdds) == 0 {
		d.drawSurge()
		odds = 2
	}
	if intn(d.random, odds) == 0 {
		d.drawDeadline()
	}
}

// drawSurge makes the case an open loop with a surge, if its workload allows that.
func (d *drawer) drawSurge() {
	c := d.c.without("think").without("retry-buffer").without("dedicated-clients").without("start-spread")
	length := d.run.Duration
	rate := d.run.Rate
	switch {
	case d.ordinary:
		rate = d.rate
		if d.faultFree {
			length = time.Duration(float64(d.run.Requests) / rate * float64(time.Second))
		}
	case d.faultFree:
		n := min(d.run.Requests, 2*surgeRequests) // outside the surge, few requests conflict
		c = c.with(setting{"requests", fmt.Sprint(n), true})
		rate = pick(d.random, []float64{5, 20, 100}) / d.election.Seconds()
		length = time.Duration(float64(n) / rate * float64(time.Second))
	case rate == 0:
		rate = float64(pick(d.random, requestBudgets)) / length.Seconds()
	}
	// The surge is in the first half of the run, like most other faults.
	surge := fault.Fault{Kind: fault.Surge, A: fault.Side{{Role: fault.RoleClients}}, Value: pick(d.random, []float64{2, 5, 20, 100})}
	surge.At = (length * time.Duration(intn(d.random, 25)) / 100).Round(time.Microsecond)
	surge.Duration = min(length/4, time.Duration(surgeRequests/(rate*surge.Value)*float64(time.Second))).Round(time.Microsecond)
	c = c.with(setting{"rate", fmt.Sprint(max(int(rate), 1)), true})
	c.plan = append(fault.Plan{surge}, c.plan[:min(len(c.plan), maxFaults-1)]...)
	c.plan.Sort()
	d.adopt(c)
}

// drawDeadline gives all classes one deadline, or each its own or none.
func (d *drawer) drawDeadline() {
	value := d.drawTimeLimit()
	if w, err := d.run.Traffic().NewWorkload(); err == nil && len(w.Classes()) > 1 && intn(d.random, 2) == 0 {
		terms := slices.Clone(w.Classes())
		for i := range terms {
			terms[i] += "=" + pick(d.random, []string{value, d.drawTimeLimit(), d.drawTimeLimit(), "0"})
		}
		value = strings.Join(terms, ",")
	}
	d.adopt(d.c.with(setting{name: "deadline", value: value}))
}

// drawTimeLimit returns a deadline or an attempt timeout.
func (d *drawer) drawTimeLimit() string {
	limits := deadlines
	if d.ordinary {
		limits = ordinaryDeadlines
	}
	return brief(time.Duration(pick(d.random, limits) * float64(d.election)))
}

// adopt replaces the case by c, if that is valid.
func (d *drawer) adopt(c Case) {
	if r, err := c.Run(); err == nil {
		d.c, d.run = c, r
	}
}
