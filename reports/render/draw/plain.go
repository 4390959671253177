package draw

import "html"

// PlainSVG returns the picture at its size in pixels, on white. It uses no CSS, so it looks the
// same in a browser, a vector editor and a slide.
func (c *Canvas) PlainSVG(width, height float64, label string) string {
	w, h := num(width), num(height)
	var s svgSurface
	s.b.WriteString(`<svg xmlns="http://www.w3.org/2000/svg" width="` + w + `" height="` + h + `" viewBox="0 0 ` + w + " " + h +
		`" role="img" font-family="Liberation Sans, Arial, Helvetica, sans-serif">` + "\n<title>" + html.EscapeString(label) + "</title>\n" +
		`<rect width="` + w + `" height="` + h + `" fill="` + hex("paper") + `"/>` + "\n")
	c.Print(&s)
	return s.b.String() + "</svg>\n"
}
