package spec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/txnproto"
	"interleave/workloads"
)

// A protocol can have defaults of its own; see txnproto.Protocol.Defaults. A sweep chooses the protocol
// last, so they are applied when a run is otherwise complete.

// defaultable are the settings for which a protocol can have its own default.
var defaultable = []string{"logic", leaderSyncName}

// protocolDefault returns the default that the run's protocol has for a setting, or "".
func (r *Run) protocolDefault(setting string) string {
	if p, ok := txnproto.ProtocolNamed(r.Protocol); ok {
		return p.Defaults[setting]
	}
	return ""
}

// applyProtocolDefaults sets what the spec leaves to the run's protocol.
func (s *Spec) applyProtocolDefaults(r *Run) error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok || len(p.Defaults) == 0 {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(p.Defaults)) {
		if !slices.Contains(defaultable, name) {
			return fmt.Errorf("protocol %s: default: %q is not allowed: want one of %s", p.Name, name, strings.Join(defaultable, ", "))
		}
		if f, _ := fieldNamed(name); !s.isGiven(name) {
			if err := f.set(r, s.valuesIn(f, r)[0]); err != nil {
				return fmt.Errorf("protocol %s: default: %w", p.Name, err)
			}
		}
	}
	return nil
}

// isDefaultEverywhere reports whether a value is the field's default in all runs, so that giving it
// changes nothing.
func (s *Spec) isDefaultEverywhere(f *Field, value string) bool {
	return value == f.Default && !slices.ContainsFunc(s.given["protocol"].values, func(name string) bool {
		return (&Run{Protocol: name}).protocolDefault(f.Name) != ""
	})
}

// valuesIn returns the values that f takes in the runs that are as r is so far.
func (s *Spec) valuesIn(f *Field, r *Run) []string {
	if g, ok := s.given[f.Name]; ok {
		return g.values
	}
	if d := s.formerDefault(f.Name, r); d != "" {
		return f.list(d)
	}
	if f.Name == "duration" {
		if d := s.durationOfPlans(r); d != "" {
			return []string{d}
		}
	}
	if one, ok := oneServer[f.Name]; ok && r.runsSQL() && !s.asksForMore() {
		return []string{one}
	}
	if d := f.defaultIn(r); d != "" {
		if f.Name == "distribution" {
			d = s.tunable(d)
		}
		return f.list(d)
	}
	return nil
}

// complete is Run.complete with the settings and defaults of the protocol, which a sweep chooses last.
func (s *Spec) complete(r *Run) error {
	if err := s.applyProtocolDefaults(r); err != nil {
		return err
	}
	if r.system() != nil && !s.isGiven("clock-skew") {
		r.ClockSkew = systemClockSkew
	}
	if err := r.takeParams(); err != nil {
		return err
	}
	s.applyFormerParams(r)
	// The fixed settings depend on the parameters, and decide which other settings are used.
	if err := cmp.Or(r.ApplyFixedSettings(), r.complete()); err != nil {
		return err
	}
	if s.isGiven(versionName) {
		// Releases that placed leaders by node called that "any".
		s.applyFormerSettings(r, func(name string) bool { return s.isGiven(name) && (name != "leaders" || r.Leaders != zones.Any) })
	}
	return nil
}

// complete gives a run whose settings are chosen the rest: parameters of its own, and
// nothing that it has no use for.
func (r *Run) complete() error {
	if r.Duration > 0 {
		r.Requests = 0
	}
	if err := r.dropUnused(); err != nil {
		return err
	}
	return r.takeParams()
}

// dropUnused sets what the run has no use for to its default.
func (r *Run) dropUnused() error {
	for i := range fieldTable {
		f := &fieldTable[i]
		if f.shorthand || f.Kind == KindMap || f.usedIn(r) || r.fixes(f.Name) {
			continue
		}
		if err := f.set(r, f.first()); err != nil {
			return err
		}
	}
	for name := range r.WorkloadParam { // order: each is looked at alone
		if !r.uses(name) {
			delete(r.WorkloadParam, name)
		}
	}
	return nil
}

// takeParams keeps what concerns the run's protocol among the parameters, under
// its full name, and completes those of the workload that have a field of their own.
func (r *Run) takeParams() error {
	p, err := ProtocolNamed(r.Protocol)
	if err != nil {
		return err
	}
	params := map[string]string{}
	for k, v := range r.Param { // order: into a map; a full name wins below
		if !strings.Contains(k, ".") && hasParam(p.Params, k) {
			params[r.Protocol+"."+k] = v
		}
	}
	for k, v := range r.Param { // order: into a map
		if owner, _, ok := strings.Cut(k, "."); ok && owner == r.Protocol {
			params[k] = v
		}
	}
	r.Param = params
	if len(params) == 0 {
		r.Param = nil
	}
	for i := range fieldTable {
		f := &fieldTable[i]
		if f.shorthand && r.WorkloadParam[f.Name] == "" && r.uses(f.Name) {
			if err := f.set(r, r.paramDefault(f.Name)); err != nil {
				return err
			}
		}
	}
	return nil
}

