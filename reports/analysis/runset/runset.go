package runset

import (
	"math"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/reports/result"
)

// Set is a group of results, with the settings that vary among them.
type Set struct {
	Results   []*result.Result
	names     []string // all settings, in order
	Varying   []string // the settings that vary, except protocol, distribution and theta
	Covarying []string // further settings, which vary in step with one of Varying
	// Conditional has the settings and parameters that the experiment derives from the others. They are not in Varying.
	Conditional []string
	VariesKeys  bool // the key distribution or its theta varies

	mixesLogic bool // some protocols run stored procedures, by their own default, and others do not
	// mixesDurability says that some runs replicate synchronously, and that no label tells them from any others.
	mixesDurability bool
	// mostReplicas is the largest number of replicas if the spec derives it from the protocol, and otherwise 0.
	mostReplicas int
	mixesLogging bool // some runs write a log
}

// New determines which settings vary among the results, other than the ignored ones.
func New(results []*result.Result, ignored ...string) *Set {
	s := &Set{Results: results, names: result.SettingNames(results)}
	s.VariesKeys = slices.ContainsFunc(results, func(r *result.Result) bool { return DistributionOf(r) != DistributionOf(results[0]) })
	s.findConditional()
	for _, n := range s.names {
		if s.onlyFollows(n) {
			continue
		}
		switch n {
		case "protocol", "distribution", "theta":
			continue
		case "param": // it counts as varying only if one protocol has several values, of which one may be none
			if s.variesParams() {
				s.Varying = append(s.Varying, n)
			}
			continue
		case "workload-param": // only some runs may give it, as only some named rows do
			if splits(n, []string{"workload", "distribution"}, results) {
				s.Varying = append(s.Varying, n)
				continue
			}
		}
		if _, one := s.Shared(n); !one && !s.DerivedDefault(n) && !s.variesOnlyByProtocol(n) {
			s.Varying = append(s.Varying, n)
		}
	}
	s.Varying = slices.DeleteFunc(s.Varying, func(n string) bool { return slices.Contains(ignored, n) })
	if s.Varies("backoff-max") && s.maxFollowsBackoff() {
		s.Varying = slices.DeleteFunc(s.Varying, func(n string) bool { return n == "backoff-max" })
		s.Covarying = append(s.Covarying, "backoff-max")
	}
	s.findCovarying()
	s.findMostReplicas()
	s.mixesLogic = s.variesOnlyByProtocol("logic")
	s.mixesLogging = slices.ContainsFunc(results, func(r *result.Result) bool { return !r.Unlogged() })
	s.mixesDurability = !s.Varies("full-replication") && slices.ContainsFunc(results, func(r *result.Result) bool { return r.RegionLoss == nil })
	return s
}

// With returns a set of other results, usually a subset, with the same varying settings.
func (s *Set) With(results []*result.Result) *Set {
	subset := *s
	subset.Results = results
	return &subset
}

// findCovarying finds groups of settings that vary in step, such as the numbers of machines and of clients. One
// setting of each group is enough to identify a run, so findCovarying moves the others from Varying to
// Covarying.
func (s *Set) findCovarying() {
	var groups [][]string
	for _, n := range s.Varying {
		i := slices.IndexFunc(groups, func(g []string) bool { return s.InStep(g[0], n) })
		if i < 0 {
			groups = append(groups, []string{n})
			continue
		}
		groups[i] = append(groups[i], n)
	}
	s.Varying = nil
	for _, g := range groups {
		if i := slices.Index(g, "machines"); i > 0 { // prefer the number of machines to a per-machine number
			g[0], g[i] = g[i], g[0]
		}
		s.Varying = append(s.Varying, g[0])
		s.Covarying = append(s.Covarying, g[1:]...)
	}
}

