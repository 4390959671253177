package repcrec

import (
	"fmt"

	"interleave/sim/stepwise/trace"
)

// read runs a read, or returns what it must wait for.
func (m *manager) read(t *txn, in instruction) *wait {
	x := m.db.variable(in.variable)
	if own := t.writes[x.index]; own != nil {
		step := m.log(in, trace.Granted, fmt.Sprintf("%s: %d (its own write)", x, own.value))
		step.Reads = []trace.Value{{ItemValue: x.holding(own.value), Writer: &t.id}}
		return nil
	}
	at := m.now
	if t.snapshot {
		at = t.began
	}
	current := x.currentAt(at)
	r := firstUp(current)
	switch {
	case len(current) == 0 && t.snapshot:
		m.abort(t, in, trace.Reason{Kind: trace.NoSnapshot, Mechanism: fmt.Sprintf(
			"every site failed between its last commit of %s and the begin of %s on line %d", x, t.name, t.began.line)})
		return nil
	case len(current) == 0:
		return &wait{variable: x, unavailable: fmt.Sprintf("a committed write of %s: every copy is down or unreadable since its recovery", x)}
	case r == nil:
		return siteWait(x, current)
	}
	if !t.snapshot {
		want := lock{holder: t}
		if w := lockWait(x, want, []*replica{r}, m.queue); w != nil {
			return w
		}
		r.grant(want)
	}
	v := r.asOf(at)
	if t.reads[x.index] != v {
		// Only a transaction that has lost its lock, and will abort, can read two versions.
		t.reads[x.index], v.readers = v, append(v.readers, t)
	}
	t.accessed(r.site, in, m.now)
	value, origin := trace.Value{ItemValue: x.holding(v.value)}, "initial value"
	if v.writer != nil {
		value.Writer, origin = &v.writer.id, "written by "+v.writer.name
	}
	step := m.log(in, trace.Granted, fmt.Sprintf("%s: %d (site %d, %s)", x, v.value, r.site.number, origin))
	step.Reads, step.Sites = []trace.Value{value}, []int{r.site.number}
	return nil
}

// write buffers a write to all available copies, or returns what it must wait for. It takes all of
// its locks or none.
func (m *manager) write(t *txn, in instruction) *wait {
	x := m.db.variable(in.variable)
	replicas := x.available()
	if len(replicas) == 0 {
		return siteWait(x, x.replicas)
	}
	if !t.snapshot {
		want := lock{t, true}
		if w := lockWait(x, want, replicas, m.queue); w != nil {
			return w
		}
		for _, r := range replicas {
			r.grant(want)
		}
	}
	for _, r := range replicas {
		t.accessed(r.site, in, m.now)
	}
	t.writes[x.index] = &pendingWrite{value: in.value, replicas: replicas}
	sites := siteNumbers(replicas)
	step := m.log(in, trace.Granted, fmt.Sprintf("writes %s at %s", x, numbered("site", sites)))
	step.Wrote, step.Sites = &trace.Value{ItemValue: x.holding(in.value), Writer: &t.id}, sites
	return nil
}

// siteWait returns a wait for any one of replicas, which are all down.
func siteWait(x *variable, replicas []*replica) *wait {
	w := &wait{variable: x, sites: siteNumbers(replicas)}
	w.unavailable = numbered("site", w.sites) + " to recover"
	if len(replicas) > 1 {
		w.unavailable = "one of " + w.unavailable
	}
	if len(replicas) < len(x.replicas) {
		w.unavailable += fmt.Sprintf(": every other site failed between its last commit of %s and the snapshot", x)
	}
	return w
}