// reset gives the selected settings their defaults.
func (r *Run) reset(selected func(*Field) bool) {
	for i := range fieldTable {
		if f := &fieldTable[i]; selected(f) && !f.About && !f.shorthand && f.Kind != KindMap {
			_ = f.set(r, f.defaultIn(r)) // a default is valid
		}
	}
}

// oneServer is what runs SQL, unless one of these settings is given another value, or replicas.
var oneServer = map[string]string{"shards": "1", "machines": "1", "replication": "none"}

// asksForMore reports whether more than one server is asked for.
func (s *Spec) asksForMore() bool {
	for name, one := range oneServer { // order: any will do
		if g, ok := s.given[name]; ok && !slices.Equal(g.values, []string{one}) {
			return true
		}
	}
	_, ok := s.given["replicas"]
	return ok
}

// onOneServer reports whether the run is as SQL is run where nobody asks for more machines.
func (r *Run) onOneServer() bool {
	return r.runsSQL() && r.Shards == 1 && r.Machines == 1 && r.Replication == "none"
}

// defaultIn is the default in the runs that are as r is so far: workloads made for a
// number of clients or requests have it, and a core mix has its distribution.
func (f *Field) defaultIn(r *Run) string {
	if d := r.protocolDefault(f.Name); d != "" {
		return d
	}
	return f.commonDefaultIn(r)
}

// commonDefaultIn is defaultIn for a protocol without defaults of its own.
func (f *Field) commonDefaultIn(r *Run) string {
	own := 0
	switch f.Name {
	case "clients":
		own = workloadInfo(r.Workload).Clients
	case "requests":
		own = workloadInfo(r.Workload).Requests
		switch {
		case r.PerClient > 0:
			own = r.FiniteRequests()
		case own > 0:
		case r.Precision > 0:
			own = mostForPrecision
		default:
			own = r.requestsOfClients()
		}
	case "warmup":
		if workloadInfo(r.Workload).Requests > 0 || r.PerClient > 0 {
			return "0s" // or the work would be done before it is counted
		}
		if w := r.warmupOfClients(); w > 0 {
			return units.Duration(w)
		}
	case "clock-skew":
		return r.defaultClockSkew()
	case "logic":
		if r.runsSQL() {
			return "node" // a server runs the statements
		}
	case "distribution":
		if d := workloads.CoreDistribution(r.WorkloadParam["mix"]); d != "" {
			return d
		}
	}
	if own > 0 {
		return strconv.Itoa(own)
	}
	return f.Default
}

// mostForPrecision is how many requests a run may take until it is as precise as it should be.
const mostForPrecision = 200_000

// The more clients there are, the longer it takes until the slowest requests are among those
// that end. Until then, throughput is that of the quick ones: with 256 clients on skewed keys it
// falls by half within two seconds.
const (
	fewestRequests    = 2000
	shortestWarmup    = 100 * time.Millisecond
	clientsOfDefaults = 24 // up to so many, the defaults of the table hold
	requestsPerClient = 40
	warmupPerClient   = 8 * time.Millisecond
	// longestOwnWarmup keeps runs of many thousand clients cheap. They say themselves when it
	// was too short.
	longestOwnWarmup = 10 * time.Second
	mostOwnRequests  = 100_000
)

// manyClients reports whether the run is a closed loop of more clients than the table's
// defaults are made for.
func (r *Run) manyClients() bool { return r.Rate == 0 && r.Clients > clientsOfDefaults }

// requestsOfClients is how many requests a run of many clients has by default, 0: as many as others.
func (r *Run) requestsOfClients() int {
	n := min(requestsPerClient*r.Clients, mostOwnRequests)
	if !r.manyClients() || n <= fewestRequests {
		return 0
	}
	return n
}

// warmupOfClients is the warm-up of a run of many clients by default, 0: that of others. A run
// whose length is given keeps most of it for the window.
func (r *Run) warmupOfClients() time.Duration {
	w := min(time.Duration(r.Clients)*warmupPerClient, longestOwnWarmup)
	if r.Duration > 0 {
		w = min(w, r.Duration/4)
	}
	if !r.manyClients() || w <= shortestWarmup {
		return 0
	}
	return w
}
