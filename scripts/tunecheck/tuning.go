package main

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/experiments/tune"
)

const tuningHeader = "command,status,points,choice,throughput,grid_choice,grid_throughput,difference_percent"

// checkTuning compares tune with a grid over all the values that it may choose for two settings.
func checkTuning(d drawer) []string {
	base := append(d.system(), "clients="+d.one("24", "24", "48"))
	protocol := strings.TrimPrefix(base[0], "protocol=")
	second := d.one("backoff", "backoff-max", "retry", "commit")
	if protocol == "2pl" || protocol == "2pl-timeout" {
		second = d.one(second, "lock-timeout")
	}
	options := tune.Options{Vary: []string{"mpl," + second}, Budget: must(strconv.Atoi(d.one("40", "80", "200")))}
	found := search(specOf(base...), options, simulate)

	qualified := strings.NewReplacer("lock-timeout", protocol+".lock-timeout")
	grid := []point{{}}
	for _, name := range slices.Sorted(maps.Keys(found.Varied)) {
		var product []point
		for _, p := range grid {
			for _, value := range found.Varied[name] {
				product = append(product, point{settings: append(slices.Clone(p.settings), qualified.Replace(name)+"="+value)})
			}
		}
		grid = product
	}
	for i := range grid {
		grid[i].throughput = screening.throughput(slices.Concat(base, grid[i].settings))
	}
	best := bestOf(base, grid)
	throughput, percent := difference(base, strings.Fields(qualified.Replace(found.Tuned.Settings)), best)
	command := commandOf("tune", append(base, "vary="+options.Vary[0], "budget="+strconv.Itoa(options.Budget)))
	return []string{
		command, string(found.Status), strconv.Itoa(len(grid)), found.Tuned.Settings, throughput,
		strings.Join(best.settings, " "), whole(best.throughput), percent,
	}
}
