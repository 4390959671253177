package main

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/sim/stepwise"
	"interleave/txnproto/schedule"
)

// claim is one row of the page: what theory or a publication expects, and what decides
// whether it is so. It has runs with a judge, or schedules.
type claim struct {
	says, source string

	runs  []string // flags of `simulate run` without the seeds
	seeds int      // how many seeds each of the runs has, if not the usual number
	judge judge

	schedules []trial

	// reason is what is known of why the claim does not hold. One that has none must hold.
	reason string
}

// judge says what came out of the runs of a claim, and whether it agrees with it. The
// series are in the order of the settings: protocols beside each other for every other
// setting.
type judge func(s []series) finding

// finding is the answer to a claim.
type finding struct {
	shown  string
	holds  bool
	failed bool // it could not be measured, or a run failed its own checks
	// with and without are set for an explanation. They are its mean ratios with and without the cause.
	with, without float64
}

func failed(err error) finding { return finding{shown: err.Error(), failed: true} }

// trial is a schedule with what must become of it under each protocol, as fate says it.
type trial struct {
	schedule string
	fates    []fate
}

// fate is who waits and who aborts under a protocol: "T2 aborts", or "no wait or abort".
type fate struct{ protocol, said string }

const undisturbed = "no wait or abort"

func (c *claim) seedCount() int { return cmp.Or(c.seeds, seeds) }

// check measures the claim.
func (c *claim) check() finding {
	if len(c.schedules) > 0 {
		return tried(c.schedules)
	}
	s, err := measure(c.runs, c.seedCount())
	if err != nil {
		return failed(err)
	}
	return c.judge(s)
}

// tried runs each schedule under its protocols.
func tried(trials []trial) finding {
	var shown []string
	holds := true
	for _, t := range trials {
		s, err := schedule.Parse(t.schedule)
		if err != nil {
			return failed(err)
		}
		for _, want := range t.fates {
			r, err := stepwise.Run(want.protocol, nil, s, stepwise.Options{})
			if err != nil {
				return failed(err)
			}
			said := fateIn(r)
			holds = holds && said == want.said && r.Kept && !r.Stuck
			shown = append(shown, "`"+want.protocol+"`: "+said)
		}
	}
	return finding{shown: strings.Join(shown, lineBreak), holds: holds}
}

// fateIn says who waited and who was aborted, in this order.
func fateIn(r *stepwise.Result) string {
	var said []string
	for i := range r.Steps {
		switch s := &r.Steps[i]; s.Event {
		case stepwise.StepWaits:
			said = append(said, s.Txn.String()+" waits")
		case stepwise.StepAborted:
			said = append(said, s.Txn.String()+" aborts")
		default:
		}
	}
	return cmp.Or(strings.Join(said, ", "), undisturbed)
}

// lineBreak separates the lines of a finding.
const lineBreak = "\n"

// cell lists values under the name of their metric.
func cell(metric string, values []string) string {
	return metric + lineBreak + strings.Join(values, lineBreak)
}

// labelled prefixes a value with the name of its series, if it has one.
func (s *series) labelled(value string) string {
	if s.name == "" {
		return value
	}
	return "`" + s.name + "`: " + value
}

// list shows a figure of each series.
func list(f figure, s []series) string {
	var parts []string
	for _, x := range s {
		parts = append(parts, x.labelled(f.over(x).String()))
	}
	return cell(f.unit, parts)
}

// more expects f to be greater in the first series than in each of the others.
func more(f figure) judge {
	return func(s []series) finding {
		holds := true
		for _, other := range s[1:] {
			holds = holds && f.exceeds(s[0], other)
		}
		return finding{shown: list(f, s), holds: holds}
	}
}

// less expects f to be smaller in the first series than in each of the others.
func less(f figure) judge {
	return func(s []series) finding {
		holds := true
		for _, other := range s[1:] {
			holds = holds && f.exceeds(other, s[0])
		}
		return finding{shown: list(f, s), holds: holds}
	}
}

// within expects f in each of the other series to be that of the first, give or take a
// share: the whole interval of their ratio must lie there.
func within(share float64, f figure) judge {
	return func(s []series) finding {
		holds, shown := true, list(f, s)
		for _, other := range s[1:] {
			r := f.ratio(other, s[0])
			holds = holds && math.Abs(r.mean-1)+r.half <= share
			shown += fmt.Sprintf(lineBreak+"%s / %s: %v", other.name, s[0].name, r)
		}
		return finding{shown: shown, holds: holds}
	}
}

// widest is the half width, as a share of what is expected, above which an interval
// shows nothing.
const widest = 0.15

// equal expects f to be what theory says of each series.
func equal(f figure, theory func(s series) float64) judge {
	return func(s []series) finding {
		holds := true
		var parts []string
		for _, x := range s {
			want, got := theory(x), f.over(x)
			holds = holds && math.Abs(got.mean-want) <= got.half && got.half <= widest*want
			parts = append(parts, x.labelled(fmt.Sprintf("%v (%s)", got, number(want))))
		}
		return finding{shown: cell(f.unit+" (theory)", parts), holds: holds}
	}
}

// none expects f to be 0 in every run.
func none(f figure) judge {
	return func(s []series) finding {
		holds, committed := true, uint64(0)
		for _, x := range s {
			for _, r := range x.results {
				holds = holds && f.of(r) == 0
				committed += r.Committed
			}
		}
		return finding{shown: list(f, s) + lineBreak + fmt.Sprintf("over %d commits", committed), holds: holds}
	}
}

// some expects f to be above 0 in every series.
func some(f figure) judge {
	return func(s []series) finding {
		holds := true
		for _, x := range s {
			holds = holds && f.over(x).mean > 0
		}
		return finding{shown: list(f, s), holds: holds}
	}
}

// same expects all series to have the same figures, each request's latency included.
func same(s []series) finding {
	equal := 0
	for i, r := range s[0].results {
		if !slices.ContainsFunc(s, func(x series) bool {
			o := x.results[i]
			return o.Latency != r.Latency || o.AbortedAttempts != r.AbortedAttempts || o.WindowNS != r.WindowNS
		}) {
			equal++
		}
	}
	return finding{shown: list(throughput, s) + lineBreak + fmt.Sprintf("identical for %d of %d seeds", equal, seeds), holds: equal == seeds}
}
