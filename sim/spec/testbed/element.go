package testbed

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
)

// element is a node of an XML document. Names are in lower case.
type element struct {
	name     string
	spelling string // of the name in the file
	line     int
	attrs    map[string]string
	text     []byte
	children []*element
	used     bool // its value has been read, or it is a <work> that is simulated
	// superseded is set if a sibling of the same name applies instead.
	superseded bool
}

// maxDepth limits the nesting of elements. BenchBase needs five levels.
const maxDepth = 32

// parseXML returns a node whose children are the top-level elements, or the line of an error. Only the five
// predefined entities and character references are replaced; others remain as they are written. The errors of
// package xml quote the input, which may be a password, so they are never passed on.
func parseXML(text string) (document *element, line int, err error) {
	d := xml.NewDecoder(strings.NewReader(text))
	d.Strict = false // accepts the bare & that JDBC URLs often have
	d.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }
	open := []*element{{}}
	for {
		token, err := d.RawToken()
		line, _ = d.InputPos()
		parent := open[len(open)-1]
		switch {
		case err == io.EOF && len(open) == 1:
			return parent, 0, nil
		case err == io.EOF:
			return nil, parent.line, errors.New("invalid XML: an element does not end: want its closing tag")
		case err != nil:
			return nil, line, errors.New("invalid XML: want well-formed tags and comments, and &lt; for a < in a value")
		}
		switch t := token.(type) {
		case xml.StartElement:
			if len(open) > maxDepth {
				return nil, line, errors.New("invalid XML: elements are nested too deeply: want at most 32 levels")
			}
			e := &element{name: strings.ToLower(t.Name.Local), spelling: t.Name.Local, line: line}
			for _, a := range t.Attr {
				if e.attrs == nil {
					e.attrs = map[string]string{}
				}
				e.attrs[strings.ToLower(a.Name.Local)] = strings.ToLower(a.Value)
			}
			parent.children = append(parent.children, e)
			open = append(open, e)
		case xml.EndElement:
			if len(open) == 1 || !strings.EqualFold(t.Name.Local, parent.name) {
				return nil, line, errors.New("invalid XML: a closing tag does not match the open element: want properly nested tags")
			}
			open = open[:len(open)-1]
		case xml.CharData:
			parent.text = append(parent.text, t...)
		}
	}
}

// all returns the children with a name. e may be nil.
func (e *element) all(name string) (found []*element) {
	if e == nil {
		return nil
	}
	for _, c := range e.children {
		if strings.EqualFold(c.name, name) {
			found = append(found, c)
		}
	}
	return found
}

// value returns the element's text and marks it as used. It returns "" for nil.
func (e *element) value() string {
	if e == nil {
		return ""
	}
	e.used = true
	return strings.TrimSpace(string(e.text))
}
