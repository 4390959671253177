package webtext

import (
	"interleave/reports/render/label"
	"interleave/reports/render/seriesstyle"
	"interleave/txnproto"
)

// Protocol is how the web UI presents a protocol.
type Protocol struct {
	Name   string `json:"name"`
	Title  string `json:"title"`
	Family string `json:"family"`
	Help   string `json:"help"`
	Style  Style  `json:"style"`
}

// DescribeProtocol returns the presentation of a registered protocol.
func DescribeProtocol(p *txnproto.Protocol) Protocol {
	return Protocol{Name: p.Name, Title: label.ProtocolTitle(p.Name), Family: p.Family, Help: p.Help, Style: NewStyle(seriesstyle.Of(p.Name))}
}

// Style is the appearance of a protocol or of another series.
type Style struct {
	Colour string `json:"colour"` // a CSS class that sets the property color
	Dash   string `json:"dash"`   // a CSS class for a line inside an element of class picture
	Marker string `json:"marker"` // SVG path data, within 5 units of the origin
}

// NewStyle converts a style of package seriesstyle.
func NewStyle(style int) Style {
	marker := seriesstyle.Marker(style, 0, 0)
	return Style{Colour: seriesstyle.Colour(style), Dash: seriesstyle.Line(style), Marker: marker.Data()}
}
