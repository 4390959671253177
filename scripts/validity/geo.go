package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/internal/experiment/search"
	"interleave/internal/render/calreport"
	"interleave/reports/draw"
	"interleave/sim/spec"
)

const (
	geoTitle      = "## Geo-replication\n"
	geoFigureFile = "docs/images/geo.svg"

	geoRegions = 8
	// unsaturatedClients is the most clients per region at which the measured systems are not limited by their CPUs.
	unsaturatedClients = 100
	// fittedClients is the number of clients per region in the cells to which the stages' costs were fitted.
	fittedClients = 1000
)

var (
	//go:embed text/geo.txt
	geoText string
	//go:embed measured/geo.csv
	geoTable string
	//go:embed measured/geo-saturated.csv
	geoSaturatedTable string

	localP50, multiHomeP50 = metricNamed("local.p50"), metricNamed("multi-home.p50")
)

// geoCells predicts the published measurements.
func geoCells(execute search.Executor) ([]measuredCell, error) {
	deployment := string(spec.Experiment("gaia"))
	cells, err := compare("geo.csv", geoTable, deployment, nil, execute)
	if err != nil {
		return nil, err
	}
	saturated, err := compare("geo-saturated.csv", geoSaturatedTable, deployment, nil, scaledDown(execute))
	cells = append(cells, saturated...)
	// calvin has no homes, so the latency of all its transactions counts as the local one.
	all := calreport.Key(metricNamed("p50"))
	for _, c := range cells {
		for _, values := range []calreport.Values{c.Measured, c.Predicted} {
			if ns, ok := values[all]; ok {
				values[calreport.Key(localP50)] = ns
			}
		}
	}
	return cells, err
}

func (c *measuredCell) clientsPerRegion() int { return c.spec.Clients / geoRegions }

func (c *measuredCell) isSaturated() bool { return c.clientsPerRegion() > unsaturatedClients }

func (c *measuredCell) multiHome() string { return c.spec.WorkloadParam["multi-home"] }

// geoValues returns a metric in txn/s or in milliseconds. Both values are 0 if it was not measured.
func (c *measuredCell) geoValues(m metric.Metric) (measured, predicted float64) {
	unit := 1.0
	if m.Unit == metric.Time {
		unit = float64(time.Millisecond)
	}
	return c.Measured[calreport.Key(m)] / unit, c.Predicted[calreport.Key(m)] / unit
}

func runGeo() error {
	cells, err := geoCells(tolerating())
	if err != nil {
		return err
	}
	section := geoSection(cells)
	fmt.Print(section)
	return cmp.Or(os.WriteFile(geoFigureFile, []byte(geoFigure(cells)), 0o666), updatePage(geoPart, section))
}

func geoSection(cells []measuredCell) string {
	where := func(holds func(c *measuredCell) bool) []measuredCell {
		return slices.DeleteFunc(slices.Clone(cells), func(c measuredCell) bool { return !holds(&c) })
	}
	byLoad := where(func(c *measuredCell) bool { return c.clientsPerRegion() <= fittedClients })
	byShare := where(func(c *measuredCell) bool { return c.clientsPerRegion() > fittedClients && c.spec.Loss == 0 })
	byLoss := where(func(c *measuredCell) bool { return c.spec.Loss > 0 })
	light := where(func(c *measuredCell) bool { return !c.isSaturated() })
	notFitted := slices.Concat(light, byShare)

	median := func(m metric.Metric) float64 { return 100 * accuracyOf(light, m).Median }
	mean := func(cells []measuredCell) float64 { return 100 * accuracyOf(cells, comparedThroughput).Mean }
	return geoTitle + fmt.Sprintf(geoText,
		median(comparedThroughput), median(localP50), median(multiHomeP50),
		geoRows(byLoad, func(c *measuredCell) string { return strconv.Itoa(c.clientsPerRegion()) }),
		mean(byShare), mean(notFitted), calreport.LeadsOf(reportRows(notFitted)),
		geoRows(byShare, func(c *measuredCell) string { return c.multiHome() }),
		geoRows(byLoss, func(c *measuredCell) string { return c.spec.Get("loss") }))
}

// geoRows returns a table row for each cell, which begins with its label.
func geoRows(cells []measuredCell, label func(*measuredCell) string) string {
	var table strings.Builder
	for _, c := range cells {
		fmt.Fprintf(&table, "\n| %s | `%s` |", label(&c), c.Protocol)
		for _, m := range []metric.Metric{comparedThroughput, localP50, multiHomeP50} {
			e, defined := c.Error(m)
			if !defined {
				table.WriteString(" | |")
				continue
			}
			measured, predicted := c.geoValues(m)
			digits := 0
			if measured < 100 && m != comparedThroughput {
				digits = 1
			}
			fmt.Fprintf(&table, " %.*f | %.*f (%+d%%) |", digits, measured, digits, predicted, int(math.Round(100*e)))
		}
	}
	return table.String()
}

// geoFigure plots predicted against measured throughput and latency, in the cells without packet loss.
func geoFigure(cells []measuredCell) string {
	cells = slices.DeleteFunc(slices.Clone(cells), func(c measuredCell) bool { return c.spec.Loss > 0 })
	protocols := []string{"calvin", "slog", "detock"}
	var figure draw.Canvas
	for side, p := range []struct {
		quantity string
		metrics  []metric.Metric
	}{{"throughput (txn/s)", []metric.Metric{comparedThroughput}}, {"median latency by class (ms)", []metric.Metric{localP50, multiHomeP50}}} {
		least, most := math.Inf(1), 0.0
		eachPoint := func(visit func(c *measuredCell, measured, predicted float64)) {
			for i := range cells {
				for _, m := range p.metrics {
					if measured, predicted := cells[i].geoValues(m); measured > 0 {
						visit(&cells[i], measured, predicted)
					}
				}
			}
		}
		eachPoint(func(_ *measuredCell, a, b float64) { least, most = min(least, a, b), max(most, a, b) })
		x, y := draw.ByFactors(least, most, plotLeft, plotRight), draw.ByFactors(least, most, plotBottom, plotTop)
		canvas := panel("Predicted "+p.quantity, "Measured "+p.quantity, x, y)
		canvas.Line("axis", plotLeft, plotBottom, plotRight, plotTop)
		eachPoint(func(c *measuredCell, a, b float64) {
			marker(canvas, slices.Index(protocols, c.Protocol), c.isSaturated(), x.At(a), y.At(b))
		})
		figure.Place(canvas, 10+float64(side)*panelWidth, 4)
	}
	legend(&figure, protocols, "Filled: 1 to 100 clients per region. Hollow: saturated.")
	return figure.PlainSVG(2*panelWidth+10, figureHeight, "Predicted against measured throughput and latency of Calvin, SLOG and Detock")
}
