package spec

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/kernel/netsim"
	"interleave/sim/spec/quantity"
	"interleave/txnproto"
)

// This file has the plausible alternatives to a run's settings, which simulate sensitivity tries. A setting
// declares them in its row of the table, and a parameter in Param.Alternatives.

// Change gives another value to one setting or parameter.
type Change struct {
	Setting string // param or workload-param for a parameter
	Param   string // PROTOCOL.NAME, or the name of a workload parameter; "" for another setting
	Value   string
}

// Name returns the name of the changed setting or parameter.
func (c Change) Name() string { return cmp.Or(c.Param, c.Setting) }

func (c Change) argument() string {
	if c.Param == "" {
		return c.Value
	}
	return c.Param + "=" + c.Value
}

// Alternative is an assumption other than the one that a run makes.
type Alternative struct {
	Changes []Change // the first is the subject; any others accompany it, as more nodes do more replicas
	From    string   // the subject's value in the run, as a number if it has that form
	Whole   bool     // the subject's values are integers
	// Enabling says that the accompanying changes only make the subject take effect, and suit any of its values.
	Enabling bool
}

// usualFactor is how far a cost or a size varies, down and up.
const usualFactor = 4

// alternativesFunc returns the alternatives to the setting f in the run r. Some may equal r or be invalid.
type alternativesFunc func(f *Field, r *Run) []Alternative

func (f *Field) alternative(r *Run, value string, with ...Change) Alternative {
	a := Alternative{Changes: append([]Change{{Setting: f.Name, Value: value}}, with...), From: f.get(r), Whole: f.Kind == KindWhole}
	if f.needsEnabling(r) {
		a.Changes, a.Enabling = append(a.Changes, f.enabledBy), true
	}
	return a
}

// needsEnabling reports whether the run would use the setting only after the change f.enabledBy.
func (f *Field) needsEnabling(r *Run) bool {
	return f.enabledBy.Setting != "" && !meetsAll(r, f.requires) && r.Design().FixedSettings()[f.enabledBy.Setting] == ""
}

func listed(values ...string) alternativesFunc {
	return func(f *Field, r *Run) (all []Alternative) {
		for _, v := range values {
			all = append(all, f.alternative(r, v))
		}
		return all
	}
}

func scaledBy(factor float64) alternativesFunc {
	return func(f *Field, r *Run) []Alternative {
		return listed(quantity.DownAndUp(f.get(r), f.Kind == KindWhole, factor)...)(f, r)
	}
}

// usualValues gives every choice, or a number down and up.
func usualValues(f *Field, r *Run) []Alternative {
	switch f.Kind {
	case KindChoice:
		return listed(f.Choices()...)(f, r)
	case KindBool:
		return listed("false", "true")(f, r)
	default:
		return usualOr(f.Default)(f, r) // A cost is 0 in the spec of a release that lacked it.
	}
}

// usualOr gives a number down and up. If the number is 0, which often means off or unlimited, it gives a typical value.
func usualOr(typical string) alternativesFunc {
	return func(f *Field, r *Run) []Alternative {
		if q, numeric := quantity.Parse(f.get(r), false); numeric && q.Size == 0 && typical != "" {
			return listed(typical)(f, r)
		}
		return scaledBy(usualFactor)(f, r)
	}
}

// around gives a duration down and up, for a setting whose text in the run is not that duration.
func (f *Field) around(r *Run, d time.Duration) []Alternative {
	all := listed(quantity.DownAndUp(d.String(), false, usualFactor)...)(f, r)
	for i := range all {
		all[i].From = units.Duration(d)
	}
	return all
}

func otherElectionTimeouts(f *Field, r *Run) []Alternative {
	return f.around(r, r.Faults().Timeouts().Election)
}

func otherRPCTimeouts(f *Field, r *Run) []Alternative { return f.around(r, r.Faults().Timeouts().RPC) }

// shorterLease has no longer one, which would outlast the election timeout.
func shorterLease(f *Field, r *Run) []Alternative {
	return f.around(r, r.Faults().Timeouts().Lease)[:1]
}

// otherBandwidths gives a tenth of a bandwidth and an unlimited one, or else 1 Gbit/s in place of an unlimited one.
func (f *Field) otherBandwidths(r *Run, bytesPerSecond int64) []Alternative {
	if bytesPerSecond == 0 {
		return listed("125MB")(f, r)
	}
	return listed(formatBytes(max(bytesPerSecond/10, 1)), "0")(f, r)
}

func otherDiskBandwidths(f *Field, r *Run) []Alternative {
	return f.otherBandwidths(r, r.DiskBandwidth)
}

