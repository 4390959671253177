package main

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/calibrate"
	"interleave/experiments/search"
)

var (
	//go:embed measured/postgres-saturated.csv
	postgresSaturated string
	//go:embed measured/etcd-saturated.csv
	etcdSaturated string
)

// saturatedServer is a table that scripts/measure --saturate has printed.
type saturatedServer struct {
	name, table string
	fitOn       string // selects the two cells of the fit
}

var saturatedServers = []saturatedServer{
	{"PostgreSQL", postgresSaturated, "ops=4 and clients=8 and write-path=immediate"},
	{"etcd", etcdSaturated, "ops=4 and clients=32"},
}

// predict fits the given costs, and returns the cells that the fit has not used.
func (s saturatedServer) predict(specText, costs string, execute search.Executor) ([]measuredCell, error) {
	cells, err := fitAndCompare(s.name, s.table, specText, calibrate.Options{
		Fit: []string{costs}, On: []string{s.fitOn}, Ignore: []string{"server", "server_cpu", "others_cpu", "clients_cpu"},
	}, execute)
	return slices.DeleteFunc(cells, func(c measuredCell) bool { return c.UsedForFit }), err
}

// saturationTable has the throughput errors of each server, in all and by number of clients.
func saturationTable(execute search.Executor) (string, error) {
	var b strings.Builder
	b.WriteString("| Predicted cells | Count | Median error | Largest | Without a message cost: median | Largest |\n|---|--:|--:|--:|--:|--:|")
	for _, s := range saturatedServers {
		with, err := s.predict("", "cpu,cpu-message", execute)
		if err != nil {
			return "", err
		}
		without, err := s.predict("cpu-message: 0s", "cpu", execute)
		if err != nil {
			return "", err
		}
		row := func(name string, keep func(*measuredCell) bool) {
			a, z := accuracyOf(selected(with, keep), comparedThroughput), accuracyOf(selected(without, keep), comparedThroughput)
			fmt.Fprintf(&b, "\n| %s | %d | %.1f%% | %.0f%% | %.0f%% | %.0f%% |", name, a.Rows, 100*a.Median, 100*a.Largest, 100*z.Median, 100*z.Largest)
		}
		row("**"+s.name+"**", func(*measuredCell) bool { return true })
		var counts []int
		for _, c := range with {
			counts = append(counts, c.spec.Clients)
		}
		slices.Sort(counts)
		for _, n := range slices.Compact(counts) {
			row(fmt.Sprint(n, " clients"), func(c *measuredCell) bool { return c.spec.Clients == n })
		}
	}
	return b.String(), nil
}