// InStep reports whether the values of two settings correspond one to one. It requires at least three distinct
// values, because a correspondence of two may be a coincidence.
func (s *Set) InStep(a, b string) bool {
	to, from := map[string]string{}, map[string]string{}
	for _, r := range s.Results {
		x, y := r.Setting(a), r.Setting(b)
		if old, ok := to[x]; ok && old != y {
			return false
		}
		if old, ok := from[y]; ok && old != x {
			return false
		}
		to[x], from[y] = y, x
	}
	return len(to) > 2 && a != "seed" && b != "seed" && !parts.Is(a) && !parts.Is(b)
}

// Varies reports whether a setting is in Varying.
func (s *Set) Varies(setting string) bool { return slices.Contains(s.Varying, setting) }

// maxFollowsBackoff reports whether backoff-max differs from its default only where a longer first backoff has raised it.
func (s *Set) maxFollowsBackoff() bool {
	return !slices.ContainsFunc(s.Results, func(r *result.Result) bool {
		limit := r.Setting("backoff-max")
		raised := limit == r.Setting("backoff") && r.Settings().BackoffMax > defaultBackoffMax
		return limit != "" && r.Settings().BackoffMax != defaultBackoffMax && !raised
	})
}

var defaultBackoffMax, _ = time.ParseDuration(settingtable.Default("backoff-max"))

// DerivedDefault reports whether a setting differs between the runs only because its default depends on
// other settings, as the number of requests does on the number of clients.
func (s *Set) DerivedDefault(name string) bool {
	regional := slices.Contains([]string{"network", "clients", "shards", "machines", "replicas"}, name) &&
		!slices.ContainsFunc(s.Results, func(r *result.Result) bool { return r.Settings().Regions == "" })
	return (slices.Contains([]string{"requests", "warmup", "extend", "backoff-max", "admission-order", "max-open"}, name) || regional) &&
		!slices.ContainsFunc(s.Results, func(r *result.Result) bool { return isExplicit(r, name) })
}

// isExplicit reports whether a run's value of a setting is more than a default. All values are if a program has built the
// result without saying how to repeat it.
func isExplicit(r *result.Result, setting string) bool {
	return r.Command == "" || r.Settings().IsExplicit(setting)
}

// HasUnpooledWindow reports whether a run has an automatic window that is not pooled with those of other seeds.
func HasUnpooledWindow(r *result.Result) bool {
	return r.Settings().ExtendsRequests() && !r.Settings().PoolsSeeds()
}

// HasPeak reports whether a search chose the load of any run.
func (s *Set) HasPeak() bool {
	return slices.ContainsFunc(s.Results, func(r *result.Result) bool { return r.Peak != nil })
}

// FollowsPeak reports whether a setting has a default that may depend on the load that a search chose. Such a setting
// changes whenever a peak moves, so it can neither identify a run nor have a CSV column.
func (s *Set) FollowsPeak(name string) bool { return s.HasPeak() && s.DerivedDefault(name) }

// variesParams reports whether a protocol runs with different parameters.
func (s *Set) variesParams() bool {
	params := map[string]string{}
	for _, r := range s.Results {
		p := r.Settings().ProtocolLabel
		if old, ok := params[p]; ok && old != r.Setting("param") {
			return true
		}
		params[p] = r.Setting("param")
	}
	return false
}

// Shared returns the value of a setting, and whether all runs that have the setting agree on it. A run lacks a
// setting that does not apply to it. Such a run is ignored here, because some other setting already
// distinguishes it from the rest.
func (s *Set) Shared(name string) (value string, one bool) {
	for _, r := range s.Results {
		switch v := r.Setting(name); {
		case v == "" || v == value:
		case value == "":
			value = v
		default:
			return "", false
		}
	}
	return value, true
}

// Label returns the table cells that identify a run: its protocol, with its named row if it has one, and its values of
// the varying settings.
func (s *Set) Label(r *result.Result) []string {
	cells := []string{r.Settings().ProtocolLabel}
	if r.Row != nil && r.Row.Name != cells[0] {
		cells[0] = r.Row.Name + " (" + cells[0] + ")"
	}
	if s.VariesKeys {
		cells = append(cells, DistributionOf(r).String())
	}
	for _, n := range s.Varying {
		cells = append(cells, r.Setting(n))
	}
	return cells
}

