package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// request is a flag that takes the number of a request, or worst.
type request struct {
	number txnproto.RequestID
	worst  bool
}

func (r *request) String() string {
	switch {
	case r.worst:
		return "worst"
	case r.number > 0:
		return strconv.FormatUint(uint64(r.number), 10)
	default:
		return ""
	}
}

func (r *request) Set(s string) error {
	n, err := strconv.ParseUint(strings.ReplaceAll(s, ",", ""), 10, 63) // reports group digits
	if s = strings.ToLower(s); s != "worst" && (err != nil || n == 0) {
		return errNotWanted
	}
	*r = request{txnproto.RequestID(n), s == "worst"}
	return nil
}

// Type implements pflag.Value.
func (r *request) Type() string { return "number" }

func (r *request) wanted() string { return "a request number or worst" }

// checkFiles makes sure that the pictures and the trace can be written, and that each is of
// what it can show.
func (o *outputFlags) checkFiles(runs []spec.Run) error {
	if err := o.checkFollow(runs); err != nil {
		return err
	}
	if o.trace != "" && len(runs) > 1 {
		return badf("trace: %s cannot hold %d runs: want a single run, such as --protocol 2pl --distribution zipfian", o.trace, len(runs))
	}
	taken := map[string]string{}
	for _, f := range [][2]string{{"history", historyOf(runs)}, {"html", o.html}, {"svg", o.svg}, {"trace", o.trace}} {
		if f[1] == "" {
			continue
		}
		if other := taken[filepath.Clean(f[1])]; other != "" {
			return badf("%s: %s is also the output of --%s: want a different file", f[0], f[1], other)
		}
		taken[filepath.Clean(f[1])] = f[0]
		if f[0] == "history" || f[0] == "html" { // looked at elsewhere
			continue
		}
		if err := atomicfile.CheckWritable(f[0], f[1]); err != nil {
			return err
		}
	}
	return o.view.check()
}

// historyOf is where the histories of runs go: "" where none is wanted, or there is no run.
func historyOf(runs []spec.Run) string {
	if len(runs) == 0 {
		return ""
	}
	return runs[0].History
}

// checkFollow refuses what does not go together with a request.
func (o *outputFlags) checkFollow(runs []spec.Run) error {
	switch {
	case o.follow.String() == "":
		return nil
	case o.format != "answer" && o.format != "table", o.html != "", o.figures != "", o.trace != "":
		return badf("follow: cannot be used with --format, --html, --figures or --trace: want --svg for a diagram")
	case historyOf(runs) != "":
		return badf("follow: cannot be used with --history: want only one of them")
	case !o.follow.worst && o.out != "":
		return badf("follow: tracing request %s stores no results: want --follow worst, or no --out", &o.follow)
	case len(runs) > 1 && !o.follow.worst:
		return badf("follow: request %s is ambiguous across %d runs: want a single run, such as --protocol 2pl --distribution zipfian, or --follow worst", &o.follow, len(runs))
	default:
		return nil
	}
}

// follow tells the life of a request. Its run is made again for that, with a recorder.
func (a *app) follow(ctx context.Context, runs []spec.Run, o *outputFlags) error {
	run, number := runs[0], o.follow.number
	var others []*reports.Result // that the run was chosen from
	if o.follow.worst {
		var err error
		if run, number, others, err = a.worst(ctx, runs, o); err != nil {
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
	result, err := a.watch(ctx, run, life)
	if err != nil {
		return err
	}
	if len(life.Own) == 0 {
		return badf("follow: request %d did not start in this run: want a number from 1 to %d", number, life.Newest())
	}
	title := reports.NameAmong(others, result)
	if o.svg != "" {
		if err := atomicfile.Write(o.svg, atomicfile.OwnPart, life.SVG(title)); err != nil {
			return fmt.Errorf("svg: %w", err)
		}
	}
	var text layout.Styled
	err = life.WriteText(&text, title, o.details)
	a.show(text.String())
	return err
}

// watch carries out a run again for a keeper, up to where that has enough.
func (a *app) watch(ctx context.Context, run spec.Run, k timeline.Keeper) (*reports.Result, error) {
	run.DataDir, run.History, run.Check = "", "", false
	meter := pool.NewMeter(a.err, 1)
	defer meter.Stop()
	progress := func(done, total int64) { meter.Progress(0, done, total) }
	result, err := a.run(ctx, run, sim.Options{Progress: progress, Timeline: timeline.New(k)})
	switch {
	case ctx.Err() != nil:
		return nil, exit.Interrupted("interrupted")
	case err != nil && !errors.Is(err, sim.ErrInterrupted):
		return nil, pool.RunError(err, run.Command())
	}
	return result, nil
}

// worst finds the request that fared worst in the run in which most starved. It returns the
// results of all runs too.
func (a *app) worst(ctx context.Context, runs []spec.Run, o *outputFlags) (spec.Run, txnproto.RequestID, []*reports.Result, error) {
	jobs := pool.NewJobs(runs)
	results, err := a.performMissing(ctx, jobs, o)
	if ctx.Err() != nil {
		return runs[0], 0, nil, exit.Interrupted("interrupted")
	}
	if err != nil {
		return runs[0], 0, nil, err
	}
	at := 0
	for i, r := range results {
		if moreStarved(r, results[at]) > 0 {
			at = i
		}
	}
	for _, s := range results[at].StarvedBy {
		if s.Attempts > 0 { // else it never left the queue
			return runs[at], txnproto.RequestID(s.Request), results, nil
		}
	}
	w := &timeline.Worst{From: time.Duration(results[at].WarmupNS)}
	_, err = a.watch(ctx, runs[at], w)
	return runs[at], w.Request(), results, err
}

// moreStarved compares two runs as the report does that says who starved most and, where none
// did, by their slowest requests.
func moreStarved(x, y *reports.Result) int {
	return cmp.Or(cmp.Compare(x.Starved, y.Starved), cmp.Compare(x.Latency.MaxNS, y.Latency.MaxNS))
}
