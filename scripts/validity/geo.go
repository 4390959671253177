package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"time"

	"interleave/experiments/search"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/caltext"
	"interleave/reports/render/draw"
	"interleave/sim/spec"
)

const (
	geoFigureFile = "docs/images/geo.svg"
	geoCellsFile  = "docs/evidence/geo-replication.csv"

	geoRegions = 8
	// unsaturatedClients is the most clients per region at which the measured systems are not limited by their CPUs.
	unsaturatedClients = 100
	// fittedClients is the number of clients per region in the cells to which the stages' costs were fitted.
	fittedClients = 1000
)

var (
	//go:embed measured/geo.csv
	geoTable string
	//go:embed measured/geo-saturated.csv
	geoSaturatedTable string

	localP50, multiHomeP50 = metricNamed("local.p50"), metricNamed("multi-home.p50")

	geoMetrics = []metric.Metric{comparedThroughput, localP50, multiHomeP50}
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
	table, err := geoCSV(cells)
	if err != nil {
		return err
	}
	section := geoSection(cells)
	fmt.Println(section)
	return cmp.Or(os.WriteFile(geoFigureFile, []byte(geoFigure(cells)), 0o666), os.WriteFile(geoCellsFile, []byte(table), 0o666), geoPart.write(section))
}

const geoFormat = `| Clients per region | Cells | Throughput | Local p50 | Multi-home p50 |
|---|--:|--:|--:|--:|%s

With 1 to 100 clients per region, the median error is %.1f%% in throughput, %.1f%% in local latency
and %.1f%% in multi-home latency. With 3,000 and no packet loss, the mean error of throughput is %.0f%%.
The predicted leads of both groups have these outcomes: %v.`

func geoSection(cells []measuredCell) string {
	light := selected(cells, func(c *measuredCell) bool { return !c.isSaturated() })
	fitted := selected(cells, func(c *measuredCell) bool { return c.clientsPerRegion() == fittedClients })
	byShare := selected(cells, func(c *measuredCell) bool { return c.clientsPerRegion() > fittedClients && c.spec.Loss == 0 })
	notFitted := slices.Concat(light, byShare)

	rows := geoErrorRanges("1 to 100", light) + geoErrorRanges("1,000 (fitted)", fitted) + geoErrorRanges("3,000", byShare)
	for _, loss := range []float64{0.001, 0.01, 0.05} {
		lossy := selected(cells, func(c *measuredCell) bool { return c.spec.Loss == loss })
		rows += geoErrorRanges(fmt.Sprintf("3,000, with %g%% packet loss", 100*loss), lossy)
	}
	median := func(m metric.Metric) float64 { return 100 * accuracyOf(light, m).Median }
	return fmt.Sprintf(geoFormat, rows,
		median(comparedThroughput), median(localP50), median(multiHomeP50),
		100*accuracyOf(byShare, comparedThroughput).Mean, caltext.LeadsText(calreport.LeadsOf(reportRows(notFitted))))
}

// geoErrorRanges returns a table row with the lowest and the highest signed error of each metric in the cells.
func geoErrorRanges(label string, cells []measuredCell) string {
	row := fmt.Sprintf("\n| %s | %d |", label, len(cells))
	for _, m := range geoMetrics {
		least, most := math.Inf(1), math.Inf(-1)
		for _, c := range cells {
			if e, defined := c.Error(m); defined {
				least, most = min(least, e), max(most, e)
			}
		}
		row += fmt.Sprintf(" %+.0f%% to %+.0f%% |", 100*least, 100*most)
	}
	return row
}

// geoCSV returns the text of geoCellsFile. Both fields of a metric are empty if it was not measured.
func geoCSV(cells []measuredCell) (string, error) {
	header := []string{"protocol", "clients_per_region", "multi_home_share", "loss"}
	for _, name := range []string{"throughput", "local_p50_ms", "multi_home_p50_ms"} {
		header = append(header, "measured_"+name, "predicted_"+name)
	}
	rows := [][]string{header}
	for _, c := range cells {
		row := []string{c.Protocol, strconv.Itoa(c.clientsPerRegion()), c.spec.WorkloadParam["multi-home"], c.spec.Get("loss")}
		for _, m := range geoMetrics {
			measured, predicted := c.geoValues(m)
			if measured == 0 {
				row = append(row, "", "")
				continue
			}
			decimals := 0
			if measured < 100 && m != comparedThroughput {
				decimals = 1
			}
			row = append(row, strconv.FormatFloat(measured, 'f', decimals, 64), strconv.FormatFloat(predicted, 'f', decimals, 64))
		}
		rows = append(rows, row)
	}
	return csvText(rows)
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
