package timelines

import (
	"maps"
	"slices"
	"strings"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/zones"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// Differences returns, for each run, the settings that are not the same in all runs, except for the protocol and its
// own settings. Without results, it takes any setting that depends only on the protocol for one of those.
func Differences(runs []spec.Run, results []*result.Result) [][]weblink.Field {
	all := make([][]weblink.Field, len(runs))
	for _, setting := range spec.RunSettings() {
		values, distinct := make([]string, len(runs)), map[string]bool{}
		for i := range runs {
			if !impliedByProtocol(&runs[i], setting) {
				values[i] = runs[i].Get(setting)
				distinct[values[i]] = true
			}
		}
		if len(distinct) < 2 || setting == "protocol" || isProtocolDefault(setting, runs, results) {
			continue
		}
		for i, value := range values {
			if zones.IsMatrix(value) {
				value = zones.Label(value)
			}
			if value != "" {
				all[i] = append(all[i], weblink.Field{Name: setting, Value: value})
			}
		}
	}
	return all
}

// isProtocolDefault reports whether a protocol has its own default for a setting that is not swept.
func isProtocolDefault(setting string, runs []spec.Run, results []*result.Result) bool {
	own, values := results == nil, map[string]string{}
	for i := range runs {
		r := &runs[i]
		if value, seen := values[r.Protocol]; seen && value != r.Get(setting) {
			return false
		}
		values[r.Protocol] = r.Get(setting)
		own = own || results[i].Settings().Chosen[setting] != ""
	}
	return own
}

// impliedByProtocol reports whether a system fixes the setting, or it is the skew of clocks that are not used.
func impliedByProtocol(r *spec.Run, setting string) bool {
	return r.Design().FixedSettings()[setting] != "" || setting == "clock-skew" && r.Get("timestamps") != "clock"
}

// Caveats words the caveats of conclusions about the same runs, which are shown with their failures. A caveat that depends on
// the metric gets a sentence for each.
func Caveats(conclusions ...*rank.Conclusion) (critical, warnings []string) {
	byMetric := map[string]finding.Caveats{}
	for _, conclusion := range conclusions {
		for _, c := range ranktext.CaveatsOf(conclusion).Without(finding.Unsteady) { // The notes have that for each run.
			byMetric[c.Metric] = append(byMetric[c.Metric], c)
		}
	}
	var all findings.List
	for _, m := range slices.Sorted(maps.Keys(byMetric)) {
		all = append(all, findings.Writer{Wording: webtext.Browser}.OfCaveats(byMetric[m])...)
	}
	return all.Beside(finding.Failed).Lines(finding.Warning)
}

// Notes returns the notes on the settings and on the runs.
func Notes(s *spec.Spec, results []*result.Result) (list webtext.NoteList) {
	list.Add(s.Provenance().Notes...)
	w := runtext.Writer{Set: runset.New(results)}
	list.AddText(w.Describe(whyUnfinished)...)
	for i, own := range runtext.OwnSettingsAmong(results) {
		if text := describeOwnSettings(results[i], own); text != "" {
			list.AddBackground(text)
		}
	}
	list.AddResults(results)
	return list
}

// whyUnfinished explains a run that is too short for any request to finish. It returns "" for other runs, including those
// whose requests keep aborting, which have a caveat.
func whyUnfinished(r *result.Result) string {
	if r.Verdict == result.VerdictOK && r.Committed+r.RolledBack+r.GivenUp == 0 && len(r.NeverCommitted()) == 0 {
		return "no request finished in the measurement window: the run is too short"
	}
	return ""
}

// describeOwnSettings names the settings of a run's protocol that its label does not show, or returns "".
func describeOwnSettings(r *result.Result, own runtext.OwnSettings) string {
	if own.Others == nil {
		return ""
	}
	return r.Protocol() + " runs with " + strings.Join(own.Others, ", ")
}

// Failure returns the verdict of a failed run with its explanation, or "".
func Failure(r *result.Result) string {
	if !r.Verdict.Failed() {
		return ""
	}
	return string(r.Verdict) + ": " + webtext.Browser.Render(r.Messages().Why)
}
