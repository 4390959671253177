package charts

import (
	"math"
	"strconv"

	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/seriesstyle"
)

// maxCalibrationCharts limits the charts of a file with dozens of metrics, such as one in the format csv-wide.
const maxCalibrationCharts = 4

// Calibration plots predicted against measured values, with one chart for each of the first metrics of a report.
func Calibration(r *calreport.Report) (all []Chart) {
	for _, m := range r.Metrics {
		var rows []*calreport.Row
		for i := range r.Rows {
			if _, predicted := r.Rows[i].Predicted[calreport.Key(m)]; predicted {
				rows = append(rows, &r.Rows[i])
			}
		}
		if rows != nil && len(all) < maxCalibrationCharts {
			c := predictedAgainstMeasured(m, rows)
			c.facts = r.Facts
			all = append(all, c)
		}
	}
	countDuplicates(all)
	return all
}

func predictedAgainstMeasured(m metric.Metric, rows []*calreport.Row) Chart {
	key := calreport.Key(m)
	c := Chart{Kind: "predicted", Of: m.String(), Title: "Predicted against measured " + m.Title(), Note: "Line: exact prediction."}
	c.Data = Table{Heads: plainRow("row", "protocol", "settings", "used_for_fit", "measured_"+key, "predicted_"+key, "command").Cells, Left: 4}
	p := linePlot{
		x: calibrationAxis("Measured", m, rows, plotLeft, plotRight),
		y: calibrationAxis("Predicted", m, rows, plotBottom, top),
	}
	c.Canvas, c.Height = p.draw()
	c.Canvas.Line("axis", plotLeft, plotBottom, plotRight, top)
	protocols := map[string]string{}
	for _, r := range rows {
		protocols[r.Protocol] = r.Protocol
	}
	styles, inLegend, anyFitted, anyInterval := seriesstyle.Assign(protocols), map[string]bool{}, false, false
	for _, r := range rows {
		style, measured, predicted := styles[r.Protocol], r.Measured[key], r.Predicted[key]
		x, y := p.x.At(measured), p.y.At(predicted)
		c.Canvas.Begin(seriesstyle.Colour(style), r.Protocol+" "+r.Label+": measured "+m.Format(measured)+", predicted "+m.Format(predicted))
		if half := r.MeasuredHalf[key]; half > 0 {
			c.drawCross(&p, stats.Interval{Mean: measured, Half: half}, stats.Interval{Mean: predicted})
			anyInterval = true
		}
		c.Canvas.Path(pointClass(!r.UsedForFit), seriesstyle.Marker(style, x, y))
		c.Canvas.End()
		c.Data.Rows = append(c.Data.Rows, plainRow(itoa(r.FileRows[0]), r.Protocol, r.Label, strconv.FormatBool(r.UsedForFit), ftoa(measured), ftoa(predicted), r.Command))
		c.commands = append(c.commands, r.Command)
		if anyFitted = anyFitted || r.UsedForFit; !inLegend[r.Protocol] {
			inLegend[r.Protocol] = true
			c.Legend = append(c.Legend, markerSample(label.Series(r.Protocol), style, pointClass(true)))
		}
	}
	if anyFitted {
		c.Note += " Hollow: used for the fit."
	}
	if anyInterval {
		c.Note += " Bars: 95% CI of the measurement."
	}
	c.addHeading(c.Title)
	return c
}

// calibrationAxis covers both the measured and the predicted values, so that the diagonal is an exact prediction.
func calibrationAxis(side string, m metric.Metric, rows []*calreport.Row, start, end float64) axis {
	least, most := math.Inf(1), 0.0
	for _, r := range rows {
		measured, predicted := r.Measured[calreport.Key(m)], r.Predicted[calreport.Key(m)]
		least, most = min(least, measured, predicted), max(most, measured, predicted)
	}
	scale, name := draw.UpTo(most, 6, start, end), side+" "+m.Title()
	if m.Unit != metric.Share && least > 0 && most > 10*least {
		scale = draw.ByFactors(least, most, start, end)
	}
	switch m.Unit {
	case metric.Time:
		return timeAxis(name, scale)
	case metric.Share:
		return axis{scale, name, "%", 0.01}
	case metric.Rate:
		return axis{scale, name, "txn/s", 0}
	default:
		return axis{Scale: scale, name: name}
	}
}

// markerSample returns a legend entry that shows a marker.
func markerSample(text string, style int, class string) Sample {
	sample := Sample{Text: text, Width: SampleHeight}
	sample.Canvas.Begin(seriesstyle.Colour(style), "")
	sample.Canvas.Path(class, seriesstyle.Marker(style, SampleHeight/2, SampleHeight/2))
	sample.Canvas.End()
	return sample
}
