package sim

import (
	"fmt"
	"maps"
	"slices"

	"interleave/internal/base/surge"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/engine/clienthook"
	"interleave/workloads"
	"interleave/workloads/phases"
)

// timetable has the phases of a run. It is empty in a pilot run.
type timetable struct {
	given  spec.Run // the settings with their phases, whereas run.spec has those at the start
	phases []phases.Period[spec.Run]
	// thresholds has the starvation thresholds by phase. An entry is nil if those of the run apply.
	thresholds [][]result.Threshold
}

func newTimetable(s spec.Run) timetable {
	t := timetable{given: s, phases: s.Timetable().Periods}
	t.thresholds = make([][]result.Threshold, len(t.phases))
	return t
}

// newWorkloads creates the workload of each phase, or the only one.
func (r *run) newWorkloads() (*phases.Set, error) {
	if r.timetable.phases != nil {
		return r.timetable.given.Traffic().NewWorkloads()
	}
	w, err := workloads.New(r.spec.Workload, r.spec.WorkloadParam, r.generators())
	return phases.Steady(w), err
}

// load returns the phases as the clients need them.
func (t *timetable) load() (all []clienthook.Phase) {
	for i := range t.phases {
		p := &t.phases[i]
		all = append(all, clienthook.Phase{From: p.From, Clients: p.Run.Clients, Think: p.Run.Think})
	}
	return all
}

// surges returns the arrival rates of the phases as multiples of that of the first. The last lasts for as long as the clients run.
func (t *timetable) surges() (all surge.Schedule) {
	for i := range t.phases {
		p, base := &t.phases[i], t.phases[0].Run.Rate
		if p.Run.Rate == base {
			continue
		}
		all = append(all, surge.Surge{From: p.From, To: p.To, Factor: p.Run.Rate / base})
		if i == len(t.phases)-1 {
			all[len(all)-1].To = surge.Forever
		}
	}
	return all
}

// reported returns the phases as the collector needs them.
func (t *timetable) reported() (all []collect.Phase) {
	for i := range t.phases {
		p := &t.phases[i]
		all = append(all, collect.Phase{
			Name: p.Name, Settings: p.Settings, Rate: p.Run.Rate, Clients: p.Run.Clients, From: p.From, To: p.To, Thresholds: t.thresholds[i],
		})
	}
	return all
}

// changesClients reports whether the number of active clients changes.
func (t *timetable) changesClients() bool {
	return slices.ContainsFunc(t.phases, func(p phases.Period[spec.Run]) bool { return p.Run.Clients != t.phases[0].Run.Clients })
}

// measurePhases gives each phase the starvation thresholds of its own transactions, and the run the highest of any phase.
// REQUIRES: the run has those of its first phase.
func (r *run) measurePhases() error {
	const mostPilots = 16 // The phases in between get the thresholds of the run.
	t := &r.timetable
	var shapes []string
	byShape := map[string][]int{}
	for i := range t.phases {
		shape := shapeOf(&t.phases[i].Run)
		if byShape[shape] == nil {
			shapes = append(shapes, shape)
		}
		byShape[shape] = append(byShape[shape], i)
	}
	pilots := min(len(shapes), mostPilots)
	for n := range pilots {
		sharing := byShape[shapes[n*(len(shapes)-1)/max(pilots-1, 1)]]
		s := t.phases[sharing[0]].Run
		s.Clients = r.spec.Clients
		uncontended, thresholds, err := r.pilotThresholds(&s)
		if err != nil {
			return err
		}
		for _, i := range sharing {
			t.thresholds[i] = thresholds
		}
		for class, threshold := range thresholds {
			if class == len(r.thresholds) {
				r.uncontended, r.thresholds = append(r.uncontended, 0), append(r.thresholds, threshold)
			}
			r.uncontended[class] = max(r.uncontended[class], uncontended[class])
			if threshold.AfterNS > r.thresholds[class].AfterNS {
				r.thresholds[class] = threshold
			}
		}
	}
	return nil
}

// shapeOf identifies the parameters of a workload, apart from those that only choose among its keys. These have little effect on an
// idle cluster.
func shapeOf(s *spec.Run) string {
	params := maps.Clone(s.WorkloadParam)
	delete(params, "distribution")
	delete(params, "hot-offset")
	for _, c := range rng.Choosers() {
		for _, p := range c.Params {
			delete(params, p.Name)
		}
	}
	return fmt.Sprint(params) // fmt sorts the keys
}
