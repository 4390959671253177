package cli

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// requestFlag is the value of --follow: the number of a request, or worst.
type requestFlag struct {
	number txnproto.RequestID
	worst  bool
}

func (r *requestFlag) isSet() bool { return r.worst || r.number > 0 }

func (r *requestFlag) String() string {
	switch {
	case r.worst:
		return "worst"
	case r.number > 0:
		return strconv.FormatUint(uint64(r.number), 10)
	default:
		return ""
	}
}

func (r *requestFlag) Set(s string) error {
	n, err := strconv.ParseUint(strings.ReplaceAll(s, ",", ""), 10, 63) // Reports print thousands separators.
	if s = strings.ToLower(s); s != "worst" && (err != nil || n == 0) {
		return errInvalidValue
	}
	*r = requestFlag{txnproto.RequestID(n), s == "worst"}
	return nil
}

// Type implements pflag.Value.
func (r *requestFlag) Type() string { return "number" }

func (r *requestFlag) allowed() string { return "a request number or worst" }

// followRequest implements --follow. It replays a run to print the attempts of one request.
func followRequest(ctx context.Context, sw *sweep, runs []spec.Run, request requestFlag) error {
	if len(runs) == 0 { // --part selected no runs, and has already printed a note.
		return nil
	}
	run, number := runs[0], request.number
	var candidates []*reports.Result // the results that the run was chosen from
	var worst *reports.Result
	if request.worst {
		var err error
		candidates, err = sw.executor.runJobs(ctx, pool.NewJobs(runs))
		if ctx.Err() != nil {
			return errInterrupted
		}
		if err != nil {
			return err
		}
		var class string
		worst, class = worstRun(candidates)
		if run = runs[slices.Index(candidates, worst)]; worst.Peak != nil {
			if run, err = spec.StoredRun(worst.Spec, worst.Version); err != nil {
				return err
			}
		}
		if number, err = worstRequest(ctx, sw.executor, run, worst, class); err != nil {
			return err
		}
	}
	workload, err := run.NewWorkload()
	if err != nil {
		return err
	}
	life := &timeline.Life{Request: number}
	if w, ok := workload.(txnproto.KeyNamer); ok {
		life.KeyName = w.KeyName
	}
	result, err := sw.executor.replay(ctx, run, life)
	if err != nil {
		return err
	}
	if len(life.Own) == 0 {
		return badf("follow: request %d did not start in this run: want a number from 1 to %d", number, life.Newest())
	}
	if worst != nil && worst.Peak != nil {
		result = result.AtPeak(*worst.Peak)
	}
	title := reports.NameAmong(candidates, result)
	if sw.svg != "" {
		if err := writeFile("svg", sw.svg, life.SVG(title)); err != nil {
			return err
		}
	}
	var text layout.Styled
	err = life.WriteText(&text, title, sw.output.details)
	sw.env.show(text.String())
	return err
}

// worstRequest returns the most starved request of a run or, if none starved, the slowest one. Among those that the
// result lists, it prefers a request of the given class.
func worstRequest(ctx context.Context, e *executor, run spec.Run, result *reports.Result, class string) (txnproto.RequestID, error) {
	// A request without attempts never left the queue.
	started := slices.DeleteFunc(slices.Clone(result.StarvedBy), func(s reports.Starved) bool { return s.Attempts == 0 })
	if len(started) > 0 {
		i := max(0, slices.IndexFunc(started, func(s reports.Starved) bool { return s.Class == class }))
		return txnproto.RequestID(started[i].Request), nil
	}
	w := &timeline.Worst{From: time.Duration(result.WarmupNS)}
	_, err := e.replay(ctx, run, w)
	return w.Request(), err
}

// worstRun returns the run and the class whose starvation the summary names as the worst. If it names none, as with
// faults, the starved share of all requests decides, and then the maximum latency.
func worstRun(results []*reports.Result) (r *reports.Result, class string) {
	if victim, in := rank.Arrange(rank.ByThroughput, results).WorstStarvation(); in != nil {
		return victim.Run, victim.Class
	}
	return slices.MaxFunc(results, func(x, y *reports.Result) int {
		return cmp.Or(cmp.Compare(x.Starved, y.Starved), cmp.Compare(x.Latency.MaxNS, y.Latency.MaxNS))
	}), ""
}
