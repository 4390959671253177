package nightly

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/overview"
)

// historyVersion is the format of an entry. It goes up when an older program would misread a
// newer entry. Entries without a version have the first format.
const historyVersion = 1

// entry is a line of the history: a night, or the acceptance of a night as the baseline.
type entry struct {
	Version   int       `json:"version,omitempty"`
	Time      string    `json:"time"`
	ID        string    `json:"id"`                 // of the night, or of the accepted night
	Accepted  string    `json:"accepted,omitempty"` // the reason
	Baseline  string    `json:"baseline,omitempty"` // the night that this one was compared with
	Verdict   string    `json:"verdict,omitempty"`
	Tolerance *float64  `json:"tolerance,omitempty"` // of the verdict; it was 0.05 where this is absent
	Findings  []string  `json:"findings,omitempty"`
	Simulator string    `json:"simulator,omitempty"` // its version
	Defaults  string    `json:"defaults,omitempty"`  // the earlier release whose defaults a spec without a version has kept
	Commit    string    `json:"commit"`
	Commits   []string  `json:"commits,omitempty"`        // since the previous night
	CPURatio  float64   `json:"processor_time,omitempty"` // relative to the baseline
	Runs      []summary `json:"runs,omitempty"`

	Summary   string    `json:"summary,omitempty"` // the findings in one line
	Edit      string    `json:"edit,omitempty"`    // the settings and files that differ from the baseline's
	Regressed metricsOf `json:"regressed,omitempty"`
	Improved  metricsOf `json:"improved,omitempty"` // only what new seeds have confirmed
	// Unstable has the configurations whose runs cannot rule out a regression. An acceptance has those of its night.
	Unstable []string `json:"unstable,omitempty"`
	Lengths  *lengths `json:"lengths,omitempty"`

	Tolerances map[string]float64 `json:"tolerances,omitempty"` // of the metrics that have their own
	Caveats    []string           `json:"caveats,omitempty"`    // of the runs and of their comparison with the baseline, a line for each kind

	Facts []string `json:"facts,omitempty"` // see search.Facts
	// DetectableLoss is the smallest loss of throughput that is detected in every configuration, or 1 if there is none.
	DetectableLoss float64 `json:"detectable_loss,omitempty"`
	Power          string  `json:"power,omitempty"` // the report's paragraph on that
	// CaveatSentences explains each of Caveats.
	CaveatSentences []string `json:"caveat_sentences,omitempty"`
	// Critical has those of CaveatSentences that invalidate the results.
	Critical []string `json:"critical,omitempty"`
}

// These are the values of entry.Verdict.
const passed, worse, inconclusive = "ok", "worse", "inconclusive"

// summary holds the means over the seeds of one configuration.
type summary struct {
	Scenario   string  `json:"under"`
	Protocol   string  `json:"protocol"`
	Throughput float64 `json:"throughput"`
	AbortRatio float64 `json:"abort_ratio"`
	P99NS      float64 `json:"p99_ns"`
	// PeakClients is the load that a search chose, or 0 for a fixed load.
	PeakClients int `json:"peak_clients,omitempty"`
	// ProtocolMetrics are those of overview.Entry.ProtocolMetrics, by name. Totals are per commit.
	ProtocolMetrics map[string]float64 `json:"protocol_metrics,omitempty"`
}

// peakClientsMetric is the name of the metric that gives the load of a peak.
const peakClientsMetric = "peak_clients"

// value returns a charted metric by its name in CSV.
func (s *summary) value(name string) float64 {
	switch name {
	case "throughput":
		return s.Throughput
	case "latency_p99_ns":
		return s.P99NS
	case peakClientsMetric:
		return float64(s.PeakClients)
	default:
		return s.ProtocolMetrics[name]
	}
}

