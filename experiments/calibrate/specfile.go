package calibrate

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/calreport"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// SpecFile is a calibrated spec.
type SpecFile struct{ Name, Text string }

// Specs returns the calibrated spec for the costs of a report. With the settings of a row as flags, and the fitted
// value in place of a cost that is a column, it gives the runs that predicted the row. A spec has one value of a cost
// for all protocols, so there is a file for each protocol if one file cannot reproduce all rows.
func (p *Plan) Specs(report *calreport.Report) (files []SpecFile, warnings []string) {
	var all []sample
	var protocols []string
	for _, r := range p.rows {
		all = append(all, sample{r, scaledCosts(r, p.unknowns, factorsOf(report.Costs))})
		if !slices.Contains(protocols, r.runs[0].Protocol) {
			protocols = append(protocols, r.runs[0].Protocol)
		}
	}
	text, missed := specOf(p.source, all)
	files = []SpecFile{{"calibrated.yaml", specHeading(report.Costs) + text}}
	if len(missed) > 0 && len(protocols) > 1 {
		var separate []SpecFile
		var stillMissed []string
		for _, protocol := range protocols {
			text, missed := specOf(p.source, slices.DeleteFunc(slices.Clone(all), func(s sample) bool { return s.row.runs[0].Protocol != protocol }))
			separate = append(separate, SpecFile{"calibrated-" + protocol + ".yaml", specHeading(report.Costs) + text})
			stillMissed = append(stillMissed, missed...)
		}
		if len(stillMissed) < len(missed) {
			files, missed = separate, stillMissed
		}
	}
	if len(missed) > 0 {
		warnings = append(warnings, "the calibrated spec does not reproduce rows "+units.Values(missed)+", whose other settings are derived from their columns; the JSON has the command of each row")
	}
	return files, append(warnings, fittedColumns(all)...)
}

// fittedColumns returns a warning for each fitted cost that is also a column. A flag with the value of its cell would
// undo the fit.
func fittedColumns(samples []sample) (warnings []string) {
	for _, cost := range costsOf(samples) {
		var pairs notes
		for _, s := range samples {
			fitted, own := slices.IndexFunc(s.costs, Settings{cost}.assigns), slices.IndexFunc(s.row.own, Settings{cost}.assigns)
			if fitted >= 0 && own >= 0 {
				pairs.add(s.costs[fitted].Value + " for " + s.row.own[own].Value)
			}
		}
		if pairs != nil {
			warnings = append(warnings, fmt.Sprintf("to repeat a row, give --%s its fitted value, not that of the column: %s", cost.Setting, strings.Join(pairs, ", ")))
		}
	}
	return warnings
}

// specHeading returns a comment that says which costs of a spec can be trusted.
func specHeading(costs []calreport.Cost) string {
	var b strings.Builder
	b.WriteString("# Written by simulate calibrate.\n")
	for _, c := range costs {
		status := "fitted"
		if c.Status != calreport.Determined {
			status = "UNCERTAIN (" + string(c.Status) + ")"
		}
		fmt.Fprintf(&b, "# %s, multiplied by %g: %s\n", c.Name, c.Factor, status)
	}
	return b.String()
}

// specOf returns the candidate spec that reproduces the most samples, and the numbers of the other rows.
func specOf(source Source, samples []sample) (best string, fewestMissed []string) {
	var heading string
	for _, warning := range fittedColumns(samples) {
		heading += "# Note: " + warning + ".\n"
	}
	for _, candidate := range candidateSpecs(source, samples) {
		text := heading + candidate
		var missed []string
		for _, one := range samples {
			if !one.isReproducedBy(NewSource(text)) {
				missed = append(missed, strconv.Itoa(one.row.number()))
			}
		}
		if best == "" || len(missed) < len(fewestMissed) {
			best, fewestMissed = text, missed
		}
		if missed == nil {
			break
		}
	}
	return best, fewestMissed
}

func (s sample) isReproducedBy(file Source) bool {
	// A cost with a column of its own keeps varying by row.
	flags := s.row.own.overriddenBy(s.costs.except(func(c spec.Change) bool { return !s.row.own.assigns(c) }))
	want, errWant := s.runs()
	got, errGot := file.expand(flags)
	return errWant == nil && errGot == nil && sameRuns(got.runs, want)
}

// maxGridRuns is how many times more runs than the samples a calibrated spec may have.
const maxGridRuns = 10

// candidateSpecs returns the text of each of three specs that is valid: the grid of all values in the samples, their
// protocols with the settings that all share, and the first sample alone.
func candidateSpecs(source Source, samples []sample) (texts []string) {
	var grid Settings
	runs := 0
	for _, s := range samples {
		runs += len(s.row.runs)
		for _, c := range s.row.flags.overriddenBy(s.row.own).except(s.row.unused.assigns) {
			if !slices.Contains(grid, c) {
				grid = append(grid, c)
			}
		}
	}
	shared := grid.except(func(c spec.Change) bool {
		return c.Setting != protocolName && c.Setting != rowsName && slices.ContainsFunc(samples, func(s sample) bool {
			return !slices.Contains(s.row.flags, c) && !slices.Contains(s.row.own, c)
		})
	})
	first, costs := samples[0].row, costsOf(samples)
	for _, flags := range []Settings{grid, shared, first.flags.except(first.unused.assigns)} {
		if source.Testbed != nil && flags.combinations() > float64(maxGridRuns*runs) {
			continue // Loading it would convert the file for each of them.
		}
		flags = flags.overriddenBy(testbedCosts(costs))
		s, err := source.load(flags)
		// The other costs are set after the file is loaded, since a testbed's conversion may depend on them.
		for _, c := range costs {
			if err == nil {
				err = s.Set(c.Setting, c.Value)
			}
		}
		if err != nil {
			continue
		}
		s.MaxRuns = maxGridRuns * runs
		if runs, err := s.Expand(); err == nil {
			heading := addOtherProtocols(s, runs, source, flags)
			texts = append(texts, heading+s.YAML())
		}
	}
	return texts
}

