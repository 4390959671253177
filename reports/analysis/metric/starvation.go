package metric

import "strings"

// StarvationFactor gives the default of starvation-after: a request is late if its response time exceeds this
// multiple of its class's uncontended latency.
const StarvationFactor = 50

// StarvationRounds is the number of rounds after which a late request counts as overtaken. In one round, as many requests
// complete as are open.
const StarvationRounds = 5

// AgesPerRun says which unfinished requests may yet starve: those that are older than the run divided by this number. If
// all are younger, they end long before they would starve.
const AgesPerRun = 3

// ConclusiveRounds is the number of requests per client after which ageing requests count as stuck.
const ConclusiveRounds = 400

// The names of the metrics that count starved, late or failed requests.
const (
	Starved           = "starved"
	StarvedOverall    = "starved_overall"
	StarvedCount      = "starved_count"
	ShutOut           = "shut_out"
	Late              = "late"
	LateOverall       = "late_overall"
	StarvedByAttempts = "starved_by_attempts"
	Failed            = "failed"
)

// CountsStarved reports whether m is the share or the number of starved requests.
func (m Metric) CountsStarved() bool {
	name := strings.TrimSuffix(m.Name, PerCommitSuffix)
	return name == Starved || name == StarvedOverall || name == StarvedCount
}

// CountsLate reports whether m is a share of late requests.
func (m Metric) CountsLate() bool { return m.Name == Late || m.Name == LateOverall }

// TakesWorstClass reports whether m, for requests of several transaction classes, is the largest value of any of them.
func (m Metric) TakesWorstClass() bool {
	return m.Name == Starved || m.Name == Late || m.Name == StarvedByAttempts
}

// OfWorstClass reports whether m TakesWorstClass, and is about all requests of a run.
func (m Metric) OfWorstClass() bool { return m.TakesWorstClass() && m.Class == All }

// ThresholdsPerRun is the minimum length of a run with its warm-up, in multiples of the starvation threshold. In a shorter
// run, most requests arrive too late to reach the threshold.
const ThresholdsPerRun = 2
