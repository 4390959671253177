package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/nodes/runevent"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/followed"
	"interleave/reports/render/runtext"
	"interleave/reports/timeline"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// requestFlag is the value of --follow: the number of a request, one of its transactions, or worst.
type requestFlag struct {
	number txnproto.RequestID
	txn    txnproto.TxnID
	worst  bool
}

func (r *requestFlag) String() string {
	switch {
	case r.worst:
		return "worst"
	case r.number > 0:
		return strconv.FormatUint(uint64(r.number), 10)
	case r.txn > 0:
		return r.txn.String()
	default:
		return ""
	}
}

func (r *requestFlag) Set(s string) error {
	s = strings.ToLower(s)
	digits, isTxn := strings.CutPrefix(s, "t")
	n, err := strconv.ParseUint(strings.ReplaceAll(digits, ",", ""), 10, 63) // Reports print thousands separators.
	switch {
	case s == "worst":
		*r = requestFlag{worst: true}
	case err != nil || n == 0:
		return errInvalidValue
	case isTxn:
		*r = requestFlag{txn: txnproto.TxnID(n)}
	default:
		*r = requestFlag{number: txnproto.RequestID(n)}
	}
	return nil
}

// Type implements pflag.Value.
func (r *requestFlag) Type() string { return "number" }

func (r *requestFlag) allowed() string {
	return "a request number, a transaction such as T74, or worst"
}

// followRequest implements --follow.
func (cmd *runCommand) followRequest(c *cobra.Command) error {
	s, all, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	if err := cmd.checkFollow(all); err != nil {
		return err
	}
	sw, err := cmd.newSweep(c, s, all, plainSweep)
	if err != nil {
		return err
	}
	defer sw.close()
	return showRequest(c.Context(), sw, cmd.follow)
}

// checkFollow rejects the formats and sweeps in which the request cannot be traced.
func (cmd *runCommand) checkFollow(runs []spec.Run) error {
	switch {
	case cmd.output.format.isDataOnly():
		return badf("follow: cannot be used with --format %s: want text or --format json", cmd.output.format)
	case historyFileOf(runs) != "":
		return badf("follow: cannot be used with --history: want only one of them")
	case cmd.follow.worst:
		return nil
	case hasPeaks(runs):
		return badf("follow: request %s cannot be traced with --clients peak: want the number of clients of its run, or --follow worst", &cmd.follow)
	case cmd.out != "":
		return badf("follow: tracing request %s stores no results: want --follow worst, or no --out", &cmd.follow)
	case len(runs) > 1:
		return badf("follow: request %s is ambiguous across %d runs: want a single run, such as --protocol 2pl --distribution zipfian, or --follow worst", &cmd.follow, len(runs))
	default:
		return nil
	}
}

