package runtext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/cpushare"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// mainCosts are the fitted settings that Machines states. The spec of each result has the others.
var mainCosts = []string{"network", "fsync", "cpu-message", "cpu-wakeup", "cpu-log"}

// Machines returns a paragraph on what was measured, under which delays, and with which fitted costs. It returns nil
// unless the runs are measurements, with or without their predictions.
func (w *Writer) Machines() []string {
	fitted := w.Fitted()
	if fitted == nil {
		return nil
	}
	measured := runset.WithoutPredictions(w.Results)
	text := "Measured on " + strings.Join(Systems(measured), " or ") + ", with " + addedDelays(measured) + "."
	var costs []string
	for _, name := range mainCosts {
		mean := timeRange(measured, func(r *result.Result) int64 {
			cost, _ := rng.ParseDist(r.ExactSetting(name)) // An absent cost is 0.
			return int64(cost.Mean())
		})
		if slices.Contains(fitted, name) && mean != "" {
			costs = append(costs, name+" "+mean)
		}
	}
	if costs != nil {
		text += " Fitted mean times: " + strings.Join(costs, ", ") + "."
	}
	return []string{text}
}

// Systems describes each distinct system on which any of the results was measured, with its CPUs if they were detected.
func Systems(results []*result.Result) (all []string) {
	for _, r := range results {
		if r.Measured == nil {
			continue
		}
		if text := input.Printable(r.Measured.System + detectedCPUs(r)); !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all
}

// detectedCPUs returns a parenthesis on the CPUs of a measurement. It is "" if the user chose those of the model.
func detectedCPUs(r *result.Result) string {
	fitted := r.Measured.Fitted()
	sharing, err := cpushare.Parse(r.ExactSetting("shared-cpus"))
	if err != nil || !slices.Contains(fitted, "cpus") || !slices.Contains(fitted, "shared-cpus") {
		return ""
	}
	usual := prose.Counted(r.ExactSetting("cpus"), "CPU")
	switch {
	case sharing.All:
		return " (all nodes and clients share " + usual + ")"
	case sharing.Groups == nil:
		return " (" + usual + " per node)"
	}
	var pools []string
	ungrouped, _ := strconv.Atoi(r.ExactSetting("machines"))
	for _, g := range sharing.Groups {
		cpus := usual
		if g.CPUs > 0 {
			cpus = units.Plural(g.CPUs, "CPU")
		}
		pools = append(pools, cpus+" for "+g.Name())
		ungrouped -= len(g.Nodes)
	}
	if ungrouped > 0 {
		pools = append(pools, usual+" for each other node")
	}
	return " (" + strings.Join(pools, ", ") + ")"
}

func addedDelays(measured []*result.Result) string {
	var delays []string
	if mean := timeRange(measured, func(r *result.Result) int64 { return r.Measured.DelayNS }); mean != "" {
		delays = append(delays, mean+" per message")
	}
	if mean := timeRange(measured, func(r *result.Result) int64 { return r.Measured.FsyncDelayNS }); mean != "" {
		delays = append(delays, mean+" per log write")
	}
	if delays == nil {
		return "no added delays"
	}
	return "an added " + prose.JoinAnd(delays)
}

// timeRange returns the range of a time over the runs, or "" if it is always 0.
func timeRange(runs []*result.Result, nanoseconds func(*result.Result) int64) string {
	var all []int64
	for _, r := range runs {
		all = append(all, nanoseconds(r))
	}
	if slices.Max(all) == 0 {
		return ""
	}
	ends := []string{prose.Unbroken(units.Time(slices.Min(all))), prose.Unbroken(units.Time(slices.Max(all)))}
	return strings.Join(slices.Compact(ends), " to ")
}
