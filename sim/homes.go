package sim

import (
	"strconv"

	"interleave/reports/analysis/collect"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/workloads"
)

// The type homes holds the home regions of a run.
type homes struct {
	*txnproto.Homes                  // nil if the run has no home regions
	chosen          bool             // the workload chooses its rows by their home region
	tracker         *localityTracker // nil unless results are reported by locality
}

// place determines the run's home regions, and passes them to the workload.
//
// REQUIRES: r.placement is set.
func (h *homes) place(r *run) (err error) {
	h.Homes, err = r.spec.Geography().Homes(r.placement)
	for _, workload := range r.workloads.Instances {
		if w, ok := workload.(txnproto.Homed); ok && h.Homes != nil && err == nil {
			h.chosen, err = w.SetHomes(h.Homes)
		}
	}
	if r.pilot == nil && r.spec.Geography().ReportedLocalities() != nil {
		h.tracker = &localityTracker{homes: h, attempts: make([]homeSet, r.spec.Clients), requests: collect.NewByRequest[accessedHomes](r.spec.Clients)}
	}
	return err
}

// homeOfRow returns the home region of the row with key k.
func (h *homes) homeOfRow(k txnproto.Key) int { return h.OfShard[h.ShardOf(k)] }

// classifier returns the classifier of requests by locality (local, foreign or multi-home), or nil if the run does
// not report localities.
func (h *homes) classifier() collect.Classifier {
	if h.tracker == nil {
		return nil
	}
	return h.tracker
}

// observe adds the localityTracker, if there is one, to the observers of the clients' programs.
func (h *homes) observe(cfg *client.Config) {
	if h.tracker != nil {
		h.tracker.next, cfg.Programs = cfg.Programs, h.tracker
	}
}

// makePilotForeign changes a pilot run so that its single-home transactions access a foreign region instead of the
// client's own region. The reason is that local transactions can be a hundred times as fast as foreign and
// multi-home ones. A starvation threshold derived from local transactions would count all the others as starved.
// makePilotForeign does nothing if the workload has only local transactions.
func makePilotForeign(p *spec.Run) {
	params := p.WorkloadParam
	positive := func(name string) bool { return params[name] != "" && params[name] != "0" }
	if positive(workloads.MultiHomeParam) || positive(workloads.ForeignHomeParam) {
		multi, _ := strconv.ParseFloat(params[workloads.MultiHomeParam], 64)
		params[workloads.ForeignHomeParam] = strconv.FormatFloat(1-multi, 'g', -1, 64)
	}
}
