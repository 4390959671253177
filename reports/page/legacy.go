package page

import (
	_ "embed" // for the style
	"html/template"

	"interleave/internal/render/frame"
)

//go:embed page.css
var style string

func sentences(all []string) template.HTML { return frame.Paragraphs(all...) }
