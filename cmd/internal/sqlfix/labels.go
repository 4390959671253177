package sqlfix

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"interleave/reports"
	"interleave/sim/spec"
	"interleave/workloads/pgbench"
)

// LabelScripts prepares results for display if they ran several versions of the same SQL files,
// as --fixes does. Each version becomes a named variant of its protocol; otherwise its whole SQL
// text would be the heading. Other results are returned unchanged.
func LabelScripts(results []*reports.Result) ([]*reports.Result, error) {
	versions := map[string][]*reports.Result{} // keyed by file names, with one result per protocol and SQL text
	files := func(r *reports.Result) string { return r.Setting("sql") + "\n" + r.Setting("schema") }
	several := false
	for _, r := range results {
		known := versions[files(r)]
		several = several || known != nil && sqlText(known[0]) != sqlText(r)
		if !slices.ContainsFunc(known, func(o *reports.Result) bool {
			return sqlText(o) == sqlText(r) && o.Settings().ProtocolLabel == r.Settings().ProtocolLabel
		}) {
			versions[files(r)] = append(known, r)
		}
	}
	if !several {
		return results, nil
	}
	names := map[string]map[string]string{}
	var labelled []*reports.Result
	for _, r := range results {
		if names[files(r)] == nil {
			names[files(r)] = versionNames(versions[files(r)])
		}
		variant, err := asVariant(r, names[files(r)][sqlText(r)])
		if err != nil {
			return nil, err
		}
		labelled = append(labelled, variant)
	}
	return labelled, nil
}

func sqlText(r *reports.Result) string { return r.Setting("sql-files") }

// versionNames maps each SQL text to a suffix for the protocol's name. The text that has the most other texts
// among its fixes is taken to be the original, and gets no suffix. Its fixes get their labels, and unrelated
// texts are numbered.
func versionNames(versions []*reports.Result) map[string]string {
	best, byOriginal := map[string]string{}, map[string]map[string]string{}
	for _, r := range versions {
		names := map[string]string{sqlText(r): ""}
		maps.Copy(names, byOriginal[sqlText(r)]) // The applicable fixes depend on the protocol.
		fixes := fixNames(r)
		for _, other := range versions {
			if name, ok := fixes[sqlText(other)]; ok {
				names[sqlText(other)] = name
			}
		}
		if byOriginal[sqlText(r)] = names; len(names) > max(1, len(best)) {
			best = names
		}
	}
	for _, r := range versions {
		if _, named := best[sqlText(r)]; !named {
			best[sqlText(r)] = fmt.Sprintf(" with SQL version %d", len(best)+1)
		}
	}
	return best
}

// fixNames maps the SQL text of each fix that --fixes would try on r to its suffix. It is empty if
// this build cannot load the workload.
func fixNames(r *reports.Result) map[string]string {
	var run spec.Run
	if json.Unmarshal(r.Spec, &run) != nil {
		return nil
	}
	w, err := run.Traffic().NewWorkload()
	scripts, ok := w.(*pgbench.Workload)
	if err != nil || !ok {
		return nil
	}
	names := map[string]string{}
	for _, fix := range scripts.Cures(run.Protocol) {
		names[packWith(sqlText(r), fix.Scripts)] = " + " + fixLabel(fix.Name)
	}
	return names
}

// asVariant returns a copy of r without the SQL text and with suffix appended to its protocol.
func asVariant(r *reports.Result, suffix string) (*reports.Result, error) {
	if r.Settings().Workload != "sql" {
		return r, nil
	}
	var settings map[string]json.RawMessage
	if err := json.Unmarshal(r.Spec, &settings); err != nil {
		return nil, err
	}
	delete(settings, pgbench.FilesName)
	variant := *r
	settings["protocol"], _ = json.Marshal(r.Settings().ProtocolLabel + suffix) // Encoding a string cannot fail.
	variant.Spec, _ = json.Marshal(settings)                                    // The values are valid JSON.
	// A Result caches its settings, so the copy is decoded afresh.
	var encoded bytes.Buffer
	if err := reports.WriteJSON(&encoded, []*reports.Result{&variant}, r.Commit()); err != nil {
		return nil, err
	}
	decoded, err := reports.ReadJSON(&encoded)
	if err != nil {
		return nil, err
	}
	return decoded[0], nil
}
