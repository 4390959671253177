package result

import (
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"

	"interleave/reports/analysis/stats"
)

// Confidence holds 95% confidence intervals by the method of batch means. The window is divided into
// batches of equal length, and the intervals are corrected for the autocorrelation of their means.
type Confidence struct {
	Batches    int       `json:"batches"`                  // the number of batches; 0 if too few requests completed
	BatchNS    int64     `json:"batch_ns"`                 // the length of a batch
	Throughput Interval  `json:"throughput"`               // the interval of throughput
	LatencyNS  Interval  `json:"latency_ns"`               // the interval of the mean latency
	AbortRatio Interval  `json:"abort_ratio"`              // the interval of the abort rate
	P99NS      *Interval `json:"latency_p99_ns,omitempty"` // the interval of the p99 latency; since version 0.3
	Starved    *Interval `json:"starved,omitempty"`        // the interval of the starved share; since version 0.3
	Late       *Interval `json:"late,omitempty"`           // the interval of the late share; since version 0.9
	Goodput    *Interval `json:"goodput,omitempty"`        // with deadlines: the interval of goodput
	Missed     *Interval `json:"missed,omitempty"`         // with deadlines: the interval of the missed share
}

// Withdraw marks every half-width as unknown, and keeps the means.
func (c *Confidence) Withdraw() {
	for _, i := range []*Interval{&c.Throughput, &c.LatencyNS, &c.AbortRatio, c.P99NS, c.Starved, c.Late, c.Goodput, c.Missed} {
		if i != nil {
			i.Half = stats.NoInterval
		}
	}
}

// HasInterval reports whether the run has a confidence interval for its throughput.
func (r *Result) HasInterval() bool {
	return r.Confidence.Batches > 0 && r.Confidence.Throughput.Half != stats.NoInterval
}

func orUnknown(i *Interval) Interval {
	if i == nil {
		return Interval{Half: stats.NoInterval}
	}
	return *i
}

// Interval is a mean with the half-width of its 95% confidence interval. Half is -1 if the run is too short, or unsteady.
type Interval struct {
	Mean float64 `json:"mean"`       // the estimate
	Half float64 `json:"half_width"` // the half-width of the interval; null if it cannot be estimated
}

// Known reports whether the half-width is known.
func (i Interval) Known() bool { return i.Half != stats.NoInterval }

type intervalJSON struct {
	Mean float64  `json:"mean"`
	Half *float64 `json:"half_width"`
}

// MarshalJSON writes null for an unknown half-width.
func (i Interval) MarshalJSON() ([]byte, error) {
	out := intervalJSON{i.Mean, &i.Half}
	if i.Half == stats.NoInterval {
		out.Half = nil
	}
	return json.Marshal(out)
}

// UnmarshalJSONFrom reads what MarshalJSON wrote.
func (i *Interval) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	in := intervalJSON{}
	if err := jsonv2.UnmarshalDecode(d, &in); err != nil {
		return err
	}
	*i = Interval{in.Mean, stats.NoInterval}
	if in.Half != nil {
		i.Half = *in.Half
	}
	return nil
}
