package fuzzer

import (
	"slices"
	"strconv"
	"strings"

	"interleave/workloads"
)

// nearZones are networks of several zones that are fast enough for the shortest election timeout.
const nearZones = " rtt:a=0.1/1/2;b=1.2/0.1/0.5;c=2/0.5/0.1 rtt:a=0.1/1;b=1/0.1"

// drawZones places leaders and clients in some of the network's zones, if it has several.
func (d *drawer) drawZones() {
	layout, err := d.run.Geography().Zones()
	if err != nil || len(layout.Names) < 2 {
		return
	}
	subsets := func(chance float64) rule {
		r := rule{chance: chance}
		for range redraws {
			zones := []string{pick(d.random, layout.Names)}
			if other := pick(d.random, layout.Names); !slices.Contains(zones, other) && intn(d.random, 2) == 0 {
				zones = append(zones, other)
			}
			r.values = append(r.values, strings.Join(zones, "+"))
		}
		return r
	}
	d.draw("leaders", "", subsets(0.7))
	d.draw("client-zones", "", subsets(0.4))
}

// drawHomes gives some cases home regions, if their workload and placement allow it. It draws from a stream of its
// own, so the other cases do not depend on it.
func (d *drawer) drawHomes() {
	own := d.c.seed.Stream("fuzz homes")
	layout, err := d.run.Geography().Zones()
	if err != nil || len(layout.Names) < 2 || intn(own, 2) == 0 {
		return
	}
	before, run := d.c, d.run
	// Homes change the defaults of the cluster, to which the other settings have been fitted.
	d.try(setting{"machines", strconv.Itoa(max(run.Machines, len(layout.Names))), true})
	d.try(setting{"shards", strconv.Itoa(len(layout.Names) * (1 + intn(own, 2))), true})
	d.try(setting{"replicas", strconv.Itoa(run.Replicas), true})
	multi := d.try(setting{"workload-param", workloads.MultiHomeParam + "=" + pick(own, []string{"0", "0.2", "0.5"}), false})
	foreign := intn(own, 2) == 0 && d.try(setting{"workload-param", workloads.ForeignHomeParam + "=0.3", false})
	if !multi && !foreign {
		d.c, d.run = before, run
	}
}

// drawDelayAndWeights lengthens the links between zones, and gives weights to the zones of the clients. It
// comes near the end of a case, so it does not affect the earlier draws.
func (d *drawer) drawDelayAndWeights() {
	list := d.run.Geography().ReportedZones()
	if list == nil {
		return
	}
	d.draw("region-delay", "", sometimes("0.005T 0.02T").withChance(0.2))
	for i := range list {
		list[i] += ":" + pick(d.random, []string{"1", "2", "5"})
	}
	d.draw("client-zones", "", sometimes(strings.Join(list, "+")).withChance(0.3))
}
