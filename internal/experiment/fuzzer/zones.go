package fuzzer

import (
	"slices"
	"strings"
)

// nearZones are networks of several zones that are fast enough for the shortest election timeout.
const nearZones = " rtt:a=0.1/1/2;b=1.2/0.1/0.5;c=2/0.5/0.1 rtt:a=0.1/1;b=1/0.1"

// drawZones places leaders and clients in some of the network's zones, if it has several.
func (d *drawer) drawZones() {
	layout, err := d.run.Zones()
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
