package result

import "interleave/reports/analysis/settings"

// PeakLoad is the value of the setting clients that asks for the load with the highest throughput.
const PeakLoad = settings.PeakLoad

// Peak describes the search that chose the number of clients of a run. The search has seeds of its own, so the runs
// that differ only in their seed share one Peak, and none of them took part in the choice.
type Peak struct {
	Clients   int       `json:"clients"`              // the load that was chosen, which spec and command have as a number
	SubjectTo string    `json:"subject_to,omitempty"` // the condition that the load had to meet
	Shape     PeakShape `json:"shape"`                // what happens at higher loads
	Limit     PeakLimit `json:"limit,omitempty"`      // what keeps a higher load from raising throughput
	Resource  string    `json:"resource,omitempty"`   // the name of the limiting resource or stage
	// Headroom is an estimate of the share by which a higher load may still raise throughput, if the shape is knee.
	Headroom float64 `json:"headroom,omitempty"`
	// Curve has the means of the search's short runs at every load that it measured, in ascending order.
	Curve []LoadPoint `json:"curve"`
	// Command is the command that repeats the search and the run, whereas the run's own command repeats only the run.
	Command string `json:"command"`
}

// PeakShape says what happens at loads above a peak.
type PeakShape string

// The shapes.
const (
	PeakPlateau   PeakShape = "plateau"   // throughput stays level
	PeakThrashing PeakShape = "thrashing" // throughput falls, or the runs become unstable or stop making progress
	PeakBounded   PeakShape = "bounded"   // the condition is not met
	PeakKnee      PeakShape = "knee"      // throughput may still creep upwards, so the run is a lower bound
	// PeakRising says that throughput still rose at the highest load that was tried, so the run is a lower bound.
	PeakRising PeakShape = "rising" // throughput still rose at the highest load tried, so the run is a lower bound
	// PeakNone says that no load is sustained and meets the condition. The run has the lowest load that was tried.
	PeakNone PeakShape = "none" // no load is eligible, and the run has the lowest load tried
)

// PeakLimit is the kind of limit on throughput at a peak. It is "" if none was identified.
type PeakLimit string

// The limits.
const (
	LimitResource   PeakLimit = "resource" // CPUs, a disk, a link, a latch or the multiprogramming level
	LimitStage      PeakLimit = "stage"    // a single-threaded stage
	LimitContention PeakLimit = "contention"
	LimitBackoff    PeakLimit = "backoff" // contention, under which further clients mostly wait to retry
)

// LoadPoint has the means over a search's runs at one load. Those runs are shorter than a reported run.
type LoadPoint struct {
	Clients    int           `json:"clients"`            // the load
	Throughput float64       `json:"throughput"`         // committed requests per second; with deadlines, the goodput
	MeanNS     int64         `json:"latency_mean_ns"`    // the mean latency
	P99NS      int64         `json:"latency_p99_ns"`     // the p99 latency
	AbortRatio float64       `json:"abort_ratio"`        // the abort rate
	Excluded   LoadExclusion `json:"excluded,omitempty"` // the reason, if the load cannot be the peak
}

// LoadExclusion is a reason why a load cannot be a peak.
type LoadExclusion string

// The reasons.
const (
	LoadFailed    LoadExclusion = "failed"    // a run stopped making progress, or failed a check
	LoadUnstable  LoadExclusion = "unstable"  // the backlog of a run kept growing, or it abandoned over a tenth of its requests
	LoadCondition LoadExclusion = "condition" // the runs do not meet the condition of --subject-to
)

// AtPeak returns a copy of the result as that of a search for peak load.
func (r *Result) AtPeak(p Peak) *Result {
	c := *r
	c.Peak = &p
	return &c
}