func otherLinkBandwidths(f *Field, r *Run) []Alternative {
	if net, err := r.Geography().Topology(); err == nil && r.Bandwidth == Unset {
		return f.otherBandwidths(r, net.BytesPerSecond)
	}
	return f.otherBandwidths(r, r.Bandwidth)
}

// otherCommits gives the commit protocols other than the one that the run's default stands for.
func otherCommits(f *Field, r *Run) []Alternative {
	return listed(slices.DeleteFunc(f.Choices(), func(name string) bool { return name == f.Default || name == r.Design().AtomicCommit().Name })...)(f, r)
}

// otherReadShares varies the share of writes in the default mix, whose other operations are reads.
func otherReadShares(f *Field, r *Run) []Alternative {
	for _, other := range append([]string{"classes"}, settingtable.OperationShares...) {
		if other != f.Name && r.WorkloadParam[other] != "" {
			return nil
		}
	}
	if mix := r.WorkloadParam["mix"]; mix != "" && mix != "custom" {
		return nil
	}
	all := listed("0.1", "1")(f, r)
	for i := range all {
		all[i].From = cmp.Or(all[i].From, defaultShare)
	}
	return all
}

// otherLimits admits a quarter or half of the clients.
func otherLimits(f *Field, r *Run) []Alternative {
	if r.Peak {
		return nil // The number of clients is not known yet.
	}
	return listed(strconv.Itoa(r.Clients/4), strconv.Itoa(r.Clients/2))(f, r)
}

// otherReplicas gives one and five replicas, with enough nodes.
func otherReplicas(f *Field, r *Run) []Alternative {
	const many = 5
	more := f.alternative(r, strconv.Itoa(many))
	if r.Machines < many {
		more.Changes = append(more.Changes, Change{Setting: "machines", Value: strconv.Itoa(many)})
	}
	return []Alternative{f.alternative(r, "1"), more}
}

// otherCPUs gives scarce and unlimited CPUs, the latter also together with unlimited disks.
func otherCPUs(f *Field, r *Run) []Alternative {
	all := listed("1", "0")(f, r)
	if isDiskResident(r) {
		all = append(all, f.alternative(r, "0", Change{Setting: "data-disks", Value: "0"}))
	}
	return all
}

// usualNetworks has one preset of each geographic scale.
var usualNetworks = []string{"lan", "three-zones", "five-regions"}

// otherNetworks scales the latency of a network of one zone, and gives the usual presets.
func otherNetworks(f *Field, r *Run) []Alternative {
	if r.Regions != "" {
		return nil // see otherRegions
	}
	var all []Alternative
	if net, err := netsim.Preset(r.Network, 1); err == nil && len(net.Zones) == 1 {
		latency := net.Latency[0][0].String()
		all = listed(quantity.DownAndUp(latency, false, usualFactor)...)(f, r)
		for i := range all {
			all[i].From = latency
		}
	}
	return append(all, listed(usualNetworks...)(f, r)...)
}

// otherZones gathers the leaders or the clients in the first zone, or both.
func otherZones(f *Field, r *Run) []Alternative {
	l, err := r.Geography().Zones()
	if err != nil || len(l.Names) < 2 {
		return nil
	}
	all := listed(l.Names[0])(f, r)
	switch {
	case f.Name == "leaders":
	case namesZones(r.Leaders) && r.Leaders != byNode && r.Leaders != nearClients:
		all = append(all, f.alternative(r, r.Leaders))
	default:
		all = append(all, f.alternative(r, l.Names[0], Change{Setting: "leaders", Value: l.Names[0]}))
	}
	return all
}

// Alternatives returns the plausible alternatives to the settings and parameters that s leaves at their defaults
// in its run r. They include design choices (see Design.IsAlteredBy), but nothing that weakens a guarantee (see
// GuaranteesLess). Pass them to Vary, which may find that one is invalid or has no effect.
func (s *Spec) Alternatives(r *Run) (all []Alternative) {
	for i := range fieldTable {
		if f := &fieldTable[i]; f.alternatives != nil && (f.usedIn(r) || f.needsEnabling(r)) {
			all = append(all, f.alternatives(f, r)...)
		}
	}
	for _, p := range parametersOf(r) {
		if p.Alternatives != nil || p.change.Setting == "param" && !param.SelectsGranting(p.Param) {
			all = append(all, p.usualAlternatives(r)...)
		}
	}
	return slices.DeleteFunc(all, func(a Alternative) bool {
		return a.Changes[0].Value == a.From || a.weakens(r) || slices.ContainsFunc(a.Changes, func(c Change) bool { return s.gives(r, c) })
	})
}

