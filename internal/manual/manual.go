// Package manual renders the Markdown of the manual as HTML, for the web UI, and indexes it for searches.
//
// docs/README.md is the table of contents. Each of its sections is a part of the manual, and the link that starts each
// list item names a page. The pages keep their directories and GitHub's names for anchors, so the same links work in a
// clone and in the web UI.
package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// contentsFile is the table of contents, relative to the root of the module.
const contentsFile = "docs/README.md"

// Manual is the rendered manual. All of its URLs are relative to the root of the site.
type Manual struct {
	Contents *Page
	Parts    []Part
	Files    map[string][]byte // the images and data that the pages link to, by URL
}

// Part is a section of the table of contents, such as the guides.
type Part struct {
	Title  string
	Groups []Group
}

// Group is one list of pages in a part.
type Group struct {
	Title string // empty unless the part has subsections
	Pages []*Page
}

// Page is one Markdown file.
type Page struct {
	URL      string
	Label    string // the name of the page in the table of contents
	Body     template.HTML
	Sections []Section // the first has the title of the page
}

// Section is a heading with the text up to the next one.
type Section struct {
	Level   int
	Heading string
	URL     string
	Text    string // without markup, with one line for each paragraph, list item or row of a table
	// Definitions are the list items that start with a term in bold and a colon, and the rows that start with a name in code.
	Definitions []Definition
}

// Definition is a line of a section's text that explains one term.
type Definition struct {
	Term, Text string
	IsRow      bool
}

// Render renders the manual of a module's source tree.
func Render(source fs.FS) (*Manual, error) {
	m := &Manual{Files: map[string][]byte{}}
	contents, err := parse(source, contentsFile)
	if err != nil {
		return nil, err
	}
	groupTitle := ""
	for block := contents.root.FirstChild(); block != nil; block = block.NextSibling() {
		switch heading, isHeading := block.(*ast.Heading); {
		case isHeading && heading.Level == 2:
			m.Parts, groupTitle = append(m.Parts, Part{Title: contents.plainText(heading)}), ""
		case isHeading:
			groupTitle = contents.plainText(heading)
		case block.Kind() == ast.KindList && m.Parts != nil:
			pages, err := m.renderPages(source, contents, block)
			if err != nil {
				return nil, err
			}
			part := &m.Parts[len(m.Parts)-1]
			part.Groups = append(part.Groups, Group{groupTitle, pages})
		}
	}
	m.Contents, err = contents.render(source, m.Files)
	return m, err
}

// renderPages renders the pages that a list of the table of contents names.
func (m *Manual) renderPages(source fs.FS, contents *document, list ast.Node) (pages []*Page, err error) {
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		link, ok := item.FirstChild().FirstChild().(*ast.Link)
		if !ok {
			return nil, fmt.Errorf("%s: the entry %q must start with a link to a page", contentsFile, contents.plainText(item))
		}
		doc, err := parse(source, path.Join(path.Dir(contentsFile), link.Destination.Value(contents.markdown)))
		if err != nil {
			return nil, err
		}
		page, err := doc.render(source, m.Files)
		if err != nil {
			return nil, err
		}
		page.Label = contents.plainText(link)
		pages = append(pages, page)
	}
	return pages, nil
}

// urlOf returns the URL of a file of the module.
func urlOf(file string) string {
	if file == contentsFile {
		return "manual/index.html"
	}
	name := strings.TrimPrefix(file, "docs/")
	if page, ok := strings.CutSuffix(name, ".md"); ok {
		name = strings.ToLower(page) + ".html"
	}
	return "manual/" + name
}