// combinations returns the size of the cross product of the settings' values.
func (s Settings) combinations() float64 {
	product, counts := 1.0, map[string]float64{}
	for _, c := range s.without(macroSetting) {
		counts[c.Name()]++
		product = product / max(1, counts[c.Name()]-1) * counts[c.Name()]
	}
	return product
}

// addOtherProtocols adds to a converted spec the parameters that the conversion gives the protocols that are not in its
// runs, so that --protocol selects the testbed's variant. It returns a comment that names the protocols for which
// the conversion derives other settings too, or "".
func addOtherProtocols(s *spec.Spec, runs []spec.Run, source Source, flags Settings) (comment string) {
	own, err := source.load(flags)
	if err != nil || s.Provenance().Testbed.Summary == "" {
		return ""
	}
	params := map[string][]string{}
	var different []string
	for _, p := range txnproto.AllProtocols() {
		if slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Protocol == p.Name }) {
			continue
		}
		other, err := source.load(flags.overriddenBy(Settings{{Setting: protocolName, Value: p.Name}}))
		if err != nil || differBeyondProtocol(own, other) {
			different = append(different, p.Name)
			continue
		}
		for _, pair := range other.Texts(protocolParam) {
			if name, value, _ := strings.Cut(pair, "="); strings.HasPrefix(name, p.Name+".") {
				params[name] = append(params[name], value)
			}
		}
	}
	// Only a file can give the parameters of a protocol that is not selected. JSON is YAML.
	file, _ := json.Marshal(map[string]any{protocolParam: params}) // strings cannot fail
	if len(params) > 0 && s.Load("variants", file) != nil {
		return "# Note: for other protocols, give these costs as flags with the testbed's own file.\n"
	}
	if different == nil {
		return ""
	}
	return "# Note: for " + units.Values(different) + ", give these costs as flags with the testbed's own file,\n# from which other settings are derived.\n"
}

func differBeyondProtocol(a, b *spec.Spec) bool {
	return slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool {
		return !f.About && f.Name != protocolName && f.Name != protocolParam && a.Get(f.Name) != b.Get(f.Name)
	})
}

// costsOf returns one assignment for each fitted setting. Its value is that of the first sample or, if the setting is
// a column, the list of all values.
func costsOf(samples []sample) (costs Settings) {
	var seen Settings
	for _, s := range samples {
		for _, c := range s.costs {
			i := slices.IndexFunc(costs, func(o spec.Change) bool { return o.Setting == c.Setting })
			switch {
			case i < 0:
				costs = append(costs, c)
			case s.row.own.assigns(c) && !slices.Contains(seen, c):
				costs[i].Value += "," + c.Value
			}
			if !slices.Contains(seen, c) {
				seen = append(seen, c)
			}
		}
	}
	return costs
}

// A common length is at most enoughRequests, or enoughPerClient for each client if that is more. The testbeds run
// millions of requests, which would take hours to simulate for a whole table.
const (
	enoughRequests  = 10_000
	enoughPerClient = 100
	// A long run that ends by time has an unknown number of requests. It is only replaced by at most this many, which
	// are likely to be fewer.
	maxInPlaceOfDuration = 100_000
)

// commonLength returns the number of requests that all rows must use, or nil if they keep their lengths. A testbed's
// configuration gives the requests per thread, or a duration. So that one spec reproduces all rows, they get the
// requests of the one with the most threads. Long runs are shortened.
func commonLength(rows []*row, n *notes) (length Settings) {
	most, enough := 0, enoughRequests
	var differ, long, timed bool
	for _, r := range rows {
		counted := r.spec.Texts(requestsName) != nil
		// A shorter run could end before its faults, or would lack its phases.
		needsItsTime := !counted && r.runs[0].Faults().Any() || r.runs[0].HasPhases()
		if r.flags.has(requestsName) || r.flags.has("duration") || r.flags.has("per-client") || needsItsTime {
			return nil
		}
		most, differ = max(most, r.runs[0].Requests), differ || r.runs[0].Requests != rows[0].runs[0].Requests
		long, timed = long || r.spec.Provenance().Testbed.Long, timed || !counted
		enough = max(enough, enoughPerClient*r.runs[0].Clients)
	}
	const shortened = "simulating %d requests in each row, not the %s of the spec; --requests sets another number"
	switch {
	case timed && (!long || enough > maxInPlaceOfDuration), !differ && !long:
		return nil
	case timed:
		n.add(fmt.Sprintf(shortened, enough, rows[0].runs[0].Get("duration")))
		most = enough
	case most > enough:
		n.add(fmt.Sprintf(shortened, enough, strconv.Itoa(most)))
	}
	length.Add(requestsName, strconv.Itoa(min(most, enough)))
	return length
}