func (a Alternative) weakens(r *Run) bool {
	changed := r.Clone()
	for _, c := range a.Changes {
		if changed.Set(c.Setting, c.argument()) != nil {
			return false // Vary reports the error
		}
	}
	return GuaranteesLess(&changed, r)
}

// GivenAssumptions returns the settings and parameters that the run r uses, and that Alternatives leaves alone because
// s gives them, with their values in r.
func (s *Spec) GivenAssumptions(r *Run) (given []Change) {
	for i := range fieldTable {
		if f := &fieldTable[i]; f.variable() && f.usedIn(r) && s.gives(r, Change{Setting: f.Name}) {
			given = append(given, Change{Setting: f.Name, Value: f.get(r)})
		}
	}
	for _, p := range parametersOf(r) {
		if s.gives(r, p.change) {
			given = append(given, p.change)
		}
	}
	return given
}

func (s *Spec) gives(r *Run, c Change) bool {
	switch given := s.givenFor(r); {
	case s.rowIndex.Set(strings.TrimSuffix(c.Setting+"."+c.Param, ".")), c.Setting != "param" && r.phases.all(c.Name()):
		return true
	case c.Setting == "param":
		return given.hasProtocolParam(c.Param)
	case c.Setting == "workload-param":
		return given.has(c.Setting + "." + c.Param)
	default:
		f, err := fieldNamed(c.Setting)
		return given.has(c.Setting) && (err != nil || !f.assumed || given[c.Setting].source != fromTestbed)
	}
}

// parameter is a parameter of a run's protocol or workload.
type parameter struct {
	param.Param
	change Change // its current value
	active bool   // its Requires is met; Needs do not count, because a stored analysis must keep its alternatives
}

// parametersOf returns the parameters of r that have no setting of their own.
func parametersOf(r *Run) (all []parameter) {
	for _, o := range paramOwnersOf(r) {
		c := o.context()
		for _, d := range o.declared {
			p := parameter{d, Change{o.setting, o.prefix + d.Name, c.Value(d.Name)}, param.Unmet(&param.Param{Requires: d.Requires}, c) == nil}
			if o.prefix == "" && isHomeParam(d.Name) {
				p.active, p.change.Value = r.Geography().hasHomes(), cmp.Or(p.change.Value, "0")
			}
			if o.prefix != "" || !shorthands[d.Name] {
				all = append(all, p)
			}
		}
	}
	return all
}

func (p *parameter) alternative(value string) Alternative {
	c := p.change
	c.Value = p.Canonical(value)
	return Alternative{Changes: []Change{c}, From: p.change.Value, Whole: p.Kind == param.Int}
}

// usualAlternatives returns the declared alternatives, or else every choice, or a number down and up.
func (p *parameter) usualAlternatives(r *Run) (all []Alternative) {
	values := p.Alternatives
	switch {
	case !p.active:
		return nil
	case values != nil:
	case p.Kind == param.Choice:
		values = param.Choices(p.Param)
	case p.Kind == param.Bool:
		values = []string{"false", "true"}
	case p.Kind != param.String || p.Dist:
		values = quantity.DownAndUp(p.change.Value, p.Kind == param.Int, usualFactor)
	}
	for _, v := range values {
		if _, err := param.Accept(p.Param, v); err == nil {
			all = append(all, p.alternative(v))
		}
	}
	// A declared level is only a lower bound, so the values that keep it may still allow other anomalies.
	if slices.ContainsFunc(all, func(a Alternative) bool { return changesGuarantees(r, a.Changes[0]) }) {
		return nil
	}
	return all
}

func changesGuarantees(r *Run, c Change) bool {
	changed := r.Clone()
	return changed.Set(c.Setting, c.argument()) == nil && changed.Design().Guarantees() != nil && !slices.Equal(changed.Design().Guarantees(), r.Design().Guarantees())
}

// GuaranteesLess reports whether r, a variation of the run o, has staler reads or less durable commits. Guarantees
// covers the isolation levels.
func GuaranteesLess(r, o *Run) bool {
	skips := func(c txnproto.Cost) bool { return r.Design().Avoids(c) != "" && o.Design().Avoids(c) == "" }
	return r.Design().MaxStaleness() > o.Design().MaxStaleness() || r.Geography().ReplicasOfShard() < o.Geography().ReplicasOfShard() || r.Geography().LogsWithinZones() && !o.Geography().LogsWithinZones() ||
		skips(txnproto.CostLogSync) || skips(txnproto.CostReplication)
}
