package gate

import (
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// These constants size the follow-up runs of one bound on one run. Their cost is counted in simulated messages, which
// is deterministic, and roughly proportional to CPU time.
const (
	lengthFactor = 3   // each longer run is so many times as long as the previous one
	ampleClients = 512 // so many clients are ample, unless the run has chosen over half as many

	// The budget is the lower of these two, except that it always allows one longer run.
	budgetFactor   = 40 // times the cost of the run itself
	budgetMessages = 5_000_000
)

// seedCounts are the numbers of seeds whose mean is tested.
var seedCounts = []int{1, 3, 5, 8, 12, 18, 27}

// Judgement is the verdict on a bound for one run, and the evidence for it.
//
// A run is only one sample of its configuration. Where the user left its seed, length or clients to us, and other choices
// could give another verdict, [Settle] asks for follow-up runs, in a series of trials. A trial with more clients or a longer run
// replaces the previous evidence, and one with more seeds adds to it. The series ends when the verdict is clear, or the budget is spent.
// It depends only on the bound and the results, so it is the same whatever other follow-up runs the result has.
type Judgement struct {
	Verdict Verdict
	// Reason is set if the verdict does not follow from the value.
	Reason
	Trial
	// Runs are those of the Trial, and Decisive is the one with the worst verdict.
	Runs     []*result.Result
	Decisive *result.Result
	// Value is the mean over Runs if IsMean is set, and otherwise the value of Decisive, which decides alone.
	Value   float64
	IsMean  bool
	Defined bool
	// Noisy is set if the sampling error leaves the verdict open. The true value may lie anywhere from Low to High.
	Noisy     bool
	Low, High float64
	// OverBudget is set if the verdict is inconclusive because the next trial would cost too much.
	OverBudget bool
	// Wanted has the follow-up runs that are needed next, if they are missing. They may change the verdict.
	Wanted []note.Changes

	effort float64 // the length of Runs together, as a multiple of that of the run that is judged
}

// Trial says how the runs of a judgement differ from the run that is judged. The zero value stands for that run alone.
type Trial struct {
	Clients    int           // 0 if they are unchanged
	Duration   time.Duration // 0 if the length is unchanged
	AddedSeeds int
}

// changes returns the changes of each run of the trial. Its seeds follow that of the run that is judged.
func (t Trial) changes(seed rng.Seed) []note.Changes {
	var common note.Changes
	if t.Clients > 0 {
		common = common.Set("clients", strconv.Itoa(t.Clients)).Set("add-clients", "false")
	}
	if t.Duration > 0 {
		common = common.Set("duration", units.Duration(t.Duration))
	}
	all := []note.Changes{common}
	for i := range uint64(t.AddedSeeds) {
		all = append(all, common.Set("seed", strconv.FormatUint(uint64(seed)+1+i, 10)))
	}
	return all
}

// Settle tests a run against a bound, with the help of its follow-up runs.
func Settle(c metric.Comparison, r *result.Result) Judgement {
	own := cost(r)
	budget := max(min(budgetFactor*own, budgetMessages), lengthFactor*own)
	var spent uint64
	var shorter *Judgement // the last one whose runs were shorter than those of j
	j := judgeTrial(c, r, Trial{}, []*result.Result{r}, nil)
	for {
		next, estimate := j.nextTrial(c, r)
		if estimate == 0 && !j.Noisy {
			return j
		}
		if estimate == 0 || spent+estimate > budget {
			// Runs without an event meet a bound of zero, and so must meet any that is higher.
			j.conclude(c, j.Value == 0 && j.Verdict == Met)
			j.OverBudget = j.Verdict == Inconclusive
			return j
		}
		var runs []*result.Result
		for _, changes := range next.changes(r.Settings().Seed) {
			switch run := r.FollowUp(changes); {
			case run == nil:
				j.Wanted = append(j.Wanted, changes)
			case slices.Contains(j.Runs, run):
				runs = append(runs, run)
			default:
				runs, spent = append(runs, run), spent+cost(run)
			}
		}
		if j.Wanted != nil {
			j.conclude(c, false)
			return j
		}
		if next.Duration > 2*lengthOf(j.Decisive) {
			shorter = new(j)
		}
		j = judgeTrial(c, r, next, runs, shorter)
	}
}

// conclude gives the verdict that stands if no further runs are made. It is inconclusive unless the only doubt is noise, and that is
// within the lastMargins or accepted.
func (j *Judgement) conclude(c metric.Comparison, acceptsNoise bool) {
	if j.Noisy && (acceptsNoise || forbidsAny(c) || isClear(c, *j, lastMargins)) && !j.wantsClients(c) {
		j.Noisy = false
	} else {
		j.Verdict = Inconclusive
	}
}

func lengthOf(r *result.Result) time.Duration { return time.Duration(r.WarmupNS + r.WindowNS) }

// cost counts the messages of runs, weighted by the CPU time that they take.
func cost(runs ...*result.Result) (messages uint64) {
	const ofRaftLibrary, ofOtherProcess = 2, 10
	for _, r := range runs {
		n := max(r.Resources.MessageCount, 1)
		if r.ProtocolFile != nil {
			n *= ofOtherProcess
		} else if r.HadFailures() {
			n *= ofRaftLibrary
		}
		messages += n
	}
	return messages
}

// judgeTrial judges the runs of a trial for r. shorter is the judgement of shorter runs, or nil.
func judgeTrial(c metric.Comparison, r *result.Result, t Trial, runs []*result.Result, shorter *Judgement) Judgement {
	const slightGrowth = 1.25
	j := Judgement{Trial: t, Runs: runs}
	// A run whose value is undefined or invalid spoils the mean. So does one with an event that the bound forbids.
	for _, run := range runs {
		j.effort += stats.Ratio(lengthOf(run), lengthOf(r))
		value, defined := c.Metric.Of(run)
		verdict, why := Judge(c, run)
		if run != r && run.Verdict.Failed() { // The table does not show this failure, so the verdict must.
			verdict, why = Missed, Reason{Finding: finding.Failed}
		}
		if verdict == Inconclusive && why.Finding == "" && !why.LastingBias() && shorter != nil && value <= slightGrowth*shorter.Value {
			verdict, why = Met, Reason{} // The value seemed to grow with the length of the run, but has not.
		}
		decides := !defined || !why.Valid() || verdict == Missed && (forbidsAny(c) || Against(c, run).LastingBias())
		if decides && (j.Decisive == nil || verdict > j.Verdict) {
			j.Verdict, j.Reason, j.Decisive, j.Value, j.Defined = verdict, why, run, value, defined
		}
	}
	if j.Decisive != nil {
		return j
	}
	j.Decisive, j.IsMean = runs[0], len(runs) > 1
	j.Value, j.Defined = metric.Mean(c.Metric, runs)
	if !c.Holds(j.Value) {
		j.Verdict = Missed
	}
	// What the user gave is the experiment, so its value is exact if nothing that could change it is left to us.
	if mayFollowUp(c, r) && (choosesSeed(r) || choosesLength(r) && lengthReducesNoise(c, r)) {
		j.Low, j.High = plausibleRange(c.Metric, runs, shorter)
		j.Noisy = !isClear(c, j, usualMargins)
	}
	return j
}

// nextTrial returns the trial that may settle a doubt, and an estimate of its cost. That is 0 if there is no doubt, or no such trial.
func (j *Judgement) nextTrial(c metric.Comparison, r *result.Result) (_ Trial, estimate uint64) {
	next, s := j.Trial, j.Decisive.Settings()
	if !mayFollowUp(c, r) {
		return next, 0
	}
	length := (lengthOf(j.Decisive) + time.Millisecond - 1).Truncate(time.Millisecond)
	if j.Duration > 0 {
		length = j.Duration
	}
	maySetLength := choosesLength(r) && s.Warmup < length && lengthFactor*length < s.MaxVirtualTime/2
	mayLengthen := maySetLength && (!c.Metric.Total || forbidsAny(c))
	ample := j.Trial
	if j.Clients == 0 && choosesClients(s) { // A longer run needs them too, or it would search for its clients again.
		ample.Clients = min(max(ampleClients, 2*s.Clients), s.MaxOpen)
	}
	switch {
	case mayLengthen && (j.endedTooSoon(c) || (j.Noisy || j.wantsClients(c)) && lengthReducesNoise(c, r)):
		ample.Duration = lengthFactor * length
		return ample, lengthFactor * cost(j.Runs...)
	case j.wantsClients(c):
		if maySetLength { // The default length would grow with the clients.
			ample.Duration = length
		}
		return ample, cost(j.Runs...)
	}
	at := slices.Index(seedCounts, len(j.Runs))
	if !j.Noisy || !choosesSeed(r) || at == len(seedCounts)-1 {
		return next, 0
	}
	next.AddedSeeds = seedCounts[at+1] - 1
	return next, uint64(next.AddedSeeds-j.AddedSeeds) * cost(j.Runs[0])
}

// endedTooSoon reports whether the value is invalid or undefined for a reason that a longer run may remove.
func (j *Judgement) endedTooSoon(c metric.Comparison) bool {
	isShort := j.Decisive.Outcome().Has(EndedTooSoon)
	if !j.Defined && j.Valid() { // A class may have had too few requests for the metric.
		k := j.Decisive.MeasuredClass(c.Metric.Class)
		return isShort || c.Metric.PerClass && k != nil && (k.Committed > 0 || k.Requests() > 0 && j.Duration == 0)
	}
	return j.Verdict == Inconclusive && (isShort || j.Bias != 0 || j.NeedsLongerRuns())
}

// mayFollowUp is false for a run that cannot be simulated again, that has failed anyway, or whose metric only describes it.
func mayFollowUp(c metric.Comparison, r *result.Result) bool {
	return r.Measured == nil && !r.Verdict.Failed() && c.Metric.Better != metric.Neither
}

// lengthReducesNoise is false where a longer run would dilute the effect of a fault, or raise a total or a maximum above a bound
// that allows for some.
func lengthReducesNoise(c metric.Comparison, r *result.Result) bool {
	return (isAverage(c.Metric) || forbidsAny(c)) && !r.Faulted()
}

func choosesSeed(r *result.Result) bool { return !r.Settings().WasGiven("seed") }

// choosesLength reports whether the length of a run is a default or a minimum.
func choosesLength(r *result.Result) bool {
	s := r.Settings()
	if s.ExtendsRequests() {
		return true
	}
	// The stopping rule does not extend a run with faults, although its length may be the default.
	_, isFinite := r.Measure(metric.All, metric.Makespan)
	return r.Faulted() && r.Phases == nil && !isFinite && !slices.ContainsFunc(LengthSettings, s.WasGiven)
}

// LengthSettings are those by which a user fixes the length of a run.
var LengthSettings = []string{"requests", "duration", "precision", "per-client", "extend"}

// choosesClients reports whether the concurrency of an open loop is limited by a number of clients that the user did not give.
func choosesClients(s *settings.Values) bool {
	return s.Rate > 0 && s.AddClients && s.Clients < s.MaxOpen && (s.MPL == 0 || s.MPL > s.Clients)
}

// wantsClients reports whether a bound may be met only because the clients that the run chose acted as admission control.
func (j *Judgement) wantsClients(c metric.Comparison) bool {
	waits := func(class string) bool {
		k := j.Decisive.MeasuredClass(class)
		return k != nil && k.Breakdown.Share(wire.PartAdmission) >= runset.NoticeableWait
	}
	return j.Verdict != Missed && j.Clients == 0 && choosesClients(j.Decisive.Settings()) && (waits(metric.All) || waits(c.Metric.Class))
}