// showRequest replays a run to print the attempts of one request.
func showRequest(ctx context.Context, sw *sweep, request requestFlag) error {
	runs := sw.runs
	if len(runs) == 0 { // --part selected no runs, and has already printed a note.
		return nil
	}
	run, number := runs[0], request.number
	var candidates []*reports.Result // the results that the run was chosen from
	var worst *reports.Result
	var unstarted string
	if request.worst {
		var err error
		candidates, err = sw.executor.runJobs(ctx, pool.NewJobs(runs))
		if ctx.Err() != nil {
			return errInterrupted
		}
		if err != nil {
			return err
		}
		worst = worstRun(candidates)
		if run = runs[slices.Index(candidates, worst)]; worst.Peak != nil {
			if run, err = spec.StoredRun(worst.Spec, worst.Version); err != nil {
				return err
			}
		}
		slowest := &timeline.Worst{From: time.Duration(worst.WarmupNS)}
		if _, err := sw.executor.replay(ctx, run, slowest); err != nil {
			return err
		}
		number = slowest.Request()
		if waited := slowest.Unstarted(); waited > 0 {
			unstarted = fmt.Sprintf("a request waited %s and never started; this is the slowest that did start\n", units.Time(int64(waited)))
		}
	}
	if request.txn > 0 {
		var err error
		if number, err = requestOf(ctx, sw.executor, run, request.txn); err != nil {
			return err
		}
	}
	workload, err := run.Traffic().NewWorkload()
	if err != nil {
		return err
	}
	life := &timeline.Life{Request: number}
	if w, ok := workload.(txnproto.KeyNamer); ok {
		life.KeyName = w.KeyName
	}
	result, events, err := replayRequest(ctx, sw.executor, run, life)
	if err != nil {
		return err
	}
	if len(life.Own) == 0 && life.Abandoned() {
		return badf("follow: request %d reached its deadline before its first attempt: want a request that started, or worst", number)
	}
	if len(life.Own) == 0 {
		return badf("follow: request %d did not start in this run: want a number from 1 to %d", number, life.Newest())
	}
	if worst != nil && worst.Peak != nil {
		result = result.AtPeak(*worst.Peak).AskedFor(worst.Settings().Request)
	}
	title := runtext.NameAmong(candidates, result)
	if sw.svg != "" {
		if err := sw.env.writeFile("svg", sw.svg, life.SVG(title)); err != nil {
			return err
		}
	}
	report := followed.New(run.Command(), life, events)
	if sw.output.format == formatJSON {
		return sw.env.showJSON("follow", report)
	}
	var text layout.Styled
	err = life.WriteText(&text, title, sw.output.details)
	sw.env.show(unstarted + text.String() + report.DoubtText())
	return err
}

// maxRequestEvents limits the attempts, doubts, faults and leader changes that --follow records.
const maxRequestEvents = 100_000

// replayRequest records the request of life. If the run has faults, it also returns the request's events.
func replayRequest(ctx context.Context, e *executor, run spec.Run, life *timeline.Life) (*reports.Result, *runevent.Recording, error) {
	recorder, keeper := runevent.NewRequestRecorder(maxRequestEvents, life.Request), timeline.Keeper(life)
	if run.Faults().Any() {
		ctx, keeper = runevent.NewContext(ctx, recorder), wholeRun{life}
	}
	result, err := e.replay(ctx, run, keeper)
	return result, recorder.Recording(), err
}

// wholeRun keeps a replay from stopping early. A participant can be in doubt long after the client has its outcome.
type wholeRun struct{ *timeline.Life }

// Enough implements timeline.Keeper.
func (w wholeRun) Enough(now, oldest event.Time) bool {
	w.Life.Enough(now, oldest) // it discards what it no longer needs
	return false
}

// txnFinder is a timeline.Keeper that finds the request of a transaction.
type txnFinder struct {
	txn, newest txnproto.TxnID
	request     txnproto.RequestID
}

// Keep implements timeline.Keeper.
func (f *txnFinder) Keep(a *timeline.Attempt) {
	if f.newest = max(f.newest, a.Txn); a.Txn == f.txn {
		f.request = a.Request
	}
}

// Enough implements timeline.Keeper.
func (f *txnFinder) Enough(_, _ event.Time) bool { return f.request > 0 }

// requestOf returns the request of which txn is an attempt.
func requestOf(ctx context.Context, e *executor, run spec.Run, txn txnproto.TxnID) (txnproto.RequestID, error) {
	f := &txnFinder{txn: txn}
	if _, err := e.replay(ctx, run, f); err != nil || f.request > 0 {
		return f.request, err
	}
	if txn < f.newest { // its number was drawn as a timestamp
		return 0, badf("follow: this run has no transaction %v: want one that its output names, or a request number", txn)
	}
	return 0, badf("follow: transaction %v did not start in this run: want one up to %v", txn, f.newest)
}

// worstRun returns the run whose starvation the summary names as the worst. If it names none, as with
// faults, the overall starved share decides, and then the maximum latency.
func worstRun(results []*reports.Result) *reports.Result {
	if victim, in := rank.Arrange(rank.ByThroughput, results).WorstStarvation(); in != nil {
		return victim.Run
	}
	return slices.MaxFunc(results, func(x, y *reports.Result) int {
		return cmp.Or(cmp.Compare(x.Starved, y.Starved), cmp.Compare(x.Latency.MaxNS, y.Latency.MaxNS))
	})
}
