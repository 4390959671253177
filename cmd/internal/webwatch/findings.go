package webwatch

import (
	"strings"

	"interleave/cmd/internal/timelines"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/txnproto"
)

// A Finding is something about a run that its four metrics do not show.
type Finding struct {
	Title string `json:"title"`
	Text  string `json:"text"`
	IsBad bool   `json:"isBad,omitempty"`
	// IsAnomaly is set if watch.anomaly can show it.
	IsAnomaly bool `json:"isAnomaly,omitempty"`
	// Example is a request that shows it, or 0.
	Example txnproto.RequestID `json:"example,omitempty"`
}

func findingsOf(r *result.Result) (all []Finding) {
	if len(r.Isolation.Anomalies) > 0 {
		all = append(all, anomalies(r))
	}
	if r.Faulted() {
		all = append(all, availability(r))
	}
	if len(r.Classes) > 1 {
		all = append(all, starvationByClass(r))
	}
	return all
}

func anomalies(r *result.Result) Finding {
	var items []string
	for _, a := range r.Isolation.Anomalies {
		items = append(items, label.CountedAnomaly(label.Anomaly(&a), &a))
	}
	return Finding{Title: "Anomalies", Text: strings.Join(items, ", "), IsBad: true, IsAnomaly: true}
}

func availability(r *result.Result) Finding {
	var items []string
	for _, m := range []runtext.AvailabilityMetric{runtext.UnavailableTime, runtext.LongestFailover, runtext.TimeToRecover} {
		if text, raw := m.Mean([]*result.Result{r}); raw != "" || m.Name == runtext.TimeToRecover.Name {
			items = append(items, m.Title+": "+prose.Unbroken(text))
		}
	}
	return Finding{Title: "Availability", Text: strings.Join(items, " · ")}
}

// starvationByClass lists the classes with the worst first.
func starvationByClass(r *result.Result) Finding {
	victims := timelines.Victims(r)
	var items []string
	for _, v := range victims {
		items = append(items, prose.Unbroken(v.Class+" "+ranktext.ShareAndCause(v)))
	}
	for _, k := range r.Classes {
		if k.Starved == 0 {
			items = append(items, prose.Unbroken(k.Name+" "+runtext.StarvedCell("0%", k.Name, r)))
		}
	}
	return Finding{Title: "Starved", Text: strings.Join(items, ", "), Example: worstRequest(r)}
}

// worstRequest returns a request of the class that starves most, or 0 if there is none.
func worstRequest(r *result.Result) txnproto.RequestID {
	victims := timelines.Victims(r)
	if victims == nil {
		return 0
	}
	return txnproto.RequestID(runset.WorstRequest(r, victims[0].Class).Request)
}