// VariesWithinRows reports whether any two runs of one named row, or any two without one, differ in a value. A value
// that does not is part of what the rows are, and no condition under which they are compared.
func (s *Set) VariesWithinRows(value func(*result.Result) string) bool {
	first := map[int]string{}
	for _, r := range s.Results {
		row, v := RowPosition(r), value(r)
		if old, seen := first[row]; seen && old != v {
			return true
		}
		first[row] = v
	}
	return false
}

// RowPosition returns the position of a run's named row. Runs without one come last.
func RowPosition(r *result.Result) int {
	if r.Row == nil {
		return math.MaxInt
	}
	return r.Row.Position
}

// LabelHeads returns the column headings for the cells of Label.
func (s *Set) LabelHeads() []string {
	heads := []string{"protocol"}
	if s.VariesKeys {
		heads = append(heads, "distribution")
	}
	return append(heads, s.Varying...)
}

// Columns returns the CSV columns that identify a run: the protocol, each varying setting or parameter
// under its own name, and the seed.
func (s *Set) Columns() []string {
	columns := []string{"protocol"}
	add := func(name string) {
		if _, one := s.Shared(name); !one && !slices.Contains(columns, name) && name != "seed" && !s.FollowsPeak(name) {
			columns = append(columns, name)
		}
	}
	for _, n := range s.names {
		params := paramsOf(s.Results, n)
		for _, p := range params {
			add(p)
		}
		if params == nil {
			add(n)
		}
	}
	return append(columns, "seed")
}

// Simulated returns the results of simulated runs. It omits runs that were measured on real servers, which have
// no server-side metrics.
func (s *Set) Simulated() []*result.Result {
	return slices.DeleteFunc(slices.Clone(s.Results), func(r *result.Result) bool { return r.Measured != nil })
}

// splits reports whether any two runs differ in the setting n although they agree on every setting listed in
// apart. It skips the runs that do not use n, because those differ from the others in a setting that n requires.
func splits(n string, apart []string, runs []*result.Result) bool {
	value := map[string]string{}
	for _, r := range runs {
		if r.Settings().Ignores(n) {
			continue
		}
		k := Key(r, apart, "")
		if v, ok := value[k]; ok && v != r.Setting(n) {
			return true
		}
		value[k] = r.Setting(n)
	}
	return false
}

// Distinguishing returns the settings that are needed to tell apart the runs within each of the given lists of
// results. It prefers the settings that come first in names.
func Distinguishing(names []string, sides ...[]*result.Result) []string {
	var apart []string
	all := Set{Results: slices.Concat(sides...)}
	for _, n := range names {
		if !all.FollowsPeak(n) && slices.ContainsFunc(sides, func(runs []*result.Result) bool { return splits(n, apart, runs) }) {
			apart = append(apart, n)
		}
	}
	return apart
}

// Key joins the run's values of the settings into a map key. The argument but names a setting to leave out.
func Key(r *result.Result, settings []string, but string) string {
	var b strings.Builder
	for _, n := range settings {
		if n != but {
			b.WriteString(r.Setting(n) + "\x00")
		}
	}
	return b.String()
}

// Protocols returns the distinct protocols of the results, in order of appearance.
func Protocols(results []*result.Result) (names []string) {
	for _, r := range results {
		if name := r.Settings().ProtocolLabel; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// AnomalousUpperBound reports whether the run guarantees no isolation, and has anomalies.
func AnomalousUpperBound(r *result.Result) bool {
	return r.UpperBound() && len(r.Isolation.Anomalies) > 0
}

// Suffixes of the name of a protocol that guarantees no isolation.
const (
	UpperBoundSuffix  = " (upper bound)"  // if it is an upper bound for all others; always used in stored names
	NoIsolationSuffix = " (no isolation)" // otherwise
)