func summarize(results []*reports.Result) []summary {
	rounded := func(x, scale float64) float64 { return math.Round(x*scale) / scale }
	var all []summary
	o := overview.New(results)
	for i := range o.Scenes {
		for j := range o.Scenes[i].Entries {
			e := &o.Scenes[i].Entries[j]
			own := map[string]float64{}
			for _, m := range e.ProtocolMetrics() {
				if v, defined := metric.Mean(m.PerCommit(), e.Runs); defined {
					own[m.PerCommit().Name] = rounded(v, 1e6)
				}
			}
			clients := 0
			if peak := e.Runs[0].Peak; peak != nil {
				clients = peak.Clients
			}
			all = append(all, summary{o.Scenes[i].Title, e.Name, rounded(e.Throughput.Mean, 10), rounded(e.AbortRatio.Mean, 1e4), math.Round(e.P99NS.Mean), clients, own})
		}
	}
	return all
}

// day returns the date as 2026-12-01.
func (e *entry) day() string { return e.Time[:len(time.DateOnly)] }

// label names the night in a report.
func (e *entry) label(which string) string {
	return strings.TrimSpace(which + ", " + e.day() + " " + shortCommit(e.Commit))
}

// normalize prepares a stored entry for display, and reports whether it is valid: a night or an
// acceptance, with a time and an ID that is a plain file name.
func (e *entry) normalize() bool {
	t, err := time.Parse(time.RFC3339, e.Time)
	e.Time, e.Commit, e.Simulator = timestamp(t), input.Printable(e.Commit), input.Printable(e.Simulator)
	e.Defaults = input.Printable(e.Defaults)
	plainID := filepath.IsLocal(e.ID) && filepath.Base(e.ID) == e.ID && e.ID == input.Printable(e.ID)
	return err == nil && plainID && (e.Accepted != "" || e.Verdict != "" || len(e.Runs) > 0)
}

// history is the content of history.jsonl.
type history struct {
	entries []entry
	state   // after all entries
	// damage says why the baseline is unknown, as a predicate of the file; "" if it is known.
	// Any lost line may have named the baseline, so only a later acceptance clears it.
	damage string
}

// parseHistory skips damaged lines. Its only error is for an entry of a newer format.
func parseHistory(text []byte) (history, error) {
	var h history
	number := 0
	for line := range bytes.Lines(text) {
		number++
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		var e entry
		err := json.Unmarshal(line, &e) // fills Version even if another field has changed its type
		switch {
		case e.Version > historyVersion:
			return h, fmt.Errorf("line %d: unsupported history format: version %d: want at most %d; upgrade Interleave to read it", number, e.Version, historyVersion)
		case string(bytes.TrimSpace(line)) == deletedMarker:
			h.damage = "was deleted or emptied"
		case err != nil || !e.normalize():
			h.damage = fmt.Sprintf("is corrupt at line %d", number)
		default:
			h.add(e)
		}
	}
	return h, nil
}

// deletedMarker is a line that stands for a deleted history. Every release reads it as damage.
const deletedMarker = "{}"

func (h *history) add(e entry) {
	h.entries = append(h.entries, e)
	h.apply(&e)
	base := e.Baseline
	if e.Accepted != "" {
		base, h.damage = e.ID, ""
	}
	if base != "" && h.damage == "" && h.night(base) == nil {
		h.damage = "has no entry for the night " + input.Printable(base)
	}
}

// baseline returns the night that was accepted last, or else the first night. It returns nil if
// there is none or it is unknown.
func (h *history) baseline() *entry {
	if h.damage != "" {
		return nil
	}
	return h.night(h.baselineID)
}

// latest returns the last night, or nil.
func (h *history) latest() *entry {
	for _, e := range slices.Backward(h.entries) {
		if e.Accepted == "" {
			return &e
		}
	}
	return nil
}

func (h *history) night(id string) *entry {
	for i := range h.entries {
		if h.entries[i].ID == id && h.entries[i].Accepted == "" {
			return &h.entries[i]
		}
	}
	return nil
}
