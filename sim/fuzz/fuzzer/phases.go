package fuzzer

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/units"
)

// phaseOdds is the number of cases among which one has phases.
const phaseOdds = 5

// phaseChanges are settings for a phase. Validation refuses those that the case's workload or load cannot take.
var phaseChanges = strings.Fields(`theta=0 theta=1.2 distribution=uniform distribution=zipfian,theta=0.99 distribution=latest
	distribution=moving-hotspot,every=20ms distribution=moving-hotspot,every=3 hot-offset=0.5 ops=1 ops=3 mix=a mix=d read=0 read=1
	insert=0.3 delete=0.2 scan=0.3,scan-length-max=3 rollback=0.3 txn-shards=1 multi-home=0.5 audit=0 audit=0.4 remote-lines=0.5
	transactions=new-order=1,delivery=1 transactions=send-payment=1,balance=1`)

// drawPhases divides some cases into phases. It uses a stream of its own, so the rest of a case does not depend on it.
func (d *drawer) drawPhases() {
	d.random = d.c.seed.Stream("fuzz phases")
	if intn(d.random, phaseOdds) > 0 {
		return
	}
	c := d.c
	if _, counted := c.get("requests"); counted { // Phases need a duration, in which a think time or the rate bounds the requests.
		perSecond, think := d.run.Rate, max(d.run.Think.Mean(), d.election/50)
		if slices.ContainsFunc(dominantCosts, func(s setting) bool { return slices.Contains(c.settings, s) }) {
			c, perSecond, think = c.without("rate"), 0, time.Second // A run that ends before its first request counts as stalled.
		}
		if perSecond == 0 {
			c, perSecond = c.with(setting{"think", "exp:" + brief(think), true}), float64(d.run.Clients)/think.Seconds()
		}
		c = c.without("requests")
		c.length = time.Duration(float64(d.run.Requests) / perSecond * float64(time.Second))
	}
	c.phases = make([]string, pick(d.random, []int{2, 3, 3, 5, 12}))
	d.adopt(c)
	for i := range d.c.phases {
		for range redraws {
			c := d.c
			c.phases = slices.Clone(c.phases)
			c.phases[i] += "," + d.drawPhaseChange()
			d.adopt(c)
		}
	}
}

// drawPhaseChange returns a setting for a phase, which at most doubles the load.
func (d *drawer) drawPhaseChange() string {
	factor := pick(d.random, []float64{0.1, 0.5, 2})
	switch kind := intn(d.random, 8); {
	case kind == 0 && d.run.Rate > 0:
		return fmt.Sprint("rate=", d.run.Rate*factor)
	case kind == 0:
		return "think=exp:" + brief(time.Duration(float64(d.run.Think.Mean())/factor))
	case kind == 1:
		return fmt.Sprint("clients=", max(1, int(float64(d.run.Clients)*factor)))
	case kind == 2:
		w, _ := d.run.Traffic().NewWorkload() // the run is valid
		return fmt.Sprint("weight.", pick(d.random, w.Classes()), "=", pick(d.random, []int{0, 100}))
	default:
		return pick(d.random, slices.DeleteFunc(slices.Clone(phaseChanges), func(change string) bool {
			name, _, _ := strings.Cut(change, "=")
			return d.ordinary && ordinaryRules[name].excluded != ""
		}))
	}
}

// phasesOver returns the setting that divides a duration equally among the phases of c.
func (c Case) phasesOver(d time.Duration) setting {
	length := max(d/time.Duration(len(c.phases)), time.Millisecond).Round(time.Millisecond)
	var texts []string
	for i, settings := range c.phases {
		texts = append(texts, fmt.Sprintf("p%d:%s:%s", i+1, units.Duration(length), settings))
	}
	return setting{name: "phases", value: strings.Join(texts, ";")}
}
