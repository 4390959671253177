package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/phases"
)

type period = phases.Period[Run]

// HasPhases reports whether the setting phases is set.
func (r *Run) HasPhases() bool { return r.phases.list != nil }

// changesOverTime reports whether the run has several phases, and is thus not meant to reach a steady state.
func changesOverTime(r *Run) bool { return len(r.phases.list) > 1 }

// Timetable returns the phases of the run, each with its settings.
func (r *Run) Timetable() phases.Timetable[Run] {
	return phases.Timetable[Run]{Periods: periodsOf(r), Start: atStart(r)}
}

func periodsOf(r *Run) []period {
	var all []period
	var from time.Duration
	for _, p := range r.phases.list {
		resolved := period{Name: p.name, From: from, To: from + p.duration, Run: r.Clone()}
		p.applyTo(&resolved)
		all, from = append(all, resolved), resolved.To
	}
	return all
}

func (p *phase) applyTo(resolved *period) {
	r := &resolved.Run
	r.phases = phaseList{}
	if r.WorkloadParam == nil {
		r.WorkloadParam = map[string]string{}
	}
	// A core mix and fractions exclude each other, so either replaces the other.
	for _, share := range settingtable.OperationShares {
		if p.get(share) != "" && workloads.CoreDistribution(r.WorkloadParam["mix"]) != "" {
			delete(r.WorkloadParam, "mix")
		}
		if workloads.CoreDistribution(p.get("mix")) != "" {
			delete(r.WorkloadParam, share)
		}
	}
	if p.settings != nil {
		resolved.Settings = map[string]string{}
	}
	for _, c := range p.settings {
		resolved.Settings[c.Setting] = c.Value
		class, isWeight := strings.CutPrefix(c.Setting, weightPrefix)
		switch {
		case isWeight:
			weight, _ := strconv.ParseFloat(c.Value, 64) // The parser has validated all values.
			resolved.Weights = append(resolved.Weights, phases.Weight{Class: class, Value: weight})
		case slices.Contains(loadOfPhase, c.Setting):
			f, _ := fieldNamed(c.Setting)
			_ = f.set(r, c.Value)
		default:
			r.WorkloadParam[c.Setting] = c.Value
		}
	}
}

// atStart returns Timetable.Start.
func atStart(r *Run) Run {
	if !r.HasPhases() {
		return *r
	}
	first := period{Run: r.Clone()}
	r.phases.list[0].applyTo(&first)
	for _, p := range r.phases.list {
		clients, _ := strconv.Atoi(p.get("clients"))
		first.Run.Clients = max(first.Run.Clients, cmp.Or(clients, r.Clients))
	}
	return first.Run
}

// workloadSettings returns the settings of p that are parameters of the workload.
func (p *phase) workloadSettings() []Change {
	return slices.DeleteFunc(slices.Clone(p.settings), func(c Change) bool {
		return slices.Contains(loadOfPhase, c.Setting) || strings.HasPrefix(c.Setting, weightPrefix)
	})
}

// all reports whether there are phases, and each of them gives a setting.
func (l *phaseList) all(setting string) bool {
	return l.list != nil && !slices.ContainsFunc(l.list, func(p phase) bool { return p.get(setting) == "" })
}

func (l *phaseList) duration() (sum time.Duration) {
	for _, p := range l.list {
		sum += p.duration
	}
	return sum
}

// phaseDefault returns the default that the phases of a partially built run imply for a setting, or "".
func phaseDefault(r *Run, setting string) string {
	l := &r.phases
	switch {
	case l.list == nil:
	case setting == "duration":
		return units.Duration(l.duration())
	case setting == "warmup" && changesOverTime(r): // It leaves most of the first phase to be measured.
		return units.Duration(min(max(baseWarmup, scaledWarmup(r.Clients, r.Rate, 0)), l.list[0].duration/4))
	case setting == "clients" && l.all(setting):
		return strconv.Itoa(atStart(r).Clients)
	case (setting == "rate" || setting == "distribution") && l.all(setting):
		return l.list[0].get(setting)
	case setting == "distribution" && slices.ContainsFunc(l.list, func(p phase) bool { return p.get("theta") != "" && p.get(setting) == "" }):
		return "zipfian"
	}
	return ""
}

// checkPhaseLength rejects another length for a run with phases.
func (a assignments) checkPhaseLength() error {
	if !a.has(phasesName) {
		return nil
	}
	var r Run
	f, _ := fieldNamed(phasesName)
	if _ = f.set(&r, a.get(phasesName)); !r.HasPhases() { // The parser has validated it.
		return nil
	}
	for _, name := range []string{"duration", "requests", "precision", "per-client"} {
		if v := a.get(name); a.has(name) && v != "0" && v != phaseDefault(&r, name) {
			return conflictf([]string{name, phasesName}, "%s cannot be given with %v, which make the run last %s: leave it out",
				a.brief(name), message.Setting(phasesName), phaseDefault(&r, "duration"))
		}
	}
	return nil
}

