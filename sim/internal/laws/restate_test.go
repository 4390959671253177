package laws

import (
	"slices"
	"strings"

	"interleave/sim"
	"interleave/sim/spec"
)

func restatement(t *trial) { pick(t, restateValues, restatePlacement, repeatAlone)(t) }

// same requires that two runs have one digest.
func (t *trial) same(what string, a, b spec.Run) {
	if t.execute(a, sim.Options{}).Digest != t.execute(b, sim.Options{}).Digest {
		t.fail(what+" changes the digest", a, b)
	}
}

// restateValues gives each value that is in effect as a flag, one at a time.
func restateValues(t *trial) {
	c := pick(t, t.draw, t.converted)()
	r := t.runs(c)[0]
	digest := t.execute(r, sim.Options{}).Digest
	for _, flag := range valuesOf(r) {
		if slices.Contains(c, flag) || slices.Contains(c, strings.Replace(flag, "=", "="+r.Protocol+".", 1)) {
			continue
		}
		runs, err := c.without(flag[:strings.LastIndex(flag, "=")]).with(flag).expand(spec.New())
		if err != nil {
			t.fail("--"+flag+" is in effect, but is refused after --"+strings.Join(c, " --")+": "+err.Error(), r)
		}
		if runs[0].Identity() != r.Identity() && t.execute(runs[0], sim.Options{}).Digest != digest {
			t.fail("adding --"+flag+" to --"+strings.Join(c, " --")+" changes the digest", r, runs[0])
		}
	}
}

// restatePlacement names the zones that the clients are in anyway.
func restatePlacement(t *trial) {
	c := t.fuzzed().without("network", "leaders", "client-zones", "ordering-zone").with(pick(t, "network=three-zones", "network=five-regions"))
	r := t.runs(c)[0]
	net, _ := r.Geography().Topology() // the run is valid
	t.same("naming all zones", r, t.runs(c.with("client-zones=" + strings.Join(net.Zones, "+")))[0])
}

// repeatAlone repeats a run of a sweep from its printed command, and from its saved settings.
func repeatAlone(t *trial) {
	r := t.runs(t.draw())[0]
	dimension := pick(t,
		command{"logic=client", "logic=node"},
		command{"replication=none", "replication=quorum"},
		command{"protocol=" + r.Protocol, "protocol=" + pick(t, "2pl", "calvin", "spanner")},
		command{"replication=raft", "requests=60", "fault=none", "fault=slow-disk=2:n1@5ms+5ms"},
	)
	r = pick(t, t.sweep(r, dimension...)...)
	alone, err := printedCommand(r).expand(spec.New())
	if err != nil || len(alone) != 1 {
		t.fail("the printed command does not give one run", r)
	}
	t.same("repeating the printed command", r, alone[0])
	t.same("saving the settings", r, t.vary(r))
}
