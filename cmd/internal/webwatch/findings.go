package webwatch

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
	"interleave/txnproto"
)

// A Finding is something about a run that its four metrics do not show.
type Finding struct {
	Title string `json:"title"`
	Text  string `json:"text"`
	IsBad bool   `json:"isBad,omitempty"`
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
		items = append(items, prose.Unbroken(label.Anomaly(&a)+" × "+label.AnomalyCount(&a)))
	}
	return Finding{Title: "Anomalies", Text: strings.Join(items, ", "), IsBad: true}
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

// starvationByClass lists the classes with the worst first. Its example is the slowest starved request of that class.
func starvationByClass(r *result.Result) Finding {
	var victims []rank.Victim
	for _, conf := range rank.Arrange(rank.ByThroughput, []*result.Result{r}).Configurations {
		victims = append(victims, conf.Victims()...)
	}
	var items []string
	for _, v := range victims {
		items = append(items, prose.Unbroken(v.Class+" "+ranktext.ShareAndCause(v)))
	}
	for _, k := range r.Classes {
		if k.Starved == 0 {
			items = append(items, prose.Unbroken(k.Name+" "+runtext.StarvedCell("0%", k.Name, r)))
		}
	}
	f := Finding{Title: "Starved", Text: strings.Join(items, ", ")}
	// A request without attempts never left the queue.
	isExample := func(s result.Starved) bool { return victims != nil && s.Class == victims[0].Class && s.Attempts > 0 }
	if i := slices.IndexFunc(r.StarvedBy, isExample); i >= 0 {
		f.Example = txnproto.RequestID(r.StarvedBy[i].Request)
	}
	return f
}
