package tunereport

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/internal/base/reportjson"
	"interleave/internal/base/semver"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// Read reads what Report.WriteJSON wrote, in this release or an earlier one.
func Read(text []byte) (*Report, error) {
	r := &Report{}
	if err := reportjson.Read(text, r, 1, FormatVersion); err != nil {
		return nil, err
	}
	if err := reportjson.CheckMagnitudes(text); err != nil {
		return nil, err
	}
	r.FormatVersion = FormatVersion
	r.Version = cmp.Or(r.Version, "0.3.0") // the first release that had tune
	r.Facts = reportjson.FactsOr(r.Facts, r.Version)
	return r, cmp.Or(restore(r), reportjson.CheckComplete(text, r))
}

// restore validates a decoded report and sets its formatting functions, which JSON omits.
func restore(r *Report) error {
	if len(r.Metrics) < 2 || len(r.Best) == 0 {
		return fmt.Errorf("metrics has %d entries and best has %d: want at least 2 and 1", len(r.Metrics), len(r.Best))
	}
	known := result.KnownMetrics()
	for i := range r.Metrics {
		stored := &r.Metrics[i]
		m, err := known.ParseStored(stored.Name)
		if err != nil {
			return fmt.Errorf("metrics: %w", err)
		}
		if stored.Unit == Time { // the name of an unknown counter does not tell
			m.Unit = metric.Time
		}
		stored.Title, stored.Format = cmp.Or(stored.Title, m.Title()), m.Format
	}
	for i := range r.Best {
		b := &r.Best[i]
		if semver.Compare(r.Version, "0.13") < 0 {
			b.Traits = result.FormerTraits(b.Protocol)
		}
		if !b.Status.Valid() {
			return fmt.Errorf("best %d: status %q is unknown", i+1, b.Status)
		}
		for _, c := range []*Configuration{&b.Default, &b.Tuned, b.Discarded} {
			if c == nil {
				continue
			}
			lacks := func(m Metric) bool {
				v, ok := c.Metrics[m.Name]
				return !ok || v.Mean < 0 || v.Half < 0 && v.Half != stats.NoInterval
			}
			if c.Rejected == "" && slices.ContainsFunc(r.Metrics, lacks) {
				return fmt.Errorf("best %d: a metric of a configuration is missing or negative", i+1)
			}
			for _, check := range c.Checks {
				if check.Metric != "" && r.MetricOf(check) == nil {
					return fmt.Errorf("best %d: a constraint is on %q, which is not in metrics", i+1, check.Metric)
				}
			}
		}
	}
	r.upgrade()
	r.deriveRecommendations()
	return nil
}