// checkPhases rejects the changes that a run cannot make. checkWorkload covers those of the workload's data.
func (v *validator) checkPhases() error {
	r := v.run
	switch info := workloadInfo(r.Workload); {
	case !r.HasPhases():
		return nil
	case r.Peak:
		return conflictf([]string{"clients", phasesName}, "peak cannot be used with phases, under which throughput is not steady: want a number")
	case info.Clients > 0 || info.Requests > 0 || r.PerClient > 0:
		return inapplicablef(phasesName, "workload", "workload %s has a fixed set of requests, which no phase can change: want another workload", r.Workload)
	}
	for i, p := range periodsOf(r) {
		given := &r.phases.list[i]
		err := cmp.Or(checkPhaseLoad(r, &p), checkPhaseParams(r, &p.Run, given.workloadSettings()))
		if err != nil {
			return conflictOf([]string{phasesName}, given.errorf("%w", err))
		}
	}
	start := atStart(r)
	return CheckClockRange(&start)
}

func checkPhaseLoad(r *Run, p *period) error {
	gives := func(setting string) bool { return p.Settings[setting] != "" }
	in, open := &p.Run, r.Rate > 0
	switch {
	case gives("rate") && !open && in.Rate > 0:
		return message.Errorf("rate would turn a closed loop into an open one: want %v for the other phases", message.Setting("rate"))
	case open && in.Rate < minRate:
		return fmt.Errorf("rate is %v, but an open loop cannot become a closed one: want at least %v", in.Rate, minRate)
	case open && gives("think"), open && gives("clients") && in.Clients != r.Clients:
		return errors.New("the arrivals of an open loop do not depend on clients or think: want rate")
	case in.Clients != r.Clients && r.RetryBuffer > 1:
		return message.Errorf("clients cannot change with %v, which may hold the requests of a client that stops: want the run's %d", message.Setting("retry-buffer"), r.Clients)
	case r.DedicatedClients && !open && (in.Clients != r.Clients || p.Weights != nil || gives("classes") || gives("transactions") || gives("audit")):
		return message.Errorf("the clients and the weights cannot change with %v, which divides the clients once: want one of the two", message.Setting(dedicatedName))
	case in.Geography().hasHomes() != r.Geography().hasHomes() || !slices.Equal(in.Geography().ReportedLocalities(), r.Geography().ReportedLocalities()):
		return errors.New("it would give the rows home regions: want multi-home or foreign-home for the whole run too")
	default:
		return nil
	}
}

// checkPhaseParams checks the parameters that a phase gives. in is the run in that phase.
func checkPhaseParams(r, in *Run, given []Change) error {
	declared := workloadParams(r.Workload)
	for _, c := range given {
		switch {
		case isSQL(r.Workload):
			return fmt.Errorf("%s cannot change, because the SQL is loaded once: want weight.SCRIPT, %s", c.Setting, strings.Join(loadOfPhase, ", "))
		case !hasParam(declared, c.Setting):
			return fmt.Errorf("workload %s has no parameter %s: want one of %s", r.Workload, c.Setting, paramNames(declared))
		case !in.Traffic().uses(c.Setting):
			return message.Errorf("%s has no effect with %v: want one of %s",
				c.Setting, message.Name("distribution", in.Get("distribution")), strings.Join(distributionsWith[c.Setting], ", "))
		}
	}
	return nil
}

// checkPhaseInserts rejects a workload of another module whose new rows would have the same keys in each phase.
func checkPhaseInserts(r *Run) error {
	set, err := r.Traffic().NewWorkloads() // The check changes their state.
	if err != nil {
		return err
	}
	if err := set.CheckInserts(); err != nil {
		return inapplicablef(phasesName, "workload", "workload %s cannot have phases: %v", r.Workload, err)
	}
	return nil
}

// phaseNotes returns a note on each setting that the phases make idle, and on each of their parameters that is.
func (u usage) phaseNotes() (texts []string) {
	if len(u.runs) == 0 || !u.runs[0].HasPhases() {
		return nil
	}
	r := &u.runs[0]
	for _, c := range r.phases.list[0].settings {
		key := c.Setting
		if !slices.Contains(loadOfPhase, key) {
			key = workloadParamKeys([]string{key})[0]
		}
		if u.given[key].source >= fromSpecFile && u.given.has(key) && r.phases.all(c.Setting) && u.given.get(key) != c.Value {
			texts = append(texts, u.given.describe(key)+" has no effect, because every phase sets it")
		}
	}
	noted := map[string]bool{}
	for i, p := range periodsOf(r) {
		owner := paramOwnersOf(&p.Run)[0]
		for _, c := range r.phases.list[i].settings {
			d := param.Find(owner.declared, c.Setting)
			if d == nil || noted[c.Setting] || !param.IsConditional(d) {
				continue
			}
			if need := param.Unmet(d, owner.context()); need != nil {
				noted[c.Setting] = true
				texts = append(texts, fmt.Sprintf("phases: %s has no effect in phase %s; it needs %s", c.Setting, p.Name, need.Want))
			}
		}
	}
	return texts
}

// metInPhase reports whether a phase of r meets the conditions of a parameter. owner is its index in paramOwnersOf.
func metInPhase(r *Run, owner int, d *txnproto.Param) bool {
	return slices.ContainsFunc(periodsOf(r), func(p period) bool { return param.Unmet(d, paramOwnersOf(&p.Run)[owner].context()) == nil })
}
