package fault

import (
	"slices"
	"time"
)

// Each effect returns the function that undoes it.

func forEach(ids []int, apply, undo func(id int)) (heal func()) {
	for _, id := range ids {
		apply(id)
	}
	return func() {
		for _, id := range ids {
			undo(id)
		}
	}
}

func (in *Injector) crash(_ float64, on *resolved) func() {
	return forEach(on.machines, func(n int) {
		in.cfg.Conditions.site(n).crashes++
		in.stopProcess(n)
	}, func(n int) {
		in.cfg.Conditions.site(n).crashes--
		in.restartProcess(n)
	})
}

func (in *Injector) kill(_ float64, on *resolved) func() {
	return forEach(on.nodes, func(n int) {
		in.stopProcess(n)
		in.cfg.Conditions.Kill(n)
	}, func(n int) {
		in.cfg.Conditions.Revive(n)
		in.restartProcess(n)
	})
}

func (in *Injector) stopProcess(site int) {
	if in.stops[site]++; in.stops[site] == 1 {
		in.cfg.Cluster.Crash(site)
	}
}

func (in *Injector) restartProcess(site int) {
	if in.stops[site]--; in.stops[site] == 0 {
		in.cfg.Cluster.Restart(site)
	}
}

func (in *Injector) killClients(_ float64, on *resolved) func() {
	return forEach(on.clients, func(c int) {
		if in.deaths[c]++; in.deaths[c] == 1 {
			in.cfg.Clients.Kill(c)
		}
	}, func(c int) {
		if in.deaths[c]--; in.deaths[c] == 0 {
			in.cfg.Clients.Revive(c)
		}
	})
}

func (in *Injector) pause(_ float64, on *resolved) func() {
	return forEach(on.machines, in.cfg.Conditions.Pause, in.cfg.Conditions.Resume)
}

func (in *Injector) jumpClocks(offset float64, on *resolved) func() {
	by := time.Duration(offset)
	return forEach(on.nodes, func(n int) { in.cfg.Conditions.JumpClock(n, by) }, func(n int) { in.cfg.Conditions.JumpClock(n, -by) })
}

// slowDisks recomputes the product of a node's factors, since dividing would leave rounding errors.
func (in *Injector) slowDisks(factor float64, on *resolved) func() {
	set := func(n int, factors []float64) {
		in.slowdowns[n] = factors
		in.cfg.Cluster.SlowDisk(n, combinedSlowdown(factors))
	}
	return forEach(on.machines, func(n int) { set(n, append(in.slowdowns[n], factor)) }, func(n int) {
		i := slices.Index(in.slowdowns[n], factor)
		set(n, slices.Delete(in.slowdowns[n], i, i+1))
	})
}

func combinedSlowdown(factors []float64) float64 {
	product := 1.0
	for _, f := range factors {
		product = min(float64(product*f), maxSlowdown)
	}
	return product
}

func (in *Injector) cut(_ float64, on *resolved) func() {
	return in.addLinkFaults(bothWays(LinkFault{Loss: 1}, on.a, on.b)...)
}

func (in *Injector) addLinkFaults(links ...LinkFault) func() {
	for i := range links {
		in.cfg.Conditions.AddLinkFault(&links[i])
	}
	return func() {
		for i := range links {
			in.cfg.Conditions.RemoveLinkFault(&links[i])
		}
	}
}
