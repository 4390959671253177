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
	"interleave/txnproto"
	"interleave/workloads"
)

// defaults supplies the values of the settings that a spec does not give. A default can depend on the
// spec's version, on the other given settings, and on the values already chosen for a run.
type defaults struct {
	given     assignments
	upgrade   upgrader
	protocols []string // those of the named rows, if they are the default
	// givenNames is the origin.given that all runs share.
	givenNames []string
}

func defaultsOf(given assignments) defaults {
	d := defaults{given: given, upgrade: upgraderOf(given), givenNames: given.givenSettings()}
	if !given.has("protocol") && given.has(rowsName) {
		d.protocols = given.rowProtocols()
	}
	return d
}

// defaultable lists the settings for which a protocol can declare its own default in
// txnproto.Protocol.Defaults.
var defaultable = fieldTable.names(func(f *Field) bool { return f.row.Defaultable })

// protocolDefault returns a protocol's own default for a setting, or "" if it has none.
func protocolDefault(protocol, setting string) string {
	if p, ok := txnproto.ProtocolNamed(protocol); ok {
		return p.Defaults[setting]
	}
	return ""
}

// applyProtocol applies the protocol's own defaults, and the machinery of its rivals, to the settings that are not given.
func (d defaults) applyProtocol(r *Run) error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok {
		return nil
	}
	for _, name := range machinery {
		if !d.given.has(name) && d.given.rivalsDefault(name, r) != "" {
			d.setAgain(name, r)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(p.Defaults)) {
		if !slices.Contains(defaultable, name) {
			return fmt.Errorf("protocol %s: default: %q is not allowed: want one of %s", p.Name, name, strings.Join(defaultable, ", "))
		}
		if f, _ := fieldNamed(name); !d.given.has(name) {
			if err := f.set(r, d.values(f, r)[0]); err != nil {
				return fmt.Errorf("protocol %s: default: %w", p.Name, err)
			}
		}
	}
	return nil
}

// values returns the values to sweep for f, given the partially built run r: the explicit ones, or
// else the default.
func (d defaults) values(f *Field, r *Run) []string {
	if g, ok := d.given[f.Name]; ok && f.Name == seedName {
		return d.given.seeds()
	} else if ok {
		return g.values
	}
	if f.Name == "protocol" && d.protocols != nil {
		return d.protocols
	}
	if v := d.upgrade.formerDefault(f.Name, r); v != "" && phaseDefault(r, f.Name) == "" {
		return f.splitDefault(v)
	}
	// Timeouts and retransmissions have a cost, which the baseline of a fault plan must have too.
	if f.Name == failureDetectionName && d.given.plansFailures() {
		return []string{"true"}
	}
	if f.Name == "duration" && !r.HasPhases() {
		if v := d.faultPlanDuration(r); v != "" {
			return []string{v}
		}
	}
	if f.Name == "warmup" { // All plans of a sweep get the same warm-up, like the same duration.
		usual, _ := time.ParseDuration(f.defaultIn(r))
		return []string{units.Duration(r.Faults().warmupBefore(append([]string{r.Fault}, d.given["fault"].values...), usual))}
	}
	if one, ok := oneServer[f.Name]; ok && isSQL(r.Workload) && !d.clusterRequested() {
		return []string{one}
	}
	if f.Name == "shards" && d.given.needsShardsForCopies(r) {
		return []string{shardsOfCopies(r)}
	}
	if v := cmp.Or(d.given.rivalsDefault(f.Name, r), f.defaultIn(r)); v != "" {
		if f.Name == "distribution" && v == f.Default {
			v = cmp.Or(d.given.impliedDistribution(), v)
		} else if f.Name == "distribution" {
			v = d.given.tunableDistribution(v)
		}
		return f.splitDefault(v)
	}
	return nil
}

