// Package figures writes the charts of a comparison as figures for a paper: each as SVG and PDF, with
// its data as CSV. The figures have no titles or notes; one text file has the captions of all.
//
// The figures fit a column without scaling: by default they are 85 mm wide, with 8-point text. A figure of several
// panels fits two columns. Dashes, markers and
// letters duplicate the colours, for printing in greyscale. Equal results give equal bytes.
package figures

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"time"

	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"codeberg.org/go-pdf/fpdf"

	"interleave/reports"
	"interleave/reports/render/caption"
	"interleave/reports/render/charts"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
)

// pointsPerMM converts millimetres to the unit of PDF.
const pointsPerMM = 72 / 25.4

// File is the name and content of an output file.
type File struct{ Name, Text string }

// Files returns the figures for one or more results. kinds selects among charts.Kinds; if it is empty, all kinds
// are drawn. The last file has their captions.
func Files(results []*reports.Result, kinds ...string) ([]File, error) {
	return RankedFiles(results, overview.Ranking{}, kinds...)
}

// RankedFiles is like Files, but orders the protocols by the given ranking. Unless the ranking is the default, it
// also draws the charts of the ranking's metric.
func RankedFiles(results []*reports.Result, by overview.Ranking, kinds ...string) ([]File, error) {
	return filesOf(selected(results, by, kinds), caption.SweepFile)
}

func filesOf(all []charts.Chart, captionsFile string) ([]File, error) {
	if len(all) == 0 {
		return nil, nil
	}
	var out []File
	var captions []caption.Caption
	for _, c := range all {
		captions = append(captions, c.Description())
		canvas, height := c.Figure()
		printed, err := pdf(canvas, c.Width(), height, c.Label())
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.FileName(), err)
		}
		var onPaper draw.Canvas // without a background, the text would be illegible on a dark web page
		onPaper.Box("hollow", 0, 0, c.Width(), height)
		onPaper.Add(canvas)
		out = append(out,
			File{c.FileName() + ".svg", onPaper.PrintSVG(c.Width(), height, plot.ColumnMM*c.Width()/draw.Width, c.Label())},
			File{c.FileName() + ".pdf", printed}, File{c.FileName() + ".csv", c.Data.CSV()})
	}
	return append(out, File{captionsFile, caption.Text(captions)}), nil
}

func selected(results []*reports.Result, by overview.Ranking, kinds []string) []charts.Chart {
	return charts.ForPaper(by.ChartOverview(results)).Selected(kinds)
}

// page is a draw.Surface for a PDF page.
type page struct {
	to    *fpdf.Fpdf
	scale float64
}

func pdf(c *draw.Canvas, width, height float64, title string) (string, error) {
	p := page{scale: plot.ColumnMM * pointsPerMM / draw.Width}
	p.to = fpdf.NewCustom(&fpdf.InitType{UnitStr: "pt", Size: fpdf.SizeType{Wd: width * p.scale, Ht: height * p.scale}})
	p.to.SetCreationDate(time.Unix(0, 0).UTC()) // a fixed date keeps the output deterministic
	p.to.SetModificationDate(time.Unix(0, 0).UTC())
	p.to.SetCatalogSort(true)
	p.to.SetTitle(textString(title), false)
	p.to.SetMargins(0, 0, 0)
	p.to.SetAutoPageBreak(false, 0)
	p.to.AddUTF8FontFromBytes("sans", "", liberationsansregular.TTF)
	p.to.AddPage()
	p.to.SetLineJoinStyle("round")
	c.Print(&p)
	var out bytes.Buffer
	err := p.to.Output(&out)
	return out.String(), err
}

func (p *page) Move(x, y float64) { p.to.MoveTo(x*p.scale, y*p.scale) }
func (p *page) Line(x, y float64) { p.to.LineTo(x*p.scale, y*p.scale) }
func (p *page) Close()            { p.to.ClosePath() }

func (p *page) Box(x, y, width, height float64) {
	p.Move(x, y)
	p.Line(x+width, y)
	p.Line(x+width, y+height)
	p.Line(x, y+height)
	p.Close()
}

// Circle draws four Bézier curves, because PDF has no arcs.
func (p *page) Circle(x, y, r float64) {
	const bend = 0.5523 // the distance of a control point from its end of a quarter circle, in radii
	curve := func(x1, y1, x2, y2, x3, y3 float64) {
		p.to.CurveBezierCubicTo((x+x1*r)*p.scale, (y+y1*r)*p.scale, (x+x2*r)*p.scale, (y+y2*r)*p.scale, (x+x3*r)*p.scale, (y+y3*r)*p.scale)
	}
	p.Move(x+r, y)
	curve(1, bend, bend, 1, 0, 1)
	curve(-bend, 1, -1, bend, -1, 0)
	curve(-1, -bend, -bend, -1, 0, -1)
	curve(bend, -1, 1, -bend, 1, 0)
	p.Close()
}

func (p *page) Paint(ink draw.Ink) {
	style := ""
	if ink.Stroke != "" {
		p.to.SetDrawColor(rgb(ink.Stroke))
		p.to.SetLineWidth(ink.Width * p.scale)
		dash := make([]float64, len(ink.Dash))
		for i, n := range ink.Dash {
			dash[i] = n * p.scale
		}
		p.to.SetDashPattern(dash, 0)
		style = "D"
	}
	if ink.Fill != "" {
		r, g, b := rgb(ink.Fill)
		pale := func(c int) int { return 255 - int(float64(255-c)*ink.Opacity) }
		p.to.SetFillColor(pale(r), pale(g), pale(b))
		style = "F" + style
	}
	p.to.DrawPath(style)
}

func (p *page) Text(x, y, size float64, at draw.Anchor, colour, text string) {
	text, _ = inFont(text)
	p.to.SetFont("sans", "", size*p.scale)
	p.to.SetTextColor(rgb(colour))
	x *= p.scale
	switch at {
	case draw.Middle:
		x -= p.to.GetStringWidth(text) / 2
	case draw.End:
		x -= p.to.GetStringWidth(text)
	case draw.Start: // no adjustment
	}
	p.to.Text(x, y*p.scale, text)
}

func (p *page) VerticalText(x, y, size float64, colour, text string) {
	p.to.SetFont("sans", "", size*p.scale) // A font that is set within the transformation would end with it.
	p.to.TransformBegin()
	// TransformRotate would multiply by a cosine, whose rounding may depend on the processor.
	_, height := p.to.GetPageSize()
	right, up := float64(x*p.scale), height-float64(y*p.scale)
	p.to.Transform(fpdf.TransformMatrix{B: 1, C: -1, E: right + up, F: up - right})
	p.Text(x, y, size, draw.Middle, colour, text)
	p.to.TransformEnd()
}

// rgb reads #rrggbb.
func rgb(colour string) (r, g, b int) {
	n, err := strconv.ParseUint(strings.TrimPrefix(colour, "#"), 16, 24)
	if err != nil {
		panic("figures: colour " + colour + ": " + err.Error())
	}
	return int(n >> 16), int(n >> 8 & 255), int(n & 255)
}
