package runset

import (
	"cmp"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/result"
)

// The two lists below record where released versions put the CSV columns of settings that differ only by default.
// A new setting is in neither, so such a column of it comes last.

// derivedColumns lists the settings whose defaults follow from other settings, as the number of requests does from
// the number of clients. Their columns precede the seed.
var derivedColumns = []string{
	"clients", "requests", "warmup", "extend", "duration", "logic", "clock-skew",
	"shards", "machines", "replicas", "replication", "network",
	"distribution", "theta", "keys", "ops", "read", "update", "rmw", "insert", "scan", "scale",
}

// appendedColumns lists the other settings, in the order in which their columns were introduced.
var appendedColumns = []string{"logic", "admission", "leader-sync", "leaders", "full-replication", "run-length", "log-writes"}

// CSVColumns divides Columns by their position in a CSV file, which a new default must not change. The leading
// columns are the protocol, the settings that the user swept with those that follow from them, and the seed. The
// appended columns are the settings that differ only by default, and belong after all other columns.
func (s *Set) CSVColumns() (leading, appended []string) {
	for _, name := range s.Columns() {
		if s.differsByDefault(name) {
			appended = append(appended, name)
		} else {
			leading = append(leading, name)
		}
	}
	for _, name := range s.names {
		if s.changedWhereUsed(name) {
			appended = append(appended, name)
		}
	}
	position := func(name string) int {
		if i := slices.Index(appendedColumns, name); i >= 0 {
			return i
		}
		return len(appendedColumns)
	}
	slices.SortStableFunc(appended, func(a, b string) int { return cmp.Compare(position(a), position(b)) })
	return leading, appended
}

// changedWhereUsed reports whether some runs ignore a setting, and the others share a value other than its default. Such
// a setting tells no runs apart, but released versions have a column for it.
func (s *Set) changedWhereUsed(setting string) bool {
	row := settingtable.Named(setting)
	hadColumn := row.OmitDefault && !slices.Contains([]string{"leader-sync", "service-failover", "batch-checks", "subject-to"}, setting)
	value, one := s.Shared(setting)
	return hadColumn && one && value != row.Default &&
		slices.ContainsFunc(s.Results, func(r *result.Result) bool { return r.Settings().Ignores(setting) })
}

// differsByDefault reports whether a column is a setting that the user did not sweep, and that is not in
// derivedColumns.
func (s *Set) differsByDefault(column string) bool {
	// The column of clock-skew precedes the seed even if only the protocols choose its values.
	if s.variesOnlyByProtocol(column) && column != "clock-skew" || s.IsConditional(column) {
		return true
	}
	if column == "protocol" || column == "seed" || slices.Contains(derivedColumns, column) {
		return false
	}
	return !slices.ContainsFunc(s.Results, func(r *result.Result) bool {
		isParam := slices.Contains(r.Params("param"), column) || slices.Contains(r.Params("workload-param"), column)
		return isParam || isExplicit(r, column)
	})
}
