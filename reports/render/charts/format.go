package charts

import (
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
)

// format is the medium and the size for which a Set draws its charts.
type format struct {
	forPaper    bool    // see ForPaper
	small       bool    // see Set.Main
	width       float64 // of a chart without panels
	figureWidth float64 // of a figure of several panels
}

// screenFormat has the usual widths: one column of a paper for a chart, and two with the gap between them for a figure.
var screenFormat = format{width: draw.Width, figureWidth: 2*draw.Width + 24}

// paperFormat has the width that the layout asks for, or else the usual ones.
func paperFormat(l dimension.Layout) format {
	f := screenFormat
	f.forPaper = true
	if l.WidthMM > 0 {
		f.width = l.WidthMM * draw.Width / plot.ColumnMM
		f.figureWidth = f.width
	}
	return f
}

// reduced returns the format of small charts, of which four fit side by side on a laptop's screen.
func (f format) reduced() format {
	f.small, f.width = true, 300
	return f
}

// area returns the left and the lower edge of a plot. A small one has no title beside its y-axis.
func (f format) area() (left, bottom float64) {
	if f.small {
		return 44, 164
	}
	return plotLeft, plotBottom
}
