package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/internal/label"
	"interleave/txnproto/wire"
)

// minOverhead is the share of latency that conflicts must take, in total, to be reported.
const minOverhead = 0.2

// overhead is a cost of conflicts, as a share of latency.
type overhead struct {
	name    string
	share   float64
	waiting bool
	note    string // the footnote that explains name, if any
}

// mainOverhead returns the largest cost of conflicts. Its share is 0 if conflicts are negligible.
func (c *contestant) mainOverhead() overhead {
	share := func(p wire.Part) float64 { return c.mean(func(r *Result) float64 { return r.Breakdown.Share(p) }) }
	wait, backoff, aborted := share(wire.PartLockWait), share(wire.PartBackoff), share(wire.PartLostAttempts)
	abortedWait := c.mean((*Result).abortedWaitShare)
	switch {
	case wait+backoff+aborted < minOverhead:
		return overhead{}
	case wait >= max(backoff, aborted):
		return overhead{name: label.Part(wire.PartLockWait), share: wait, waiting: true}
	case wait+abortedWait > max(backoff, aborted-abortedWait):
		// Deadlock victims and timeouts spend most of an aborted attempt blocked.
		return overhead{name: "all lock waits", share: wait + abortedWait, waiting: true, note: "All lock waits include those of aborted attempts."}
	case backoff >= aborted:
		return overhead{name: label.Part(wire.PartBackoff), share: backoff}
	default:
		return overhead{name: label.Part(wire.PartLostAttempts), share: aborted, note: "Time in aborted attempts includes their lock waits."}
	}
}

// abortedWaitShare estimates the share of latency that aborted attempts spent blocked, from the
// window's total lock wait time. It is 0 where that total is not comparable with the latency of
// committed requests: pipelined waits overlap, and abandoned requests have no latency.
func (r *Result) abortedWaitShare() float64 {
	b := &r.Breakdown
	if b[wire.PartLostAttempts] == 0 || r.GivenUp > 0 || r.Setting("pipeline") == "true" {
		return 0
	}
	blocked := float64(r.LockWaitNS-int64(b[wire.PartLockWait])) / float64(b[wire.PartLostAttempts])
	return min(max(blocked, 0), 1) * b.Share(wire.PartLostAttempts)
}

// overheadCell is for example "lock wait 72%", or "".
func (c *contestant) overheadCell(style layout.Styler) string {
	o := c.mainOverhead()
	text := o.name + " " + formatShare(o.share)
	switch {
	case o.share == 0:
		return ""
	case o.waiting:
		return style.Wait(text)
	default:
		return style.Bad(text)
	}
}

// overheadNote returns the footnotes that the overhead cells of the contestants need, one per line.
func overheadNote(shown []contestant) string {
	var notes []string
	for i := range shown {
		if note := shown[i].mainOverhead().note; note != "" && !slices.Contains(notes, note+"\n") {
			notes = append(notes, note+"\n")
		}
	}
	return strings.Join(notes, "")
}

// overheads lists the overhead of the fastest protocols in the last scene, for output that has no
// such column.
func (a *answer) overheads() []string {
	if len(a.scenes) == 0 || len(a.heads) > 1 || a.faulted() {
		return nil
	}
	last := &a.scenes[len(a.scenes)-1]
	shown := last.rivals()
	shown = shown[:min(len(shown), maxListed)]
	var items []string
	for i := range shown {
		if cell := shown[i].overheadCell(layout.Styler{}); cell != "" {
			items = append(items, cell+" ("+quoted(shown[i].plain)+")")
		}
	}
	if items == nil {
		return nil
	}
	return []string{strings.TrimSpace("Main overhead" + a.scope(last) + ", as a share of latency: " + strings.Join(items, ", ") + ". " + strings.ReplaceAll(overheadNote(shown), "\n", " "))}
}