// complete finishes a run whose swept settings are all chosen. A sweep chooses the protocol last, so
// this applies the protocol's defaults and fixed settings. It then resets the settings that the run
// does not use.
func (d defaults) complete(r *Run) error {
	if err := d.applyProtocol(r); err != nil {
		return err
	}
	d.applyRegions(r)
	if systemNamed(r.Protocol) != nil && !d.given.has("clock-skew") {
		r.ClockSkew = systemClockSkew
	}
	if err := fieldTable.completeParams(r); err != nil {
		return err
	}
	d.implyParams(r)
	d.chooseWaitClause(r)
	d.upgrade.applyParams(r)
	d.keepSmallBankMix(r)
	if r.Duration > 0 {
		r.Requests = 0
	}
	// The fixed settings depend on the parameters, and decide which other settings are used.
	if err := cmp.Or(r.ApplyFixedSettings(), fieldTable.resetUnused(r), fieldTable.completeParams(r)); err != nil {
		return err
	}
	d.upgrade.applySettings(r)
	d.chooseBackoffMax(r)
	if !d.given.has("leaders") && impliedDefault(r, "leaders") != "" { // a sweep chooses the clients' zones later
		d.setAgain("leaders", r)
	}
	d.coverHotSet(r)
	d.chooseAddClients(r)
	d.chooseExtension(r)
	d.chooseShorten(r)
	d.chooseRunLength(r)
	d.chooseStarvationRule(r)
	r.origin = newOrigin(r, d.givenNames)
	return nil
}

// setAgain gives a setting with a single value that value, or its default, whether or not r uses it.
func (d defaults) setAgain(name string, r *Run) {
	f, _ := fieldNamed(name)
	_ = f.set(r, d.values(f, r)[0]) // the parser has validated it
}

// keepSmallBankMix gives SmallBank its default mix in a sweep whose parameter transactions is meant for TPC-C.
func (d defaults) keepSmallBankMix(r *Run) {
	const name = "transactions"
	if mix := r.WorkloadParam[name]; mix != "" && r.Workload == "smallbank" && slices.Contains(d.given["workload"].values, "tpcc") {
		if _, err := workloads.New(r.Workload, map[string]string{name: mix}, 1); err != nil {
			delete(r.WorkloadParam, name)
		}
	}
}

// resetUnused resets the settings that the run does not use to their defaults, and removes its unused
// workload parameters.
func (t table) resetUnused(r *Run) error {
	for i := range t {
		f := &t[i]
		if f.shorthand || f.Kind == KindMap || f.usedIn(r) || isFixed(r, f.Name) {
			continue
		}
		if err := f.set(r, f.firstDefault()); err != nil {
			return err
		}
	}
	for name := range r.WorkloadParam { // order: each entry is kept or deleted independently of the others
		if !r.Traffic().uses(name) {
			delete(r.WorkloadParam, name)
		}
	}
	return nil
}

// completeParams keeps only the parameters of the run's protocol and policies, under their full names, and sets the
// defaults of the workload parameters that have a setting of their own.
func (t table) completeParams(r *Run) error {
	if _, err := ProtocolNamed(r.Protocol); err != nil {
		return err
	}
	r.Param = r.Policies().OwnParams()
	for i := range t {
		f := &t[i]
		if f.shorthand && r.WorkloadParam[f.Name] == "" && r.Traffic().uses(f.Name) {
			if err := f.set(r, r.Traffic().defaultOf(f.Name)); err != nil {
				return err
			}
		}
	}
	return nil
}

// reset resets the selected settings to their defaults.
func (t table) reset(r *Run, selected func(*Field) bool) {
	for i := range t {
		if f := &t[i]; selected(f) && !f.About && !f.shorthand && f.Kind != KindMap {
			_ = f.set(r, f.defaultIn(r)) // a default is valid
			r.origin.forget(f.Name)
		}
	}
}

// oneServer holds the defaults of an SQL workload, which runs on a single server unless a cluster is
// requested.
var oneServer = map[string]string{"shards": "1", "machines": "1", "replication": "none"}

// clusterRequested reports whether the spec asks for a cluster: it gives replicas or regions, or it gives a setting in
// oneServer a value other than the one listed there.
func (d defaults) clusterRequested() bool {
	for name, one := range oneServer { // order: the result is true whichever entry matches first
		if g, ok := d.given[name]; ok && !slices.Equal(g.values, []string{one}) {
			return true
		}
	}
	return d.given.has("replicas") || d.given.has(regionsName)
}

