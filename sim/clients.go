package sim

import (
	"context"
	"errors"
	"slices"
	"time"

	"interleave/internal/base/protofile"
	"interleave/nodes/runevent"
	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
	"interleave/sim/internal/footprint"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// This file chooses the number of clients of an open loop that leaves it open. The run starts again with twice as many for
// as long as their number is its bottleneck, so its events are those of the run with the final number given.
//
// If requests wait for a client while the cluster is nearly idle, more clients are certain to help, and the run is cut short. Otherwise
// the clients may act as admission control, so the run finishes, and a run with more replaces it only if that does better.
// An outage occupies any number of clients, but their number decides how fast its backlog drains, so it is followed by a run with ample clients.

// errFewClients cuts short a run that is certain to need more clients.
var errFewClients = errors.New("the run needs more clients")

// throughputNoise is the factor within which the throughputs of two short runs count as equal.
const throughputNoise = 1.05

// load is the number of clients with which a run is executed.
type load struct {
	clients int
	mayGrow bool // the run may end with errFewClients
}

// runAddingClients is Run for a spec that AddsClients.
func runAddingClients(ctx context.Context, s spec.Run, opt Options) (*reports.Result, error) {
	hasOutputs := !opt.canRepeat() || opt.History != nil || opt.Final != nil || opt.Checked != nil || s.DataDir != "" || runevent.FromContext(ctx) != nil
	// The model of Raft finds the same number several times faster, unless the calls to a protocol's process dominate.
	modelIsFaster := needsLibrary(&s, &opt) && HasExactModel(&s) && protofile.Named(s.Protocol) == nil
	if !hasOutputs && !modelIsFaster {
		return searchClients(ctx, s, opt)
	}
	silent := s
	silent.DataDir = ""
	found, err := searchClients(runevent.NewContext(ctx, nil), silent, Options{Progress: opt.Progress, RaftModel: true, plantBug: opt.plantBug})
	if err != nil {
		return found, err
	}
	return runUnder(ctx, s, opt, load{clients: found.Settings().Clients})
}

// searchClients returns the result with the last number of clients that was an improvement.
func searchClients(ctx context.Context, s spec.Run, opt Options) (best *reports.Result, err error) {
	clients := s.Clients
	zones, _ := s.Geography().Zones() // Run has validated them.
	for len(zones.ClientZones(clients)) < len(zones.ClientZones(zones.Cycle())) && canDouble(s, clients) {
		clients *= 2
	}
	for ; ; clients *= 2 {
		mayGrow := canDouble(s, clients)
		next, err := runUnder(ctx, s, opt, load{clients, mayGrow})
		switch {
		case errors.Is(err, errFewClients):
			continue
		case err != nil:
			return next, err
		case best != nil && !improves(next, best):
			return tryManyClients(ctx, s, opt, best, next)
		case !mayGrow || !mayLackClients(next, s.CPUWakeup > 0):
			return next, nil
		case best == nil && hadOutage(next):
			if ample, err := tryAmpleClients(ctx, s, opt, next); ample != nil || err != nil {
				return ample, err
			}
		}
		best = next
	}
}

// tryAmpleClients returns a run with a client for every request of the backlog that an outage left in few. That saves the
// doublings between them. It returns nil if so many clients do worse, because their requests conflict.
//
// REQUIRES: canDouble holds for the clients of few.
func tryAmpleClients(ctx context.Context, s spec.Run, opt Options, few *reports.Result) (*reports.Result, error) {
	backlog := int(s.Rate * time.Duration(few.Latency.MaxNS).Seconds()) // the arrivals during the longest wait
	clients := 2 * few.Settings().Clients
	for clients < backlog && canDouble(s, clients) {
		clients *= 2
	}
	ample, err := runUnder(ctx, s, opt, load{clients: clients})
	if err != nil {
		return ample, err
	}
	// Ample clients also win a tie, since they keep serving the shards that are available.
	if improves(ample, few) || recoveredFromOutage(ample) && !improves(few, ample) {
		return ample, nil
	}
	return nil, nil
}

func hadOutage(r *reports.Result) bool {
	return r.Availability != nil && r.Availability.UnavailableNS > 0
}

func recoveredFromOutage(r *reports.Result) bool {
	return !r.Verdict.Failed() && hadOutage(r) && r.Availability.RecoveryNS != nil
}

// relativeRecovery returns the time to recover as a multiple of the unavailable time. Unlike the latency, it hardly depends on
// how long an election happens to take.
//
// REQUIRES: recoveredFromOutage(r).
func relativeRecovery(r *reports.Result) float64 {
	return float64(*r.Availability.RecoveryNS) / float64(r.Availability.UnavailableNS)
}

// tryManyClients returns a run with far more clients than last if that sustains a load which best narrowly fails, and otherwise
// best. Near the capacity, one doubling gains less than the noise of a short run, although several together close the gap.
// They are made at once, because the runs between them are the slowest to decide. A run that still falls behind is
// discarded: its many clients let easy requests overtake contended ones, so its throughput overstates the capacity.
func tryManyClients(ctx context.Context, s spec.Run, opt Options, best, last *reports.Result) (*reports.Result, error) {
	const withinReach, doublings = 0.75, 4
	clients := last.Settings().Clients
	if steady.Of(best).Sustained() || last.Throughput < float64(withinReach*s.Rate) ||
		!canDouble(s, clients) || !mayLackClients(last, s.CPUWakeup > 0) {
		return best, nil
	}
	for i := 0; i < doublings && canDouble(s, clients); i++ {
		clients *= 2
	}
	many, err := runUnder(ctx, s, opt, load{clients: clients})
	if err != nil || improves(many, best) && (many.Verdict.Failed() || steady.Of(many).Sustained()) {
		return many, err
	}
	return best, nil
}

// canDouble reports whether s could use twice the given number of clients.
func canDouble(s spec.Run, clients int) bool {
	s.RaiseClients(2 * clients)
	estimate := footprint.Of(&s)
	return clients < s.MaxOpen && estimate.Check() == nil && spec.CheckClockRange(&s) == nil
}

// mayLackClients reports whether arrivals waited for a client, and nothing else is known to have held them up.
func mayLackClients(r *reports.Result, sharesWakeups bool) bool {
	waits := func(k result.Class) bool { return k.Breakdown.Share(wire.PartAdmission) >= runset.NoticeableWait }
	waitsInPhase := func(p result.Phase) bool { return waits(p.Class) }
	// With very many clients, a run can end before any request that has queued is served.
	clients := uint64(r.Settings().Clients)
	endsInFirstRound := r.Committed < clients && r.Unfinished > clients
	queued := endsInFirstRound || r.Breakdown.Share(wire.PartAdmission) >= runset.NoticeableWait ||
		slices.ContainsFunc(r.ZoneClasses(), waits) || slices.ContainsFunc(r.Phases, waitsInPhase)
	if !queued || r.Verdict.Failed() {
		return false
	}
	// More clients can raise the throughput by at most the inverse of the pressure. That matters even where overload is
	// certain, because a sweep reports the throughput of such a run as the capacity.
	const atLimit = 0.95
	p := pressure(r)
	if !sharesWakeups { // Otherwise, even a busy CPU serves more requests if more are waiting.
		p = max(p, runset.HighestUtilization(r))
	}
	return p < atLimit
}

// pressure returns the highest of the shares that grow at least in proportion to throughput, and that cannot exceed 1: the
// utilization of the admission limit, the abort ratio, and the share of time that attempts are blocked.
func pressure(r *reports.Result) float64 {
	backoff := r.Breakdown.Share(wire.PartBackoff)
	running := 1 - r.Breakdown.Share(wire.PartAdmission) - backoff
	blocked := runset.ConflictShare(r) - backoff - r.Breakdown.Share(wire.PartLostAttempts)
	p := max(r.AbortRatio, blocked/running)
	if mpl := r.Settings().MPL; mpl > 0 { // by Little's law
		p = max(p, r.Throughput*running*float64(r.Latency.MeanNS)/1e9/float64(mpl))
	}
	return p
}

// improves reports whether a run with more clients should replace one with fewer. It does if it fails a check, so that
// the failure is reported.
func improves(more, fewer *reports.Result) bool {
	if more.Verdict.Failed() {
		return !more.Verdict.NoProgress() && more.Verdict != result.VerdictVirtualTimeBound
	}
	switch sustained := steady.Of(more).Sustained(); {
	case sustained != steady.Of(fewer).Sustained():
		return sustained
	case recoveredFromOutage(more) && recoveredFromOutage(fewer):
		return float64(throughputNoise*relativeRecovery(more)) < relativeRecovery(fewer)
	case sustained && float64(throughputNoise*more.Throughput) > fewer.Throughput:
		return more.Latency.MeanNS < fewer.Latency.MeanNS
	default:
		return more.Throughput > float64(throughputNoise*fewer.Throughput)
	}
}

// needsMoreClients reports whether the requests so far have queued for a client, and were then served almost as fast as in
// an idle cluster.
func (s *requestStats) needsMoreClients() bool {
	// A busy log doubles the time of a commit, which waits for the previous sync, without limiting throughput.
	const longWait, slightSlowdown = 0.1, 2.5
	if f := s.faults; f.plan.HasFailures() && len(f.injector.Log()) > 0 {
		return false // A failure may have held the clients up.
	}
	service := s.Response - s.admission
	return s.admission > float64(longWait*s.Response) && service < float64(slightSlowdown*s.alone) &&
		s.Blocking+s.Restarts < float64(result.Contended*service)
}
