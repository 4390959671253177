package main

import (
	"fmt"
	"math"
	"slices"

	"interleave/reports/render/draw"
)

const (
	figureFile    = "docs/images/measured.svg"
	maxDrawnError = 40 // percent

	measuredThroughput = "Measured throughput (txn/s)"
)

// The layout of each of the figure's two panels.
const (
	panelWidth                         = 380.0
	plotLeft, plotRight                = 52.0, 355.0
	plotTop, plotBottom                = 34.0, 300.0
	legendTop, figureHeight, legendGap = 362.0, 396.0, 30.0
)

// realFigure plots predicted against measured throughput, and the error of each cell.
func realFigure(sets map[string][]measuredCell) string {
	cells := slices.Concat(sets[otherSet], sets[contendedSet], sets[heldOutSet])
	least, most := math.Inf(1), 0.0
	for _, c := range cells {
		measured, predicted := c.Measured[comparedThroughput.Name], c.Predicted[comparedThroughput.Name]
		least, most = min(least, measured, predicted), max(most, measured, predicted)
	}
	x, y := draw.ByFactors(least, most, plotLeft, plotRight), draw.ByFactors(least, most, plotBottom, plotTop)
	values := panel("Predicted throughput (txn/s)", measuredThroughput, x, y)
	values.Line("axis", plotLeft, plotBottom, plotRight, plotTop)
	plotCells(values, cells, x, func(c *measuredCell) float64 { return y.At(c.Predicted[comparedThroughput.Name]) })

	y = draw.Covering(-maxDrawnError, maxDrawnError, 8, plotBottom, plotTop)
	errors := panel("Error of the prediction (%); larger ones are on the edge", measuredThroughput, x, y)
	errors.Line("axis", plotLeft, y.At(0), plotRight, y.At(0))
	plotCells(errors, cells, x, func(c *measuredCell) float64 {
		e, _ := c.Error(comparedThroughput) // every cell has commits
		return y.At(100 * e)
	})

	var figure draw.Canvas
	figure.Place(values, 10, 4)
	figure.Place(errors, 10+panelWidth, 4)
	legend(&figure, variants, "Filled: contended, with a delay of at least 5 ms. Hollow: one client, or no delay.")
	return figure.PlainSVG(2*panelWidth+10, figureHeight, "Predicted against measured throughput of etcd and PostgreSQL")
}

func legend(figure *draw.Canvas, names []string, remark string) {
	left := plotLeft + 10
	for i, name := range names {
		marker(figure, i, false, left, legendTop-4)
		figure.Text("", left+10, legendTop, draw.Start, name)
		left += draw.TextWidth(name) + 10 + legendGap
	}
	figure.Text("mark", plotLeft+5, legendTop+20, draw.Start, remark)
}

func panel(title, xTitle string, x, y *draw.Scale) *draw.Canvas {
	c := &draw.Canvas{}
	c.Text("title", 0, 14, draw.Start, title)
	for _, v := range y.Marks {
		c.Line("grid", plotLeft, y.At(v), plotRight, y.At(v))
		c.Text("mark", plotLeft-5, y.At(v)+4, draw.End, fmt.Sprint(v))
	}
	for _, v := range x.Marks {
		c.Line("grid", x.At(v), plotTop, x.At(v), plotBottom)
		c.Text("mark", x.At(v), plotBottom+16, draw.Middle, fmt.Sprint(v))
	}
	c.Text("", (plotLeft+plotRight)/2, plotBottom+34, draw.Middle, xTitle)
	return c
}

func plotCells(canvas *draw.Canvas, cells []measuredCell, x *draw.Scale, y func(*measuredCell) float64) {
	for i := range cells {
		c := &cells[i]
		marker(canvas, slices.Index(variants, c.variant()), c.set() == otherSet, x.At(c.Measured[comparedThroughput.Name]), y(c))
	}
}

func marker(c *draw.Canvas, style int, hollow bool, x, y float64) {
	class := "point"
	if hollow {
		class += " hollow"
	}
	c.Begin(draw.Protocol(style), "")
	c.Path(class, draw.Marker(style, x, y, 1))
	c.End()
}