// onOneServer reports whether the run is an SQL workload with the settings of oneServer.
func onOneServer(r *Run) bool {
	return isSQL(r.Workload) && r.Regions == "" && r.Shards == 1 && r.Machines == 1 && r.Replication == "none"
}

// defaultIn returns the default of the setting in the partially built run r. For example, some
// workloads specify their number of clients or requests, and a YCSB core mix implies a distribution.
func (f *Field) defaultIn(r *Run) string {
	if d := cmp.Or(protocolDefault(r.Protocol, f.Name), impliedDefault(r, f.Name)); d != "" {
		return d
	}
	if f.Name == "machines" && !r.Geography().hasHomes() {
		return cmp.Or(nodesOfNetwork(r), f.Default)
	}
	common := f.commonDefaultIn(r)
	if f.Name == "requests" {
		if usual, _ := strconv.Atoi(common); r.Traffic().requestsToMoveHotSet() > usual {
			return strconv.Itoa(r.Traffic().requestsToMoveHotSet())
		}
	}
	return common
}

// commonDefaultIn is like defaultIn, but ignores the protocol's own defaults, the implied ones and the network's number of nodes.
func (f *Field) commonDefaultIn(r *Run) string {
	if d := cmp.Or(phaseDefault(r, f.Name), regionalDefault(r, f.Name)); d != "" {
		return d
	}
	own := 0
	switch f.Name {
	case "clients":
		own = workloadInfo(r.Workload).Clients
	case "requests":
		own = workloadInfo(r.Workload).Requests
		switch {
		case r.PerClient > 0:
			own = r.Length().FiniteRequests()
		case own > 0:
		case r.Precision > 0:
			own = maxRequestsForPrecision
		default:
			own = scaledRequests(r.Clients, r.Rate)
		}
	case "warmup":
		if workloadInfo(r.Workload).Requests > 0 || r.PerClient > 0 {
			return "0s" // otherwise the workload would finish during the warm-up
		}
		if w := scaledWarmup(r.Clients, r.Rate, r.Duration); w > 0 {
			return units.Duration(w)
		}
	case addClientsName:
		return strconv.FormatBool(r.Rate > 0 && hasDefaultClients(r) && mayAddClients(r))
	case starvationRuleName:
		return defaultStarvationRule(r)
	case "clock-skew":
		if r.Design().FixedSettings()["timestamps"] == "clock" {
			return units.Duration(systemClockSkew)
		}
	case "logic":
		if isSQL(r.Workload) {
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

// The default length of a run grows with the number of clients, because it takes longer until the
// slowest requests start to complete. Until then, throughput reflects only the fast requests: with
// 256 clients on skewed keys, it falls by half within two seconds.
const (
	requestsPerClient = 40
	warmupPerClient   = 8 * time.Millisecond
	// These limits keep runs with thousands of clients cheap. A run reports if its warm-up was too short.
	maxScaledWarmup   = 10 * time.Second
	maxScaledRequests = 100_000
	// maxRequestsForPrecision is the default limit on the requests of a run that sets precision.
	maxRequestsForPrecision = 200_000
)

// manyClients reports whether the load is a closed loop with more than baseClients clients.
func manyClients(clients int, rate float64) bool { return rate == 0 && clients > baseClients }

// scaledRequests returns the default number of requests, or 0 if baseRequests applies.
func scaledRequests(clients int, rate float64) int {
	n := min(requestsPerClient*clients, maxScaledRequests)
	if !manyClients(clients, rate) || n <= baseRequests {
		return 0
	}
	return n
}

// scaledWarmup returns the default warm-up, or 0 if baseWarmup applies. If the run has a fixed duration, the
// scaled warm-up is at most a quarter of it, which leaves the rest for measurement.
func scaledWarmup(clients int, rate float64, duration time.Duration) time.Duration {
	w := min(time.Duration(clients)*warmupPerClient, maxScaledWarmup)
	if duration > 0 {
		w = min(w, duration/4)
	}
	if !manyClients(clients, rate) || w <= baseWarmup {
		return 0
	}
	return w
}
